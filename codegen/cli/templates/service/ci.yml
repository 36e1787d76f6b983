name: CI
on:
  push:
    branches: [main, master]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: cargo fmt --check
      - run: cargo clippy --workspace --all-targets -- --deny warnings
      - run: cargo test --workspace
      # With these files cached, `cargo install` only recompiles when a workflow changes.
      - uses: actions/cache@v6
        with:
          key: counterpart-${{ runner.os }}-${{ hashFiles('.github/workflows/*') }}
          path: |
            ~/.cargo/bin/counterpart
            ~/.cargo/.crates.toml
            ~/.cargo/.crates2.json
      # Uses the same source as the runtime in api/Cargo.toml. Update the two together.
      - run: cargo install counterpart-cli
      - run: counterpart generate --check --workspace
