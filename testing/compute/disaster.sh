#!/bin/bash
# A trading venue with a real agent, PostgreSQL and an S3 server loses its machine and its database. Two commands bring it back.
# Then it is lost again, and restored from an old backup, with and without the archive. The GPUs behind its titles are simulated.
# shellcheck source=testing/compute/loss-rig.sh
. "$(dirname "$0")/loss-rig.sh"

# trade SIDE: orders of one lot, ten a second, until the venue has gone.
trade() {
  curl -sN --fail-early --rate 10/s -u "$CLIENT_ID:$CLIENT_SECRET" \
    "$CALX_URL/api/v2/private/$1?instrument_name=$future&amount=1&price=2.50&label=n[1-3000]" >"$1.json" || true
}

node_admin() { curl -fsS -X POST "http://$admin/$1"; }

# post METHOD PARAMS
post() {
  curl -sS -u "$CLIENT_ID:$CLIENT_SECRET" --json "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"$1\", \"params\": $2}" "$CALX_URL/api/v2/$1" |
    jq -ce '.result // error(.error | tostring)'
}

register_title() {
  local secret cluster node
  secret=$(openssl rand -hex 20)
  openssl genpkey -algorithm ed25519 -out gpus.key
  cluster=$(post public/grid.agent_join "$(api private/grid.create_join_token | jq --arg secret "$secret" \
    --arg public_key "$(openssl pkey -in gpus.key -pubout -outform der | tail -c 32 | od -An -v -tx1 | tr -d ' \n')" \
    '{token, $secret, $public_key, name: "simulated", region: "DE", engine: "local", interconnect: "none", simulated: true}')" | jq -e .cluster_id)
  node=$(jq -ncS '{name: "n1", model: "H100", units: 1, uuids: ["GPU-11111111-2222-3333-4444-555555555555"], grade: {grade_class: "a",
    unit_version: 1, standard_units: 1, tflops: 712, measured_s: (now | floor), expires_s: (now + 86400 | floor)}}')
  printf 'calx-grade-1\n%s\n%s' "$cluster" "$node" >node.txt
  post public/grid.agent_register "$(jq -n --arg secret "$secret" --argjson node "$node" \
    --arg signature "$(openssl pkeyutl -sign -rawin -inkey gpus.key -in node.txt | base64 -w 0)" '{$secret, nodes: [{$node, $signature}]}')"
  post public/grid.agent_heartbeat "$(jq -n --arg secret "$secret" '{$secret, nodes: [{name: "n1", state: "healthy"}]}')"
  post private/finance.register_titles "$(api private/grid.get_title_statement)" | jq -e 'length == 1'
}

a_stranger_gets_nothing() {
  local stranger key
  stranger=$(operate account open --name stranger --json | jq .account)
  key=$(new_key "$stranger")
  local CLIENT_ID=${key%:*} CLIENT_SECRET=${key#*:}
  [ "$stranger" != "$late" ] && [ "$stranger" != "${earlier_stranger:-}" ] && earlier_stranger=$stranger &&
    holds 'private/get_account_summary?currency=USD' '.balance == 0' && holds private/finance.get_titles 'length == 0' &&
    fails api 'private/grid.get_job?job_id=2'
}

start_s3
start_database first
calx init first --hours always --http "$port" --port $((port + 10)) >init.log
echo "archive { url = \"s3://calx/archive\", base-every = 1m, recipients = [$(calx backup key backup.key 2>/dev/null)] }" >>first/venue.conf
up first
calx operate fixing --product H100 --price 2.50 --dir first >job.log
open_account seller
calx operate deposit --account "$account" --amount 9000000 --dir first >job.log
seller_id=$CLIENT_ID seller_secret=$CLIENT_SECRET
open_account buyer
calx operate deposit --account "$account" --amount 9000000 --dir first >job.log
calx move first --database "$database" --files s3://calx/files | grep synchronous
await api private/grid.get_spending
start_provider --cores 2 --
job 'echo epoch-1 >data/state'
leaked=$(new_key "$account") leaked_later=$(new_key "$account")
works "$leaked"
calx backup first --out early.zip
job 'echo epoch-2 >>data/state'
operate key revoke --client-id "${leaked%:*}"
late=$(operate account open --name late --json | jq .account)
operate deposit --account "$late" --amount 500
as_seller register_title
say "the backup lacks a job, a revocation, a customer with 500 and a title"
admin=$(calx status first --json | jq -r '.processes[0].admin') || true

future=$(api 'public/get_instruments?currency=H100&kind=future' | jq -r '[.[].instrument_name | select(test("^H100-[0-9]+[A-Z]+[0-9]+$"))][1]')
as_seller trade sell &
trade buy &
await grep -q '"n50"' buy.json
node_admin snapshot
await grep -q '"n100"' buy.json
(calx status first || true) | grep '^archive:'
say "the venue uses $(sql "SELECT COUNT(*) FROM pg_stat_activity WHERE usename = 'calx'") connections"
lose first

start_database second
calx restore s3://calx/archive second --key backup.key --database "$database" --go-live
up second

kept_ms=$(api "private/get_user_trades_by_instrument?instrument_name=$future&sorting=desc&count=1" | jq -e '.trades[0].timestamp')
lots=$(api "private/get_position?instrument_name=$future" | jq .size)
say "it is back with $lots lots of $(grep -o '"order_state"' buy.json | wc -l) orders, and has lost $((lost_ms - kept_ms)) ms"
[ $((lost_ms - kept_ms)) -le 5000 ]
job 'cat data/state'
grep -q epoch-2 run.log
say "the same agent runs a job that finds the volume"
fails works "$leaked"
(calx status second || true) | tee status.log
grep -q '^gap: RESTORE' status.log
operate key revoke --client-id "${leaked_later%:*}"

await api 'private/grid.delete_volume?name=training'
has_no_volume() { ! curl -s -H 'Accept: application/json' "http://127.0.0.1:$((port + 8))/buckets/calx/files/job-files/$account/volume-training/" | grep -q FullPath; }
await has_no_volume
await_point
lose second

start_database third
calx restore early.zip third --key backup.key --database "$database" --go-live
up third
fails works "$leaked"
fails works "$leaked_later"
await lists ' job 2: ' ' lease 2: ' ' title 1: ' "500.00 USD for the lost account $late" "trading of account $account"
cat items.log
fails calx status third >status.log
grep -q 'open items' status.log
a_stranger_gets_nothing
calx recover third --book all || true
calx recover third --reverse all || true
as_seller holds private/finance.get_titles 'length == 1'
job 'cat data/state'
grep -q epoch-1 run.log
say "the backup has its deleted volume"
calx recover third --book "$(awk '/for the lost account/ { print $1 }' items.log)" --account "$earlier_stranger"
dismiss_history
await calx status third
say "all is settled, the deposit by naming its owner's new account"
lose third

start_database fourth
calx restore early.zip fourth --database "$database" --go-live
up fourth
await lists 'the history after .* got no --key'
cat items.log
fails calx status fourth >status.log
grep -q 'open items' status.log
a_stranger_gets_nothing
operate key revoke-all --everyone
fails works "$leaked"
say "without the archive, an item asks for the revocations"
