name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      - run: .ci/run
        env:
          # Ubuntu's AppArmor profile lets Chrome use its sandbox, but not the runner's Chromium.
          BIOLITHIC_CHROMIUM: /usr/bin/google-chrome
