# All tests, every night: the hour's tests and the second group (tests/README.md).
name: long tests
on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:
permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 360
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
      - run: .ci/run --release
