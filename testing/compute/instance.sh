#!/bin/bash
# A buyer works in an instance on the venue that `calx init` makes, behind the nginx of docs/compute/serve.md without its TLS: on the
# page, in Jupyter and with both command lines, through a crash of the agent, a loss of the container and a restart of the venue.
#
#   instance.sh [SHOTDIR]
#
# Needs what rig.sh and internet.sh do, nginx, Chromium, the built page, and a $PYTHON with pip and the Python SDK's dependencies.
# shellcheck source=testing/compute/internet.sh
. "$(dirname "$0")/internet.sh"
shots=${1:+$(realpath "$1")}
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

python=${PYTHON:-python3}
front=$((port + 2)) relay=$((port + 3)) image=docker.io/pytorch/pytorch
rival() { as_rival "$python" -m calx.compute "$@"; }
say() { echo "$SECONDS s: $*"; }

mkdir bin
export XDG_CONFIG_HOME=$dir/config PYTHONPATH=$root/sdk/python/src PATH=$dir/bin:$PATH
printf '#!/bin/sh\nexec env -u CLIENT_ID -u CLIENT_SECRET -u CALX_URL %s "$@"\n' "$root/calx compute" >bin/java-buyer
printf '#!/bin/sh\nexec env -u CLIENT_ID -u CLIENT_SECRET -u CALX_URL %s "$@"\n' "$python -m calx.compute" >bin/python-buyer
# OpenSSH finds the user's configuration by the password file, not by $HOME.
printf '#!/bin/sh\nexec %s -F %s "$@"\n' "$(type -P ssh)" "$dir/ssh.conf" >bin/ssh
printf 'Host *\n  ServerAliveInterval 60\n' >ssh.conf
chmod +x bin/*
start_internet

calx init venue --http "$port" --port $((port + 10)) >init.log
# The manual's settings for a proxy.
cat >>venue/venue.conf <<END
services.grid { endpoint-url = "http://*.apps.localhost:$front", relay-address = "127.0.0.1:$relay" }
END
{
  echo "daemon off; master_process off; pid nginx.pid; error_log stderr; events {} http { access_log off;"
  for temp in client_body proxy fastcgi uwsgi scgi; do echo "${temp}_temp_path $dir/nginx-$temp;"; done
  # shellcheck disable=SC2016
  sed -n '/^```nginx/,/^```$/p' "$root/docs/compute/serve.md" | sed "/\`\`\`/d; /ssl_cert/d; s/443 ssl/127.0.0.1:$front/; s/:9001/:$relay/;
    s/:8080/:$port/; s/venue.example/localhost/; s/apps.example/apps.localhost/"
  echo '}'
} >nginx.conf
proxy() { start nginx nginx -p "$dir" -e stderr -c nginx.conf && nginx=${daemons[0]}; }
proxy
export CALX_URL=http://localhost:$front
up() { start venue "$root/calx" up venue && venue=${daemons[0]} && await curl -f "$CALX_URL/api/v2/public/grid.get_info"; }
up
open_account seller
seller_id=$CLIENT_ID seller_secret=$CLIENT_SECRET
open_rival
open_account buyer
ssh-keygen -q -t ed25519 -N '' -f key
start_provider --cores 2 --outbound --
agent=${daemons[0]}
say "the provider has joined"

link=$(calx operate user invite --name buyer@example.com --role admin --account "$account" --dir venue | grep -o '#[^ ]*')
node "$root/ui/e2e/instance.mjs" "$CALX_URL/$link" "$image" ${shots:+"$shots"}
[ "$(stat -c %a config/calx/login.json)" = 600 ]
python-buyer ssh-config box -i key >python.conf
java-buyer ssh-config box -i key >java.conf
in_box() { env -u CLIENT_ID -u CLIENT_SECRET -u CALX_URL ssh -n -F "$1.conf" box "$2"; }
printf 'Host b?x\n  User me\n' >>ssh.conf
for buyer in python-buyer java-buyer; do [ "$($buyer ssh-config box -i key | grep ^Host)" = 'Host calx-box' ]; done
: >ssh.conf
box='private/grid.get_instance?name=box'

in_box java 'setsid sleep 86399 >/dev/null 2>&1 </dev/null &'
kill -9 "$agent"
start agent "$root/calx" provider run --dir agent --vacate
agent=${daemons[0]}
await in_box python "grep -qs '8639[9]' /proc/[0-9]*/cmdline"
say "its processes outlive a crash of the agent"

