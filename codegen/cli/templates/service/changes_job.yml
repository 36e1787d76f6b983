  # Shows reviewers what changed in each contract, even if the build fails.
  contract-changes:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    steps:
      # This checks out a merge commit, whose first parent is the base branch.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2
      - uses: actions/cache@v6
        with:
          key: counterpart-${{ runner.os }}-${{ hashFiles('.github/workflows/*') }}
          path: |
            ~/.cargo/bin/counterpart
            ~/.cargo/.crates.toml
            ~/.cargo/.crates2.json
      - run: cargo install counterpart-cli
      - name: Summarize the changes
        run: |
          git ls-files -z ':(glob)**/counterpart.toml' | while IFS= read -r -d '' file; do
            # The changes to shared types appear under the contracts that use them.
            grep -Eq '^only *= *.types' "./$file" && continue
            crate=$(dirname "./$file")
            printf '\n# %s\n\n' "\`${crate#./}\`"
            # Exit code 1 means a breaking change, which is for the reviewers to judge.
            if (cd "$crate" && counterpart diff HEAD^: --format markdown) || [ $? = 1 ]; then
              continue
            elif git cat-file -e "HEAD^:./$file" 2>/dev/null; then
              echo "Failed to compare this contract; see the job's log."
            else
              echo "This crate is new or has moved, and wasn't compared."
            fi
          done >> "$GITHUB_STEP_SUMMARY"
          git diff -z --relative --name-only --no-renames --diff-filter=D HEAD^ -- ':(glob)**/counterpart.toml' |
            while IFS= read -r -d '' file; do
              printf '\n# %s\n\nThis crate was moved or removed.\n' "\`$(dirname -- "$file")\`"
            done >> "$GITHUB_STEP_SUMMARY"
