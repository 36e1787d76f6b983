name: CI
on:
  push:
    branches: [main, master]
  pull_request:
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: cargo fmt --check
      - run: cargo clippy --workspace --all-targets -- --deny warnings
      - run: cargo test --workspace
      # With these files, `cargo install` compiles only after a change of a workflow.
      - uses: actions/cache@v6
        with:
          key: counterpart-${{ runner.os }}-${{ hashFiles('.github/workflows/*') }}
          path: |
            ~/.cargo/bin/counterpart
            ~/.cargo/.crates.toml
            ~/.cargo/.crates2.json
      # The same source as that of the runtime in api/Cargo.toml; change both in an update.
      - run: cargo install counterpart-cli
      - run: counterpart generate --check --workspace
