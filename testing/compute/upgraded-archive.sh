#!/bin/bash
# upgraded-archive.sh CHECKOUT: a running venue of that built release, with an archive and an open item, is upgraded. It then
# restores to a time before the upgrade. Needs jq and curl.
old=$(realpath "${1:?give a built checkout of the earlier release}")/calx
programs='jq curl'
# shellcheck source=testing/compute/loss-rig.sh
. "$(dirname "$0")/loss-rig.sh"

launcher=$old
calx() { "$launcher" "$@"; }

calx init first --with supervision --hours always --http "$port" --port $((port + 10)) >init.log
echo "archive { folder = ../archive, recipients = [$(calx backup key backup.key 2>/dev/null)] }" >>first/venue.conf
up first
account=$(operate account open --name saver --json | jq .account)
leaked=$(new_key "$account")
await_point
before_loss=$(date -u +%FT%T.%3NZ)
operate deposit --account "$account" --amount 500
await_point
stop_venue
calx restore archive second --key backup.key --at "$before_loss" --go-live
up second
await lists '500.00 USD'
item=$(awk '/500.00 USD/ { print $1; exit }' items.log)
await_point
before_upgrade=$(date -u +%FT%T.%3NZ)
say "the release runs with the open item $item"

launcher=$root/calx
calx venue upgrade --dir second
await lists "^$item .*500.00 USD"
works "$leaked"
operate key revoke --client-id "${leaked%:*}"
await_point
operate deposit --account "$account" --amount 70
# As Ctrl-C does, the signal reaches the archiver too.
pkill -TERM -P "$venue"
stop_venue

calx venue backup restore archive third --key backup.key --at "$before_upgrade" --go-live | tee restore.log
grep -q 'ends in a clean stop' restore.log
up third
fails works "$leaked"
await lists "^$item .*500.00 USD" '70.00 USD'
fails grep -q 'the history after' items.log
IFS=: read -r CLIENT_ID CLIENT_SECRET < <(new_key "$account")
has_balance 0
calx venue recover --dir third --book all || true
has_balance 570
await_point
say "the restore has the item from before the upgrade, and lists the deposit after it"
