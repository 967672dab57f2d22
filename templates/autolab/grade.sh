#!/usr/bin/env bash
# Grades handin.tgz. Everything but the report goes to standard error: Autolab reads the last line of standard output.
# Autolab releases a 0 for every problem if that line has no scores. So without a verdict each score is null, a blank.
set -uo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$here/labs.env"

no_verdict() {
  echo "$1"
  # shellcheck disable=SC2086
  blanks=$(printf '"%s":null,' $LABS_PARTS)
  echo "{\"scores\":{${blanks%,}}}"
  # After any other exit code, make would print a line of its own.
  exit 0
}

work=$(mktemp -d) || no_verdict 'the autograder has no room for its files: ask the staff'
trap 'rm -rf "$work"' EXIT
mkdir "$work/submission"
if ! tar xzf handin.tgz -C "$work/submission" --no-same-owner; then
  no_verdict 'handin.tgz cannot be unpacked: hand in the folder with your code as a .tgz'
fi
if [ -n "${LABS_COMMAND:-}" ]; then
  labs=$LABS_COMMAND
else
  node=$(node --version 2> /dev/null) || node=
  major=${node#v}
  if [ "0${major%%.*}" -lt "${NODE_VERSION%%.*}" ]; then
    no_verdict "the grading image has ${node:+Node }${node:-no Node that starts}, but needs Node ${NODE_VERSION%%.*}, and for that glibc 2.28 (Ubuntu 20.04): ask the staff"
  fi
  npm install --no-audit --no-fund --loglevel=error --prefix "$work" "$here/labs.tgz" >&2 ||
    no_verdict 'the autograder could not be installed: ask the staff'
  labs=$work/node_modules/.bin/labs
fi

# A job has no network, so only the image can have the pinned Go: as `go`, or beside it under a name such as go1.27.5.
if [ -n "${GO_VERSION:-}" ] && command -v "go$GO_VERSION" > /dev/null; then
  export GOTOOLCHAIN=go$GO_VERSION
fi

cd "$work/submission" || no_verdict 'the autograder cannot read the submission: ask the staff'
# shellcheck disable=SC2086
"$labs" ci $LABS_PARTS --config "$here/grading.config.json" --submission . --host process --reports "$work/reports" \
  --stop-after $((TIMEOUT_S > SECONDS ? TIMEOUT_S - SECONDS : 1)) ${REFEREE_S:+--referee-budget "$REFEREE_S"} \
  --find-code --reporter json --report "autolab=$work/report" > /dev/null
status=$?
if [ "$status" -le 1 ] || [ "$status" -ge 3 ]; then
  cat "$work/report" && exit 0
fi
no_verdict "the autograder failed (exit code $status): ask the staff"
