name: ci

on:
  push:
  pull_request:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # Debian packages all three browser engines, and the tests install them. Ubuntu has no
    # firefox-esr, and its runners do not let Chromium create its sandbox.
    container:
      image: node:${{ matrix.node }}-bookworm
      # --init reaps the browsers that tests kill; browsers need more than 64 MB of shared memory.
      options: --init --shm-size=2g
    timeout-minutes: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 60 || 180 }}
    strategy:
      fail-fast: false
      matrix:
        node: ['20.19', '22', '24']
    steps:
      - uses: actions/checkout@v4
      - name: Let git read the checkout, which another user owns
        run: git config --system --add safe.directory '*'
      - name: Quick tests, cross-browser tests and one shard of the slow tests
        if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - name: All tests (nightly or on request)
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: npm run test:all
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-results-node-${{ matrix.node }}
          path: test-results/
          if-no-files-found: ignore

  fresh-seeds:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 100
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: '24'
      - run: npm ci --ignore-scripts
      - name: Check the invariants on fresh simulator seeds
        run: npm run sim:long -- --minutes 60
