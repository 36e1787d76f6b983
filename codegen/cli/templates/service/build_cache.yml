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
