name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The upgrade test builds the last release from its commit.
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache: false # The next step caches the built programs instead.
      - uses: actions/cache@v4
        with:
          path: ~/.cache/fleetgate
          key: tools-ubuntu-24.04-${{ hashFiles('test/e2e/*/build', 'test/e2e/*/fetch*', 'test/e2e/debian/unpack', 'test/e2e/controlplane/go.*') }}
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: ${{ runner.temp }}/micromamba/micromamba
          init-shell: none
      - name: Put micromamba on the PATH
        run: echo "$RUNNER_TEMP/micromamba" >>"$GITHUB_PATH"
      - name: Allow user namespaces, in which the tests run the image
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }} # A flaky class leaves its report in a run that passes.
        with:
          name: test-reports
          path: target/ci
          retention-days: 14
