#!/usr/bin/env bash
# Builds the image, once, as root and with a network: Node, Go, the sandbox, labs. A build that lacks something fails here, not
# at a student's submission.
set -euo pipefail
source_folder=${LABS_AUTOGRADER:-/autograder}/source
. "$source_folder/labs.env"

glibc=$(getconf GNU_LIBC_VERSION 2> /dev/null) || glibc='another C library'
if ! command -v apt-get > /dev/null || ! printf '%s\n' 'glibc 2.28' "$glibc" | sort --version-sort --check=quiet; then
  echo "this setup needs apt-get, and Node $NODE_VERSION needs glibc 2.28; the base image has $glibc" >&2
  echo 'in Configure Autograder, choose Ubuntu 20.04 or newer as the base image' >&2
  exit 1
fi

export DEBIAN_FRONTEND=noninteractive
apt-get update
# Node needs libatomic since version 25.
apt-get install -y --no-install-recommends bubblewrap ca-certificates curl libatomic1 util-linux xz-utils
# A handout's own tests need a C compiler for Go's race detector, and for the plugins of MapReduce.
if [ -d "$source_folder/handout" ]; then apt-get install -y --no-install-recommends gcc libc6-dev; fi

case $(uname -m) in
  x86_64) machine=x64 go_machine=amd64 ;;
  aarch64 | arm64) machine=arm64 go_machine=arm64 ;;
  *) echo "no Node for a $(uname -m)" >&2 && exit 1 ;;
esac
archive=node-v$NODE_VERSION-linux-$machine.tar.xz
cd "$(mktemp -d)"
curl -fsSLO "https://nodejs.org/dist/v$NODE_VERSION/$archive"
curl -fsSL "https://nodejs.org/dist/v$NODE_VERSION/SHASUMS256.txt" | grep " $archive\$" | sha256sum --check -
tar -xJf "$archive" -C /usr/local --strip-components=1

if [ -n "${GO_VERSION:-}" ]; then
  archive=go$GO_VERSION.linux-$go_machine.tar.gz
  curl -fsSLO "https://dl.google.com/go/$archive"
  echo "$(curl -fsSL "https://dl.google.com/go/$archive.sha256")  $archive" | sha256sum --check -
  tar -xzf "$archive" -C /usr/local
  ln -sf /usr/local/go/bin/go /usr/local/bin/go
fi

npm install --global --no-audit --no-fund "$source_folder/labs.tgz"
labs doctor ${GO_VERSION:+--go}

# labs runs no test as another user while that user can read the handout, or the compiled tests in the cache.
if [ -n "${ALLOW_WEAKER_SANDBOX:-}" ]; then chmod go-rwx "$source_folder" ~; fi
# Every submission gets a fresh container.
bash "$source_folder/warm-up.sh"
