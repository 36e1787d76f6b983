  # Shows reviewers what changed in each contract, even if the build fails. Fails for a change that
  # affects callers or handlers, until the crate's `accepted-changes.txt` lists it.
  contract-changes:
    if: github.event_name != 'push'
    runs-on: ubuntu-latest
    steps:
      # For a pull request, this checks out a merge commit, whose first parent is the base branch.
      # The history has the old contract, also that in a submodule.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/cache@v6
        with:
          key: counterpart-${{ runner.os }}-${{ hashFiles('.github/workflows/*') }}
          path: |
            ~/.cargo/bin/counterpart
            ~/.cargo/.crates.toml
            ~/.cargo/.crates2.json
      - run: cargo install counterpart-cli
      - name: Check and summarize the changes
        env:
          BASE: ${{ github.event.merge_group.base_sha }}
        run: |
          counterpart diff --workspace "${BASE:-HEAD^}:" --fail-on handlers --format markdown >> "$GITHUB_STEP_SUMMARY"
