# Releases what a tag names; docs/releasing.md lists the tags.
# The secret CARGO_REGISTRY_TOKEN of the environment `release` has to allow publishing.
name: Release
on:
  push:
    tags: ["v*", "plugin-host-v*", "plugin-sdk-v*", "provider-*-v*"]

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    outputs:
      kind: ${{ steps.tag.outputs.kind }}
    steps:
      # The version is compared with that of the last release.
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }
      - name: The tag names the version
        id: tag
        run: cargo xtask dist --tag "$GITHUB_REF_NAME" --check >> "$GITHUB_OUTPUT"
      - if: steps.tag.outputs.kind == 'toolkit'
        run: cargo xtask release-check --only version,packaged

  archives:
    needs: check
    if: needs.check.outputs.kind != 'sdk'
    strategy:
      matrix:
        # The plugin host and the providers are released only for Linux.
        runner: >-
          ${{ fromJSON(needs.check.outputs.kind == 'toolkit'
          && '["ubuntu-24.04", "ubuntu-24.04-arm", "macos-latest", "windows-latest"]'
          || '["ubuntu-24.04", "ubuntu-24.04-arm"]') }}
    runs-on: ${{ matrix.runner }}
    # A program runs with the C library that it was built with, or a later one. This image has that of Ubuntu 22.04.
    container: ${{ startsWith(matrix.runner, 'ubuntu') && 'buildpack-deps:jammy' || '' }}
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v7
      - name: Install Rust in the container
        if: runner.os == 'Linux'
        run: |
          curl --proto '=https' --tlsv1.2 --silent --show-error --fail https://sh.rustup.rs | sh -s -- -y --default-toolchain none
          "$HOME/.cargo/bin/rustup" toolchain install
          echo "$HOME/.cargo/bin" >> "$GITHUB_PATH"
      - if: needs.check.outputs.kind == 'toolkit'
        run: cargo xtask dist --tag "$GITHUB_REF_NAME" --runtime "${GITHUB_REF_NAME#v}"
      - if: needs.check.outputs.kind != 'toolkit'
        run: cargo xtask dist --tag "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v7
        with: { name: "${{ matrix.runner }}", path: target/archives }

  # A job of its own, so that repeating an upload compiles nothing.
  verify:
    needs: check
    if: needs.check.outputs.kind == 'toolkit'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: .ci/publish verify crates-io "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"

  # Publishing cannot be undone, so it waits for the archives.
  crates:
    needs: [archives, verify]
    runs-on: ubuntu-latest
    environment: release
    steps:
      - uses: actions/checkout@v7
      - name: Publish for at most five hours
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
        # 124 means that the time is over.
        run: timeout 5h .ci/publish upload crates-io "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" || [ $? = 124 ]

  # With the usual limit of crates.io, 40 new crates take almost all of the six hours that GitHub gives one job.
  remaining-crates:
    needs: crates
    runs-on: ubuntu-latest
    environment: release
    steps:
      - uses: actions/checkout@v7
      - env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
        run: .ci/publish upload crates-io "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"

  # The command in the archives generates crates that need the published runtime.
  attach:
    needs: remaining-crates
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { path: archives, merge-multiple: true }
      - env:
          GH_TOKEN: ${{ github.token }}
        run: |
          notes="The changes are in $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md."
          gh release create "$GITHUB_REF_NAME" archives/* --repo "$GITHUB_REPOSITORY" --verify-tag --notes "$notes"

  # Its dependencies are published with the toolkit, which also publishes a version of the SDK that is missing.
  sdk:
    needs: check
    if: needs.check.outputs.kind == 'sdk'
    runs-on: ubuntu-latest
    environment: release
    steps:
      - uses: actions/checkout@v7
      - run: .ci/publish verify crates-io "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" counterpart-plugin-sdk
      - env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
        run: .ci/publish upload crates-io "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" counterpart-plugin-sdk

  # The plugin host or a provider. No code of the repository runs in the job that can sign.
  sign:
    needs: [check, archives]
    if: needs.check.outputs.kind == 'host' || needs.check.outputs.kind == 'provider'
    runs-on: ubuntu-latest
    permissions:
      contents: write
      # Cosign signs with the identity of this workflow, so there is no key to keep.
      id-token: write
    defaults:
      run: { working-directory: archives }
    steps:
      - uses: actions/download-artifact@v8
        with: { path: archives, merge-multiple: true }
      - uses: sigstore/cosign-installer@v4.1.4
      - name: List the archives
        run: cat -- *.sha256 > checksums.txt
      - run: cosign sign-blob --yes --bundle checksums.txt.sigstore.json checksums.txt
      - env:
          GH_TOKEN: ${{ github.token }}
          KIND: ${{ needs.check.outputs.kind }}
        run: |
          repository="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          notes="The changes are in $repository/blob/$GITHUB_REF_NAME/CHANGELOG.md."
          if [ "$KIND" = provider ]; then
            source="$repository/releases/download/$GITHUB_REF_NAME/checksums.txt"
            signer="--identity $GITHUB_SERVER_URL/$GITHUB_WORKFLOW_REF --issuer https://token.actions.githubusercontent.com"
            notes="$notes Install it with \`counterpart-plugins install $source $signer\`."
          fi
          # The latest release of the repository stays that of the toolkit.
          gh release create "$GITHUB_REF_NAME" ./*.tar.gz checksums.txt checksums.txt.sigstore.json \
            --repo "$GITHUB_REPOSITORY" --verify-tag --latest=false --notes "$notes"
