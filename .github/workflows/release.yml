# Releases a tag such as `v0.1.3`: publishes the crates, and attaches the archives of the command to the tag.
# The secret CARGO_REGISTRY_TOKEN of the environment `release` has to allow publishing.
name: Release
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      # The version is compared with that of the last release.
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 }
      - name: The tag names the version
        run: test "v$(cargo pkgid counterpart | sed 's/.*[#@]//')" = "$GITHUB_REF_NAME"
      - run: cargo xtask release-check --only version,packaged

  archives:
    needs: check
    strategy:
      matrix:
        # A program runs with the C library that it was built with, or a later one.
        runner: [ubuntu-22.04, ubuntu-22.04-arm]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v4
      - run: cargo xtask dist --runtime "${GITHUB_REF_NAME#v}"
      - uses: actions/upload-artifact@v4
        with: { name: "${{ matrix.runner }}", path: target/archives }

  # Publishing cannot be undone, so it waits for the archives.
  crates:
    needs: archives
    runs-on: ubuntu-latest
    environment: release
    steps:
      - uses: actions/checkout@v4
      - name: Publish each crate after its dependencies
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
        run: |
          # A second attempt goes on where the first one has stopped.
          is_published() { cargo info --quiet --registry crates-io "$1@${GITHUB_REF_NAME#v}" >/dev/null 2>&1; }
          missing=()
          for crate in $(cargo metadata --no-deps --format-version 1 | jq -r '.packages[] | select(.publish == null) | .name'); do
            is_published "$crate" || missing+=(--package "$crate")
          done
          if [ "${#missing[@]}" != 0 ]; then
            cargo publish --locked "${missing[@]}"
          fi
          # This package is outside the workspace, and needs counterpart-formats from the registry. It does not compile
          # without a version of Kubernetes; its sources were verified as those of counterpart-kube.
          if ! is_published counterpart-kube-any-version; then
            cargo publish --no-verify --manifest-path codegen/runtime-kube/any-version/Cargo.toml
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
