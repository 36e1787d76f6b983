name: CI
on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  quick:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: .ci/run --quick

  checks:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          path: counterpart
      # The public documents that some tests read, from the repository that the variable TEST_DOCUMENTS names.
      # Without it, as in a fork, those tests are listed as skipped.
      - if: vars.TEST_DOCUMENTS != ''
        uses: actions/checkout@v7
        with:
          repository: ${{ vars.TEST_DOCUMENTS }}
          path: shared
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cache/counterpart
            ~/.cargo/registry
          key: ${{ runner.os }}-${{ hashFiles('counterpart/.ci/programs', 'counterpart/Cargo.lock') }}
      - uses: actions/setup-go@v6
        with: { go-version: "1.27", cache: false }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - uses: actions/setup-python@v6
        with: { python-version-file: counterpart/.python-version }
      - uses: mamba-org/setup-micromamba@v3
      - uses: opentofu/setup-opentofu@v2
        with: { tofu_wrapper: false }
      # Some tests mount a small disk or an image's folders in a user namespace, which Ubuntu restricts.
      - run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
      - run: COUNTERPART_LATEST_TOFU=$(command -v tofu) counterpart/.ci/run --all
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
      - uses: actions/checkout@v7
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
