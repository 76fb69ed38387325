name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: .ci/run --shard=${{ matrix.shard }}/${{ strategy.job-total }}
        env:
          # Ubuntu's AppArmor profile lets Chrome use its sandbox, but not the runner's Chromium.
          BIOLITHIC_CHROMIUM: /usr/bin/google-chrome

  # The other tests use a stand-in. This one tries the contract, and the facts that the stand-in imitates,
  # on the image in docker-compose.yml.
  eventstoredb:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: docker compose up --wait example-store
      - run: npm test -- contract/eventstoredb engine/event-log/eventstoredb-server
        env:
          BIOLITHIC_TEST_EVENTSTOREDB: esdb://127.0.0.1:2113?tls=false
      - if: failure()
        run: docker compose logs example-store
