# All tests, every night: both groups, spread over six machines (tests/README.md).
name: long tests
on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:
permissions:
  contents: read

jobs:
  release:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      # .ci/run needs root on Debian. Digests depend on the exact version of Go.
      image: golang:1.27.5-bookworm
      # The sandbox makes namespaces and mounts /proc, which Docker forbids by default. Some tests wait until orphans are reaped.
      options: --privileged --init --shm-size 1g
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Allow user namespaces to ordinary users
        run: |
          setting=/proc/sys/kernel/apparmor_restrict_unprivileged_userns
          if [ -e "$setting" ]; then echo 0 > "$setting"; fi
      - name: Trust the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run --release --shard ${{ matrix.shard }}/${{ strategy.job-total }}
