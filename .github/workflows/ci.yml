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
    timeout-minutes: 90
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
      - run: counterpart/.ci/run
        env:
          COUNTERPART_CHROMIUM: /usr/bin/google-chrome
