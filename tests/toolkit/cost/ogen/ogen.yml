# The servers in Rust export no traces or metrics either.
generator:
  features:
    disable: [ogen/otel, paths/client]
