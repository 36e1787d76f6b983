variable "host" {
  description = "The server's name or address."
  type        = string

  # The provider would silently connect to localhost instead.
  validation {
    condition     = var.host != "" && !startswith(var.host, "/")
    error_message = "The host must be a name or an address, not the folder of a socket."
  }
}

variable "port" {
  type = number
}

variable "sslmode" {
  type    = string
  default = "require"
}

variable "admin_user" {
  description = "A superuser."
  type        = string
  default     = "postgres"
}

variable "admin_password" {
  type      = string
  sensitive = true
}

variable "name" {
  description = "The name of the database and of its owner."
  type        = string

  validation {
    condition     = can(regex("^[a-z][a-z0-9_]*$", var.name))
    error_message = "The name must start with a lower-case letter, followed by such letters, digits or underscores."
  }
}

variable "password" {
  description = "The owner's password."
  type        = string
  sensitive   = true
}

variable "connection_limit" {
  description = "-1 is no limit. A change keeps the data."
  type        = number
  default     = -1
}

variable "encoding" {
  description = "A change replaces the database, and its data is lost."
  type        = string
  default     = "UTF8"
}
