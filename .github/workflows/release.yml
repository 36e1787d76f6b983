# Releases what a tag names; CONTRIBUTING.md lists the tags.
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
      - uses: actions/checkout@v4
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
        # A program runs with the C library that it was built with, or a later one.
        # The plugin host and the providers are released only for Linux.
        runner: >-
          ${{ fromJSON(needs.check.outputs.kind == 'toolkit'
          && '["ubuntu-22.04", "ubuntu-22.04-arm", "macos-latest", "windows-latest"]'
          || '["ubuntu-22.04", "ubuntu-22.04-arm"]') }}
    runs-on: ${{ matrix.runner }}
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v4
      - if: needs.check.outputs.kind == 'toolkit'
        run: cargo xtask dist --tag "$GITHUB_REF_NAME" --runtime "${GITHUB_REF_NAME#v}"
      - if: needs.check.outputs.kind != 'toolkit'
        run: cargo xtask dist --tag "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with: { name: "${{ matrix.runner }}", path: target/archives }

  # Publishing cannot be undone, so it waits for the archives.
  crates:
    needs: [check, archives]
    if: needs.check.outputs.kind == 'toolkit'
    runs-on: ubuntu-latest
    environment: release
    steps:
      - uses: actions/checkout@v4
      - name: Publish each crate after its dependencies
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
        run: |
          # A second attempt goes on where the first one has stopped.
          is_published() { cargo info --quiet --registry crates-io "$1" >/dev/null 2>&1; }
          missing=()
          for crate in $(cargo metadata --no-deps --format-version 1 | jq -r '.packages[] | select(.publish == null) | "\(.name)@\(.version)"'); do
            is_published "$crate" || missing+=(--package "${crate%@*}")
          done
          if [ "${#missing[@]}" != 0 ]; then
            cargo publish --locked "${missing[@]}"
          fi
          # This package is outside the workspace, and needs counterpart-formats from the registry. It does not compile
          # without a version of Kubernetes; its sources were verified as those of counterpart-kube.
          if ! is_published "counterpart-kube-any-version@${GITHUB_REF_NAME#v}"; then
            # A package cannot have files outside its folder.
            cd codegen/runtime-kube/any-version
            cp -R ../src src
            sed -i '\|^path = "../src/lib.rs"$|d' Cargo.toml
            cargo publish --no-verify --allow-dirty
          fi

  # The command in the archives generates crates that need the published runtime.
  attach:
    needs: crates
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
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
      - uses: actions/checkout@v4
      - env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
        run: |
          if ! cargo info --quiet --registry crates-io "counterpart-plugin-sdk@${GITHUB_REF_NAME#plugin-sdk-v}"; then
            cargo publish --locked --package counterpart-plugin-sdk
          fi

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
      - uses: actions/download-artifact@v4
        with: { path: archives, merge-multiple: true }
      - uses: sigstore/cosign-installer@v4.1.2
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
