name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      release:
        description: Run the steps of the release check
        type: boolean

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # A pull request runs the pre-merge tier, which has no part name. A push to main and a manual run add each part of the full tier.
  # The parts of a release check are its steps.
  plan:
    runs-on: ubuntu-26.04
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - id: list
        shell: bash
        run: |
          parts='[""]'
          if [ "$RELEASE" = true ]; then
            parts="$(.ci/release --list | cut -d' ' -f1 | jq --raw-input --null-input --compact-output '[inputs]')"
          elif [ "$GITHUB_EVENT_NAME" != pull_request ]; then
            parts="$(.ci/full --list | jq --raw-input --null-input --compact-output '["", inputs]')"
          fi
          echo "parts=$parts" >> "$GITHUB_OUTPUT"
        env:
          RELEASE: ${{ inputs.release }}

  test:
    name: ${{ matrix.part || 'premerge' }}
    needs: plan
    runs-on: ubuntu-26.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    container:
      # The guests of the host tests have the container's release, and test the migration from Debian 12's ZooKeeper.
      image: ${{ matrix.part == 'host' && 'debian:12' || 'debian:13' }}
      # The tests create network namespaces and mount small file systems.
      options: --privileged --init
    steps:
      # Every download is verified. setup-node checks no checksum, so Node.js comes from conda-forge, whose checksums micromamba checks.
      - name: Install git, Maven, micromamba and Node.js
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates curl git gnupg procps zstd
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          git config --global --add safe.directory "$GITHUB_WORKSPACE/.git"
          # The job has a HOME of its own, but Java takes the home directory from the user database.
          mkdir -p ~/.m2 && ln -s ~/.m2 ~root/.m2
          cd "$RUNNER_TEMP"
          curl -fsSL -o maven.tar.gz "https://archive.apache.org/dist/maven/maven-3/$MAVEN/binaries/apache-maven-$MAVEN-bin.tar.gz"
          echo "$MAVEN_SHA512  maven.tar.gz" | sha512sum --check
          tar -xzf maven.tar.gz -C /opt
          curl -fsSL -o micromamba.tar.bz2 "https://github.com/mamba-org/micromamba-releases/releases/download/$MICROMAMBA/micromamba-linux-64.tar.bz2"
          echo "$MICROMAMBA_SHA256  micromamba.tar.bz2" | sha256sum --check
          tar -xjf micromamba.tar.bz2 -C /usr/local bin/micromamba
          micromamba create --yes --quiet --prefix /opt/node --channel conda-forge nodejs=26
          ln -s /opt/node/bin/node /opt/node/bin/npm /opt/node/bin/npx /usr/local/bin
          echo "/opt/apache-maven-$MAVEN/bin" >> "$GITHUB_PATH"
        env:
          MAVEN: 3.10.3
          MAVEN_SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
          MICROMAMBA: 2.9.0-0
          MICROMAMBA_SHA256: 8761c382127e6363bd9e0a2451aa3ef90d071a79133f736e2f759a3bf13040dd
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          verify-signature: true
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The upgrade tests build the previous release from the history.
          fetch-depth: 0
      - id: dependencies
        uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          key: dependencies-${{ hashFiles('**/pom.xml', '.ci/install-tools.sh', '.ci/lint.sh') }}
          path: |
            ~/.m2/repository
            ~/.cache/zookit-ci
            ~/.npm
      - run: .ci/${{ inputs.release && 'release' || 'run' }} ${{ matrix.part }}
        env:
          MAVEN_ARGS: --strict-checksums
      # Only this job builds every module.
      - if: matrix.part == '' && steps.dependencies.outputs.cache-hit != 'true'
        uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          key: ${{ steps.dependencies.outputs.cache-primary-key }}
          path: |
            ~/.m2/repository
            ~/.cache/zookit-ci
            ~/.npm
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: test-reports-${{ strategy.job-index }}
          path: ${{ inputs.release && '~/.cache/zookit-ci/release-checks' || '**/target/*-reports' }}
