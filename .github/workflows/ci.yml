name: ci

on:
  # Other branches are tested through their pull requests, so no commit runs twice.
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
  test:
    name: ${{ matrix.run }}
    runs-on: ubuntu-latest
    # Debian packages all three browser engines, and the tests install them. Ubuntu has no
    # firefox-esr, and its runners do not let Chromium create its sandbox.
    container:
      image: node:26-bookworm
      # --init reaps the browsers that tests kill; browsers need more than 64 MB of shared memory.
      # Network namespaces need --privileged.
      options: --init --shm-size=2g ${{ matrix.privileged && '--privileged' || '' }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        run:
          - npm test && npm run check
          - npm run test:browsers
          - npm run test:all -- --shard 1/8
          - npm run test:all -- --shard 2/8
          - npm run test:all -- --shard 3/8
          - npm run test:all -- --shard 4/8
          - npm run test:all -- --shard 5/8
          - npm run test:all -- --shard 6/8
          - npm run test:all -- --shard 7/8
          - npm run test:all -- --shard 8/8
        include:
          - { run: 'npm run test:networks', privileged: true }
    env:
      # A test that lacks one of these fails instead of skipping.
      QUORUMBLE_REQUIRE: ${{ matrix.privileged && 'all' || 'coturn,promtool' }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare-container
      - run: ${{ matrix.run }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ strategy.job-index }}
          path: test-results/
          if-no-files-found: ignore

  package:
    name: installed package (${{ matrix.os }})
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest, ubuntu-latest]
    defaults:
      run:
        shell: bash
    env:
      # Outside the checkout, so that the package cannot find the development dependencies.
      PROJECT: ../a project
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - name: Pack
        run: |
          mkdir "$PROJECT"
          npm pack --pack-destination "$PROJECT"
      - name: Install, and start the command through npm's launcher
        working-directory: ${{ env.PROJECT }}
        run: |
          echo '{ "scripts": { "start": "quorumble --version" } }' > package.json
          npm install ./quorumble-*.tgz
          npm start
      - name: Run the server, a class, a testnet and check
        run: node scripts/smoke/smoke.ts "$PROJECT"
