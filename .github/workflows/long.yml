name: long

on:
  schedule:
    - cron: "17 2 * * 1,4"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # FUSE, network namespaces and the swarm need root.
  long:
    strategy:
      fail-fast: false
      matrix:
        command:
          - .ci/long
          - .ci/survey --shard 1/4
          - .ci/survey --shard 2/4
          - .ci/survey --shard 3/4
          - .ci/survey --shard 4/4
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      # Installs the Windows JDK and some servers.
      - uses: mamba-org/setup-micromamba@v2
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" ${{ matrix.command }}
      - if: ${{ !success() }}
        run: sudo chown -R "$USER" .
      - if: ${{ !success() }}
        uses: actions/upload-artifact@v4
        with:
          name: long-${{ strategy.job-index }}
          path: |
            target/tests
            target/setups
            target/survey
            results/runs
