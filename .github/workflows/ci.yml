name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # A pull request runs the pre-merge tier, which has no part name. A push to main and a manual run add each part of the full tier.
  plan:
    runs-on: ubuntu-24.04
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        shell: bash
        run: |
          parts='[""]'
          if [ "$GITHUB_EVENT_NAME" != pull_request ]; then
            parts="$(.ci/full --list | jq --raw-input --null-input --compact-output '["", inputs]')"
          fi
          echo "parts=$parts" >> "$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.part || 'premerge' }}
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    container:
      image: debian:12
      # The tests create network namespaces and mount small file systems.
      options: --privileged --init
    steps:
      - name: Install git and Maven
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates curl git procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          curl --fail --silent --show-error --location "https://archive.apache.org/dist/maven/maven-3/$MAVEN/binaries/apache-maven-$MAVEN-bin.tar.gz" |
            tar -xz -C /opt
          echo "/opt/apache-maven-$MAVEN/bin" >> "$GITHUB_PATH"
        env:
          MAVEN: 3.10.3
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/checkout@v7
        with:
          # The upgrade tests build the previous release from the history.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run ${{ matrix.part }}
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ strategy.job-index }}
          path: '**/target/*-reports'
