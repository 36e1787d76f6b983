      # Caches the compiled dependencies. A new compiler can't reuse them, so it's part of the key.
      - id: rust
        run: echo "version=$(rustc --version)" >> "$GITHUB_OUTPUT"
      - uses: actions/cache@v6
        with:
          key: build-${{ runner.os }}-${{ steps.rust.outputs.version }}-${{ hashFiles('**/Cargo.lock', '**/Cargo.toml') }}
          restore-keys: build-${{ runner.os }}-${{ steps.rust.outputs.version }}-
          path: |
            ~/.cargo/git
            ~/.cargo/registry
            target
