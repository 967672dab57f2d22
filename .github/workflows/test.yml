# The checks and the quick tests. The long tests need root on Debian, and run every night: see long-tests.yml.
name: test
on: [push, pull_request]
permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.5
          cache: false
      - run: npm ci
      - run: npm run check
      - run: npm test
