# Publishes per-platform archives and signed checksums when you push a tag such as `v0.1.0`.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  build:
    strategy:
      matrix:
        include:
          - { runner: ubuntu-24.04, platform: linux_amd64 }
          - { runner: ubuntu-24.04-arm, platform: linux_arm64 }
          - { runner: macos-latest, platform: darwin_arm64 }
    runs-on: ${{ matrix.runner }}
    env:
      PLATFORM: ${{ matrix.platform }}
    steps:
      - uses: actions/checkout@v7
      - run: cargo build --release --locked
      - name: Pack
        run: |
          mkdir -p dist
          tar -czf "dist/my-project_${GITHUB_REF_NAME#v}_$PLATFORM.tar.gz" -C target/release my-project
      - uses: actions/upload-artifact@v7
        with: { name: "${{ matrix.platform }}", path: dist }
  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
      # Lets Cosign sign with this workflow's identity, so you don't have to manage a key.
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with: { path: dist, merge-multiple: true }
      - uses: sigstore/cosign-installer@v4.1.4
      - name: Sign
        run: |
          cd dist
          sha256sum -- *.tar.gz > checksums.txt
          cosign sign-blob --yes --bundle checksums.txt.sigstore.json checksums.txt
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          source="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME/checksums.txt"
          signer="--identity $GITHUB_SERVER_URL/$GITHUB_WORKFLOW_REF --issuer https://token.actions.githubusercontent.com"
          notes="Install it with \`counterpart-plugins install $source $signer\`. To replace an installed version, add \`--update\`."
          gh release create "$GITHUB_REF_NAME" dist/* --repo "$GITHUB_REPOSITORY" --verify-tag --notes "$notes"
