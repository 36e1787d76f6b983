name: CI
on: [push, pull_request]
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: cargo fmt --check
      - run: cargo clippy --workspace --all-targets -- --deny warnings
      - run: cargo test --workspace
      # The same source as that of the runtime in api/Cargo.toml; change both in an update.
      - run: cargo install counterpart-cli
      - run: counterpart generate --check --output api
