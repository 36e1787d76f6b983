name: CI
on:
  push:
    branches: [main, master]
  pull_request:
  merge_group:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      # Caches the compiled dependencies. A new compiler can't reuse them, so it's part of the key.
      # Actions ignore `working-directory`, so the cache needs the workspace's full path.
      - id: rust
        run: |
          echo "version=$(rustc --version)" >> "$GITHUB_OUTPUT"
          manifest=$(cargo locate-project --workspace --message-format plain)
          echo "workspace=$(dirname "$manifest")" >> "$GITHUB_OUTPUT"
      - uses: actions/cache@v6
        with:
          key: build-${{ runner.os }}-${{ steps.rust.outputs.version }}-${{ hashFiles('**/Cargo.lock', '**/Cargo.toml') }}
          restore-keys: build-${{ runner.os }}-${{ steps.rust.outputs.version }}-
          path: |
            ~/.cargo/git
            ~/.cargo/registry
            ${{ steps.rust.outputs.workspace }}/target
      - run: cargo fmt --check
      # Skips the generated crate, since you couldn't fix what a new lint finds there.
      - run: cargo clippy --workspace --exclude my-service-api --all-targets --no-deps -- --deny warnings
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
