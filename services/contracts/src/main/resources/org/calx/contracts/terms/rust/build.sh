#!/bin/sh
# The default stack is 1 MiB, and a payoff has one page of 64 KiB.
exec rustc payoff.rs -o payoff.wasm --edition 2021 --target wasm32-unknown-unknown --crate-type cdylib \
  -C opt-level=s -C lto -C panic=abort -C strip=symbols \
  -C link-arg=-zstack-size=16384 -C link-arg=--initial-memory=65536 -C link-arg=--max-memory=65536
