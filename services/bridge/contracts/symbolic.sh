#!/bin/sh
# Checks test/Invariants.sol with halmos, which is installed into ../target. Run `npm ci` first. Needs Python 3.11 or later.
set -eu
cd "$(dirname "$0")"
tools=$(pwd)/../target/halmos
if [ ! -x "$tools/bin/halmos" ]; then
  python3 -m venv "$tools"
  "$tools/bin/pip" install --quiet halmos==0.3.3
fi
PATH=$tools/bin:$(pwd)/node_modules/.bin:$PATH
run() {
  halmos --contract Invariants --function "$1" --forge-build-out ../target/forge --solver z3 --solver-threads 1 --loop 4 --no-status
}
run check_
# The false claims must all be refuted, so this run fails.
run refute_ || true
