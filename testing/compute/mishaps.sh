#!/bin/bash
# A venue that is set up as the guide says meets a lost machine, a failing bucket, a wrong clock and an unmounted disk.
# Each time it loses nothing, or its status has failed and the restore says what is missing. A customer's volume, checkpoint and
# secret come back from an archive, a bucket and a backup. Needs what loss-rig.sh names, and: apt-get install faketime
[ -n "${has_own_mounts:-}" ] || has_own_mounts=1 exec unshare --mount "$0"
programs='weed initdb bwrap jq curl faketime'
# shellcheck source=testing/compute/loss-rig.sh
. "$(dirname "$0")/loss-rig.sh"

status_fails_with() { fails calx status venue >status.log && grep "$1" status.log; }
deposit() { operate deposit --account "$saver" --amount "$1" >job.log; }
saver_has() { CLIENT_ID=${saver_key%:*} CLIENT_SECRET=${saver_key#*:} has_balance "$1"; }
objects() { request_s3 "?list-type=2&prefix=${1//\//%2F}" >objects.xml; }
has_no_objects() { objects "$1" && fails grep -q '<Key>' objects.xml; }
rows_with() { pg_dump "$database" -n grid | { grep -c "$1" || true; }; }

# restore SOURCE FOLDER: onto a new disk and into a new database.
restore() {
  start_database "$2"
  mkdir -p "$2/lost+found"
  calx venue backup restore "$1" "$2" --key safe/backup.key --database "$database" --go-live >restore.log 2>&1
  grep 'ends at .* s ago) without a clean stop' restore.log
  grep -q revoke-all restore.log
}

store_customers_data() {
  mkdir in
  head -c 3000000 /dev/urandom >in/large
  echo first >in/small
  calx volume put corpus in
  echo second >in/small
  calx volume put corpus in
  printf open-sesame | calx secret set TOKEN
  mkdir train check
  cat >train/job.yaml <<'END'
resources: {cores: 1, hours: 1}
outputs: [out]
command: mkdir -p out && echo step-7 >out/state && sleep 3000
END
  cat >check/job.yaml <<'END'
resources: {cores: 1, hours: 1}
secrets: [TOKEN]
volumes: {data: {name: corpus, read_only: true}}
command: echo "$(cat data/small) $TOKEN" | tr a-z A-Z
END
  (cd train && calx job run job.yaml --yes --detach)
  await compgen -G "first/services/job-files/$account/job-1/*"
  await has_checkpoint
}
has_checkpoint() { rm -rf saved && calx job download 1 saved && grep -r step-7 saved; }

customer_has_all() {
  rm -rf copy
  await holds public/grid.get_prices '.[0].available > 0'
  calx volume get corpus copy --at 1
  cmp in/large copy/large
  grep -q first copy/small
  has_checkpoint
  (cd check && calx job run job.yaml --yes) >run.log 2>&1
  grep 'SECOND OPEN-SESAME' run.log
}

an_erased_customer_leaves_nothing() {
  local -x CLIENT_ID CLIENT_SECRET account
  account=$(operate account open --name leaver --json | jq .account)
  IFS=: read -r CLIENT_ID CLIENT_SECRET < <(new_key "$account" read,trade)
  await api private/grid.get_spending
  calx volume put private-notes in
  printf private | calx secret set PRIVATE_TOKEN
  fails has_no_objects "files/job-files/$account/"
  [ "$(rows_with PRIVATE_TOKEN)" != 0 ]
  operate account close --account "$account"
  calx venue account erase --account "$account" --dir venue >job.log
  await has_no_objects "files/job-files/$account/"
  [ "$(rows_with 'PRIVATE_TOKEN\|private-notes')" = 0 ]
}

start_s3
s3=${daemons[0]}
trap 'code=$?; set +e; kill -CONT "$s3"; umount -ql mnt disk; (exit $code); stop' EXIT
start_database first
calx init first --archive s3://calx/archive --hours always --http "$port" --port $((port + 10)) >init.log
mkdir safe && mv first-backup.key safe/backup.key
up first
calx venue store move --dir first --database "$database" >job.log
open_account saver
saver=$account saver_key=$CLIENT_ID:$CLIENT_SECRET leaked=$(new_key "$account")
open_account seller
seller_id=$CLIENT_ID seller_secret=$CLIENT_SECRET
open_account buyer
start_provider --cores 2 --
store_customers_data
calx venue backup create --dir first --out early.zip
await calx status first

deposit 100
await_point
lose first
restore s3://calx/archive second
up second
saver_has 1100
customer_has_all
dismiss_history
say "a lost machine has cost nothing"

calx venue store move --dir second --files s3://calx/files >job.log
an_erased_customer_leaves_nothing
kill -STOP "$s3"
deposit 20
await jq -e '.error != ""' venue/run/archive.json
kill -CONT "$s3"
await_point
kill -STOP "$s3"
await jq -e '.error != ""' venue/run/archive.json
status_fails_with 'the archive lacks everything since'
operate key revoke --client-id "${leaked%:*}"
deposit 3
lose second
kill -CONT "$s3"
restore s3://calx/archive third
up third
saver_has 1120
await lists 'the history after .* revoke-all'
customer_has_all
say "the archive has caught up after one failure of its bucket, and the restore has reported the other"

stop_venue
mkdir disk mnt
mount -t tmpfs archive disk
mount --bind disk mnt
recipients=$(grep -o 'age1[a-z0-9]\{58\}' third/venue.conf | paste -sd,)
printf 'archive = null\narchive { folder = "%s", recipients = [%s] }\n' "$dir/mnt" "$recipients" >>third/venue.conf
# S3 rejects requests whose clock is more than 15 minutes off.
cat >clock-ahead <<END
#!/bin/sh
export LD_PRELOAD='$(faketime -m now printenv LD_PRELOAD)' FAKETIME=+14m FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1
exec "$root/calx" "\$@"
END
chmod +x clock-ahead
launcher=./clock-ahead up third
await jq -e ".event > 0 and .asOfMs > $(now_ms) + 13 * 60000" venue/run/archive.json
stop_venue
up third
deposit 25000
await_point
archived_event=$(jq .event venue/run/archive.json)
await umount mnt
await jq -e '.error != ""' venue/run/archive.json
deposit 4
await jq -e '.asOfMs < (now - 5) * 1000' venue/run/archive.json
status_fails_with 'mount its disk'
[ -z "$(ls -A mnt)" ]
lose third
restore disk fourth
[ "$(grep -Po 'its log ends with event \K\d+' restore.log)" -ge "$archived_event" ]
say "a wrong clock has cost nothing, and status and the restore have reported the unmounted disk"

sql 'CREATE DATABASE fifth OWNER calx'
database=${database%/*}/fifth
calx venue backup restore early.zip fifth --database "$database" >restore.log 2>&1
objects "files/job-files/$account/volume-corpus/"
diff <(grep -o '[0-9a-f]\{64\}' objects.xml | sort) <(sha256sum "fifth/services/job-files/$account/volume-corpus"/* | cut -c1-64 | sort)
grep -rq step-7 "fifth/services/job-files/$account/job-1"
[ "$(rows_with '"TOKEN"')" != 0 ]
cmp {fourth,fifth}/keys/service-grid.key
say "the backup has the volume, the checkpoint, the secret and its key"
