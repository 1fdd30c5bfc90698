name: test
on:
  push: { branches: [main] }
  pull_request:
  schedule: [{ cron: "17 7 * * *" }]
permissions: { contents: read }
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 } # the tests build earlier releases
      - uses: actions/setup-go@v5
        with: { go-version-file: go.mod }
      - uses: mamba-org/setup-micromamba@v2
        if: github.event_name == 'schedule'
      - name: Run the regular tests
        if: github.event_name != 'schedule'
        run: sudo env "PATH=$PATH" bash .ci/run
      - name: Run the nightly tests
        if: github.event_name == 'schedule'
        run: sudo env "PATH=$PATH" ./integration/test nightly
