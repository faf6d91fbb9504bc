name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    # This image has Google Chrome, which the end-to-end tests find in PATH.
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The tests of upgrades build earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # It installs the dependencies, and runs `npm test` and `npm run test:all`.
      - run: .ci/run

  macos:
    runs-on: macos-latest
    timeout-minutes: 45
    # macOS is untested, so a failure does not fail the workflow.
    continue-on-error: true
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # It installs the dependencies and a browser.
      - run: npm test

  # The other tests need a POSIX system.
  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # It installs the dependencies, and builds the package.
      - run: npm run prepare
      - run: node packaging/test/windows/smoke.mjs
