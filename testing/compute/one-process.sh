#!/bin/bash
# One process in a real container lives through on-demand hours, a converted hedge, two contract months and on-demand hours again, on the
# venue that `calx init --start` makes. Strangers trade around it, and the venue is killed. Then its provider leaves, and it starts at another.
#
# Needs what rig.sh does, and two cores.
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

future=CPU-26FEB27 box='private/grid.get_instance?name=box' hour=3600 day=86400
say() { echo "$SECONDS s: $*"; }
iso() { date -u -d "@$1" +%FT%TZ; }
operate() { calx operate "$@" --dir venue >>job.log; }
compute() { calx compute "$@" >>run.log 2>&1; }
in_box() { calx compute ssh box -i key -- "$1" </dev/null; }
up() { start venue "$root/calx" up venue && venue=${daemons[0]} && await curl -f "$CALX_URL/api/v2/public/grid.get_info"; }
as_stranger() { CLIENT_ID=$stranger_id CLIENT_SECRET=$stranger_secret "$@"; }
lease() { api "private/grid.get_lease?lease_id=$1" | jq "$2"; }

# skip TIME: moves the clock, and waits until the agent has metered up to there.
skip() {
  operate clock --set "$(iso "$1")" --wait --timeout 15m
  await jq -e "[.meter.cursors_s[]] | max >= $1" agent/journal.json
  holds "$box" '.state == "running"' >/dev/null
  kill -0 "$process"
  say "the process lives at $(iso "$1")"
}

now=$(date -u -d 2027-01-29T15:00Z +%s)
calx init venue --start "$(iso "$now")" --http "$port" --port $((port + 10)) >init.log
# The only edit: a future on core-hours, so that the story needs no GPU.
cat >>venue/venue.conf <<'END'
products.CPU = ${products.H100}
markets.COMPUTE.months.CPU { count = 6, units = 730 }
END
publish_image
up
operate fixing --product CPU --price 0.20
open_account seller
seller_id=$CLIENT_ID seller_secret=$CLIENT_SECRET
open_account stranger
stranger_id=$CLIENT_ID stranger_secret=$CLIENT_SECRET
open_account buyer
operate deposit --account "$account" --amount 9000
ssh-keygen -q -t ed25519 -N '' -f key
start_provider --cores 2 --name first --
say "the provider has joined"

compute start box --image "$registry/train:1" --cores 1 --disk 1 --port 8000 --yes --command 'exec httpd -f -p 8000 -h /work'
in_box 'echo weights >/work/model.pt; printf "#!/bin/sh\necho installed\n" >/bin/package; chmod +x /bin/package'
own=$(api "$box" | jq .lease_id)
process=$(cat agent/leases/"$own"/calx-*-1/container.pid)
say "the instance runs on demand"

as_seller api "private/sell?instrument_name=$future&amount=1&price=0.20" >/dev/null
api "private/buy?instrument_name=$future&amount=1&price=0.20" >/dev/null
as_seller compute basis $future --sell 0.01 --lots 1
compute convert $future --yes
hedge=$(api private/grid.get_leases | jq '[.leases[].lease_id] | max')
from=$(lease "$hedge" .start_s) between=$(lease "$hedge" .end_s)
to=$(date -u -d "$(iso "$between") + 2 months" +%s)
compute tender CPU --gpus 1 --start "$(iso "$between")" --months 2
as_seller compute answer 1 --price 0.15
compute sign 1 --yes

if as_stranger compute rent --model CPU --cores 2 --hours 0.02 --start "$(iso $((now + 3 * hour)))" --yes; then exit 1; fi
as_stranger compute rent --model CPU --cores 1 --hours 48 --start "$(iso "$from")" --yes
taken=$(as_stranger api private/grid.get_leases | jq '[.leases[].lease_id] | max')
as_stranger compute sell --lease "$taken" --gpus 1 --start "$(iso $((from + day)))" --hours 2 --price 1
as_seller compute rent --model CPU --cores 1 --hours 2 --start "$(iso $((from + day)))" --max-price 1 --yes
say "the hedge is converted, the contract is signed, and strangers have the other core"

skip "$from"
skip $((from + day))
on_demand=$(lease "$own" .used_s)
[ "$(in_box 'cat /work/model.pt')" = weights ]
read -r url token < <(api private/grid.get_endpoints | jq -r '.[0] | .api_url + " " + .token')
served() { [ "$(curl -fsS -H "Authorization: Bearer $token" "$url/model.pt")" = weights ]; }
await served
skip "$between"
kill -9 "$venue"
wait "$venue" || true
up
await served
say "the venue was killed, and is back"
skip "$(date -u -d "$(iso "$between") + 1 month" +%s)"
skip $((to - hour / 4))
# Only its first hour was bought; the skipped time before the hedge is free.
holds private/grid.get_costs ".leases[] | select(.lease_id == $own) | .billed + .accrued <= 3.60"
skip $((to + hour / 2))
await holds "private/grid.get_lease?lease_id=$own" ".used_s >= $on_demand + $hour / 2"
holds private/grid.get_leases "[.leases[] | select(.model == \"CPU\" and .lease_id != $own) | .used_s] | add | . <= $to - $from and . > $to - $from - 600"
say "hedge and contract have paid for their hours, and none of those was bought on demand"

calx provider join --dir other --url "$CALX_URL" --price 3.60 --cores 1 --name second \
  --token "$(as_stranger api private/grid.create_join_token | jq -r .token)" >>join.log 2>&1
start other "$root/calx" provider run --dir other --vacate
calx provider unlist --dir agent >>join.log
await holds public/grid.get_features 'any(.provider == "second" and any(.features[]; . == "portable-disks"))'
operate clock --set "$(iso $(($(lease "$own" .end_s) + 1)))" --wait
await holds "$box" '.provider == "second" and .state == "running"'
[ "$(in_box 'package; cat /work/model.pt' | xargs)" = 'installed weights' ]
say "its provider has left, and it runs at another with its packages and files"
compute delete box --yes
await sh -c "! find agent other -path '*disks/*' -name '*.img' | grep ."
