#!/bin/bash
# A trading venue with a real agent, PostgreSQL and an S3 server loses its machine and its database. Two commands bring it back.
# Then it is lost again, and restored from a backup whose volume has been deleted since. Everything listens on loopback.
#
# Needs root, SeaweedFS's weed on the path (conda-forge: seaweedfs), and: apt-get install postgresql bubblewrap jq curl
PATH=$(printf '%s\n' /usr/lib/postgresql/*/bin | tail -n 1):$PATH
programs='weed initdb bwrap jq curl'
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

export AWS_ENDPOINT_URL=http://127.0.0.1:$((port + 2)) AWS_ACCESS_KEY_ID=venue AWS_SECRET_ACCESS_KEY=test-only AWS_REGION=us-east-1
unset AWS_ENDPOINT_URL_S3 AWS_SESSION_TOKEN
say() { echo "$SECONDS s: $*"; }
now_ms() { date +%s%3N; }
up() { start venue "$root/calx" up "$1" && venue=${daemons[0]} && await grep listening venue.log; }
job() {
  printf 'resources: {cores: 1, hours: 1}\nvolumes: {data: training}\ncommand: %s\n' "$1" >job.yaml
  await holds public/grid.get_prices '.[0].available > 0'
  calx compute run job.yaml --yes >run.log 2>&1
}

start_s3() {
  mkdir s3
  echo '{"identities": [{"name": "venue", "actions": ["Admin"], "credentials": [{"accessKey": "venue", "secretKey": "test-only"}]}]}' >s3.json
  start s3 weed server -dir s3 -ip 127.0.0.1 -master.telemetry=false -master.volumeSizeLimitMB 64 -volume.max 32 -volume.preStopSeconds 0 \
    -s3 -s3.config s3.json -s3.port.iceberg 0 -s3.port $((port + 2)) -s3.port.grpc $((port + 3)) \
    -master.port $((port + 4)) -master.port.grpc $((port + 5)) -volume.port $((port + 6)) -volume.port.grpc $((port + 7)) \
    -filer.port $((port + 8)) -filer.port.grpc $((port + 9))
  await curl -f "$AWS_ENDPOINT_URL/healthz"
  echo 's3.bucket.create -name calx' | weed shell -master "127.0.0.1:$((port + 4)).$((port + 5))" >>s3.log 2>&1
}

# A new, empty server with 20 connections, of which three are its administrator's.
start_database() {
  local postgres=(setpriv --reuid nobody --regid nogroup --clear-groups)
  install -d -o nobody pg
  "${postgres[@]}" initdb -D pg -U postgres -A trust -E UTF8 --no-sync >pg.log
  start pg "${postgres[@]}" postgres -D pg -h 127.0.0.1 -p $((port + 1)) -k '' -c max_connections=20
  server=${daemons[0]} database=postgresql://calx@127.0.0.1:$((port + 1))/$1
  await sql 'CREATE ROLE calx LOGIN'
  sql "CREATE DATABASE $1 OWNER calx"
}
sql() { psql -qAt -h 127.0.0.1 -p $((port + 1)) -U postgres -c "$1"; }

# lose FOLDER: no process gets to write anything more.
lose() {
  local children
  mapfile -t children < <(pgrep -P "$venue")
  kill -KILL "$venue" "${children[@]}"
  lost_ms=$(now_ms)
  kill -QUIT "$server"
  wait "$venue" "$server" 2>/dev/null || true
  rm -rf "$1" pg
}

# trade SIDE: orders of one lot, ten a second, until the venue has gone.
trade() {
  curl -sN --fail-early --rate 10/s -u "$CLIENT_ID:$CLIENT_SECRET" \
    "$CALX_URL/api/v2/private/$1?instrument_name=$future&amount=1&price=2.50&label=n[1-3000]" >"$1.json" || true
}

start_s3
start_database first
calx init first --hours always --http "$port" --port $((port + 10)) >init.log
ln -s first venue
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
calx backup first --out early.zip
job 'echo epoch-2 >>data/state'
say "two jobs have written the volume"

future=$(api 'public/get_instruments?currency=H100&kind=future' | jq -r '[.[].instrument_name | select(test("^H100-[0-9]+[A-Z]+[0-9]+$"))][1]')
as_seller trade sell &
trade buy &
await grep -q '"n100"' buy.json
calx status first | grep '^archive:'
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
calx status second | tail -n 8 || true

await api 'private/grid.delete_volume?name=training'
has_no_volume() { ! curl -s -H 'Accept: application/json' "http://127.0.0.1:$((port + 8))/buckets/calx/files/job-files/$account/volume-training/" | grep -q FullPath; }
await has_no_volume
lose second
start_database third
calx restore early.zip third --database "$database" --go-live
up third
job 'cat data/state'
grep -q epoch-1 run.log
say "the backup has its deleted volume"
