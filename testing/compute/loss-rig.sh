# shellcheck shell=bash
# PostgreSQL, an S3 server and the loss of a machine, for stories of restores. Everything listens on loopback.
# Needs root, SeaweedFS's weed on the path (conda-forge: seaweedfs), and: apt-get install postgresql bubblewrap jq curl openssl
PATH=$(printf '%s\n' /usr/lib/postgresql/*/bin | tail -n 1):$PATH
programs=${programs:-weed initdb bwrap jq curl openssl}
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

export AWS_ENDPOINT_URL=http://127.0.0.1:$((port + 2)) AWS_ACCESS_KEY_ID=venue AWS_SECRET_ACCESS_KEY=test-only AWS_REGION=us-east-1
unset AWS_ENDPOINT_URL_S3 AWS_SESSION_TOKEN
say() { echo "$SECONDS s: $*"; }
now_ms() { date +%s%3N; }
up() { ln -sfn "$1" venue && : >venue.log && start venue "${launcher:-$root/calx}" up "$1" && venue=${daemons[0]} && await grep listening venue.log; }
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
  # The first object waits for the server's volumes, which can take longer than Calx waits.
  await request_s3 /first-object -X PUT -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' -d x
  request_s3 /first-object -X DELETE
}
request_s3() { curl -fsS --aws-sigv4 aws:amz:us-east-1:s3 -u venue:test-only "$AWS_ENDPOINT_URL/calx$1" "${@:2}"; }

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

operate() { calx operate "$@" --dir venue; }
new_key() { operate key create --account "$1" --scopes "${2:-read}" --json | jq -r '.client_id + ":" + .client_secret'; }
works() { curl -s -u "$1" "$CALX_URL/api/v2/private/get_account_summary?currency=USD" | jq -e '.result != null' >/dev/null; }
fails() { if "$@"; then return 1; fi; }

# lists PATTERN...: calx recover has an item for each.
lists() {
  fails calx recover venue >items.log || return 1
  for pattern; do grep -Eq "$pattern" items.log || return 1; done
}

dismiss_history() {
  await lists 'the history after'
  calx venue recover --dir venue --dismiss "$(awk '/the history after/ { print $1 }' items.log)" --reason 'access is checked' >job.log || true
  fails lists 'the history after'
}

await_point() { await jq -e ".event > 0 and .waitingFiles == 0 and .asOfMs > $(now_ms)" venue/run/archive.json; }
stop_venue() { kill "$venue" && wait "$venue"; }
has_balance() { await holds 'private/get_account_summary?currency=USD' ".balance == $1"; }
