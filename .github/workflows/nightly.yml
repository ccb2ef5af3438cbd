name: nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly-${{ github.ref }}

jobs:
  all:
    name: all tests
    runs-on: ubuntu-latest
    # ci.yml explains the container and its options.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g --privileged
    # The most that GitHub allows.
    timeout-minutes: 360
    env:
      QUORUMBLE_REQUIRE: all
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare-container
      - run: npm run test:all
      - if: ${{ !cancelled() }}
        run: npm run test:browsers -- --all
      - if: ${{ !cancelled() }}
        run: npm run test:networks -- --all
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results
          path: test-results/
          if-no-files-found: ignore

  # Each command tries cases that no earlier night has tried. The log shows it with its seed.
  search:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 100
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: simulator
            run: npm run sim:long -- --minutes 60
          - name: fuzzer
            run: npm run fuzz -- --inputs 1000000 --seed ${{ github.run_number }}
          - name: property tests
            run: git grep -lE 'fast-check|storeContract' -- '*.test.ts' | QUORUMBLE_TEST_SEED=${{ github.run_number }} xargs npm run test:unit --
          - name: reference protocols
            run: npm run bench -- --only workbench --seed ${{ github.run_number }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci --ignore-scripts
      - run: ${{ matrix.run }}
