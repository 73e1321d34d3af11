name: long

on:
  schedule:
    - cron: "17 2 * * 1,4"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Every long test once, with fresh seeds. FUSE, network namespaces and the swarm need root.
  long:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
      # Installs the Windows JDK.
      - uses: mamba-org/setup-micromamba@v2
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/long --shard ${{ matrix.shard }}/${{ strategy.job-total }}
      - if: ${{ !success() }}
        run: sudo chown -R "$USER" .
      - if: ${{ !success() }}
        uses: actions/upload-artifact@v4
        with:
          name: long-${{ matrix.shard }}
          path: |
            target/long
            results/runs
