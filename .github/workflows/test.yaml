name: test
on:
  push: { branches: [main] }
  pull_request:
  schedule: [{ cron: "17 7 * * *" }]
permissions: { contents: read }
jobs:
  regular:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 } # the tests build earlier releases
      - uses: actions/setup-go@v5
        with: { go-version-file: go.mod }
      - run: sudo env "PATH=$PATH" bash .ci/run
  nightly:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        stage: [load, simulations, mutants, fuzz, install, benchmarks]
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 }
      - uses: actions/setup-go@v5
        with: { go-version-file: go.mod }
      - uses: mamba-org/setup-micromamba@v2
        if: matrix.stage == 'load'
      - run: sudo env "PATH=$PATH" ./integration/test ${{ matrix.stage }}