# As a power cut leaves it: neither agent nor container.
job=$(api "$box" | jq .job_id)
kill -9 "$agent"
run=$(echo agent/leases/*/calx-*-"$job"-1)
kill -9 "$(cut -d ' ' -f 1 "$run/start")" "$(cat "$run/container.pid")"
start agent "$root/calx" provider run --dir agent --vacate
await holds "private/grid.get_job?job_id=$job" '.job.attempt == 2 and .job.state == "running"'
[ "$(in_box python 'cat answer')" = 42 ]
say "it comes back with its disk after its container was lost"

python-buyer stop box >/dev/null
await holds public/grid.get_prices '.[0].available == 2'
taken=$(rival rent --model CPU --cores 2 --hours 0.5 --yes 2>/dev/null | jq .lease_id)
if python-buyer start box --yes 2>run.log; then exit 1; fi
grep -q 'has 0 CPU free' run.log
java-buyer start box --files-only --yes >/dev/null 2>run.log
python-buyer cp -i key box:answer fetched && [ "$(cat fetched)" = 42 ]
python-buyer stop box >/dev/null
rival release "$taken" --yes >/dev/null 2>&1
say "its files are in reach while its cores are taken"

summary='private/get_account_summary?currency=USD'
# has_paid AMOUNT: the account's ledger lacks this, and what its leases hold.
has_paid() {
  held=$(api private/grid.get_leases | jq '[.leases[].held] | add')
  holds "$summary" "(1000 - .balance - $held - $1 | fabs) < 1e-7" && holds private/calx.get_holds "([.[].held] | add) - $held | fabs < 1e-7"
}
# Within the dispute window only the rival's release fee is billed, and it pays no commission.
agree() {
  billed=$(rival bill | awk -F, 'NR > 1 { sum += $1 } END { printf "%.6f", sum }')
  as_seller holds "$summary" "(.balance - 1000 - $billed | fabs) < 1e-7 and $billed > 0" && as_rival has_paid "$billed" &&
    holds private/grid.get_bill '.rows == []' && has_paid 0
}
await agree
holds private/grid.get_costs '.accrued > 0' >/dev/null
say "within the dispute window the bill and the ledgers have $billed, and $held is held"

kill "$venue" && wait "$venue" || true
up
# Both commands are given while nothing answers.
kill "$nginx" && wait "$nginx" || true
python-buyer start box --wait --yes >/dev/null 2>run.log &
waiting=($!)
java-buyer instances >/dev/null 2>job.log &
waiting+=($!)
sleep 5
proxy
for pid in "${waiting[@]}"; do wait "$pid"; done
[ "$(in_box java 'tqdm --version >/dev/null && cat /etc/note')" = kept ]
java-buyer stop box >/dev/null
await sh -c '[ "$(java-buyer instances)" = "$(python-buyer instances)" ]'
disk=$(api "$box" | jq .disk_lease_id)
java-buyer delete box --yes 2>/dev/null
await holds "private/grid.get_lease?lease_id=$disk" '.state == "ended" and .used_s > 0'
await sh -c "! find agent -path '*disks/*' -name '*.img' | grep ."
# A core costs 3.60 an hour, which is 1,000 micros a second, and a GB 0.10 a month, which is 137 micros an hour.
priced() {
  owed=$(api private/grid.get_leases | jq '[.leases[] | if .model == "disk" then .used_s * 137 / 3600 | floor else .used_s * 1000 end] | add')
  holds private/grid.get_costs "(.accrued * 1e6 | round) == $owed" && agree &&
    holds private/grid.get_leases 'all(.leases[]; .state != "running") and ([.leases[].held] | add) * 1e6 + 0.5 >= '"$owed"
}
await priced
say "the disk is deleted; the usage is worth $owed micros, and the ledger holds $held until the dispute window ends"

taken=$(rival rent --model CPU --cores 2 --hours 0.5 --yes 2>/dev/null | jq .lease_id)
if python-buyer start python --image "$image" --cores 1 --disk 1 --yes 2>run.log; then exit 1; fi
grep -q 'no node has 1 CPU free.*--wait' run.log
waiting=()
for language in java python; do
  $language-buyer start $language --image "$image" --cores 1 --disk 1 --wait --yes >>run.log 2>&1 &
  waiting+=($!)
done
await holds private/grid.get_instances 'map(.state) == ["waiting", "waiting"]'
rival release "$taken" --yes >/dev/null 2>&1
for pid in "${waiting[@]}"; do wait "$pid"; done
holds private/grid.get_instances 'map(.state) == ["running", "running"]' >/dev/null
say "first starts in a full market wait, and run once the cores are free"

lease=$(api 'private/grid.get_instance?name=python' | jq .lease_id)
await holds "private/grid.get_lease?lease_id=$lease" '.used_s > 0'
for name in java python; do python-buyer stop $name >/dev/null; done
read -r from to < <(api "private/grid.get_lease?lease_id=$lease" | jq -r '[.start_s, .end_s | todate] | join(" ")')
python-buyer dispute "$lease" --from "$from" --to "$to" --reason 'it was slow' | jq -e .disputed >/dev/null
say "the Python command disputes usage"

await sh -c "! grep -q '$dir/agent/disks' /proc/mounts"
disks=(agent/disks/*)
rm -r "${disks[0]}"
: >"${disks[1]}/disk.img"
await holds private/grid.get_instances 'all(.message // "" | test("cannot find its disk"))'
for name in java python; do
  disk=$(python-buyer delete $name --yes --json 2>/dev/null | jq .disk_lease_id)
  holds "private/grid.get_lease?lease_id=$disk" 'any(.notes[].text; test("not billed from"))' >/dev/null
done
say "a disk that its provider has removed or emptied is reported unasked, and is not billed"
python-buyer logout >/dev/null
[ ! -e config/calx/login.json ]
