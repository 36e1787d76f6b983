output "host" {
  value = var.host
}

output "port" {
  value = var.port
}

output "database" {
  value = postgresql_database.this.name
}

output "user" {
  value = postgresql_role.owner.name
}

output "password" {
  value     = var.password
  sensitive = true
}

output "url" {
  # `urlencode` writes a space as `+`, which only a query decodes.
  value = format(
    "postgres://%s:%s@%s:%d/%s?sslmode=%s",
    postgresql_role.owner.name,
    replace(urlencode(var.password), "+", "%20"),
    var.host,
    var.port,
    postgresql_database.this.name,
    var.sslmode,
  )
  sensitive = true
}
