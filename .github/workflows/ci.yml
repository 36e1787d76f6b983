name: CI
on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
        with:
          path: counterpart
      # Public OpenAPI documents that the tests read. The repository variable TEST_DOCUMENTS names the repository with them.
      - uses: actions/checkout@v4
        with:
          repository: ${{ vars.TEST_DOCUMENTS }}
          path: shared
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/counterpart
            ~/.cargo/registry
          key: ${{ runner.os }}-${{ hashFiles('counterpart/.ci/run', 'counterpart/Cargo.lock') }}
      - uses: mamba-org/setup-micromamba@v2
      - run: counterpart/.ci/run --all
        env:
          COUNTERPART_CHROMIUM: /usr/bin/google-chrome

  # The four systems and the test suites need Unix programs, so these jobs do what a newcomer does.
  platforms:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-latest, windows-latest]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v4
      - run: cargo xtask demo
      - run: cargo install --locked --path codegen/cli
      - name: The five minutes of the README
        run: |
          mkdir "$RUNNER_TEMP/visit"
          cd "$RUNNER_TEMP/visit"
          cp "$GITHUB_WORKSPACE/examples/guestbook/openapi.yaml" .
          cargo init --name visit
          counterpart init openapi.yaml --name guestbook
          cp "$GITHUB_WORKSPACE/examples/guestbook/main.rs" src
          cargo run | grep "1 entry in the book"
