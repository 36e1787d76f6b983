# A PostgreSQL database and the role that owns it, on a server that exists.

terraform {
  required_providers {
    postgresql = {
      source  = "cyrilgdn/postgresql"
      version = "~> 1.26"
    }
  }
}

provider "postgresql" {
  host     = var.host
  port     = var.port
  username = var.admin_user
  password = var.admin_password
  sslmode  = var.sslmode
}

resource "postgresql_role" "owner" {
  name     = var.name
  login    = true
  password = var.password
}

resource "postgresql_database" "this" {
  name             = var.name
  owner            = postgresql_role.owner.name
  connection_limit = var.connection_limit
  encoding         = var.encoding
  # This locale allows every encoding.
  lc_collate = "C"
  lc_ctype   = "C"
}
