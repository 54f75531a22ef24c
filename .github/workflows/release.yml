name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag matches the version
        run: |
          version=$(deploy/version)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the version is $version. Run 'make version VERSION=...' and tag that commit."
            exit 1
          fi
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - run: make release image
      - name: Add the image to the release files
        run: cp deploy/image/target/fleetgate.tar "target/release/fleetgate-image-${GITHUB_REF_NAME#v}-amd64.tar"
      - uses: actions/upload-artifact@v4
        with:
          name: fleetgate-${{ github.ref_name }}
          path: target/release
          if-no-files-found: error
