#!/bin/bash
# The measurements of `calx bench grid-start`, with the real commands on one machine. It prints lines of a name and its numbers.
#
#   bench.sh RENTALS UPLOAD_MIB
rentals=$1 upload_mib=$2
ssh_mib=$((upload_mib / 4))
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

since() { awk "BEGIN { printf \"%.3f\", $EPOCHREALTIME - $1 }"; }
noise() { head -c "$1M" /dev/zero | openssl enc -aes-128-ctr -pbkdf2 -nosalt -k "$2"; }
is_free() { holds public/grid.get_prices '.[0].available > 0' && [ -z "$(ls agent/leases)" ]; }
# The peak memory of the venue's processes since they started.
venue_kib() { for pid in "$venue" $(pgrep -P "$venue"); do cat "/proc/$pid/status"; done | awk '/^VmHWM/ { sum += $2 } END { print sum }'; }
publish_image
start_venue
venue=${daemons[0]}
start_provider --cores 1 --

printf 'resources: {cores: 1}\nimage: %s\ncommand: echo started\n' "$registry/train:1" >start.yaml
calx compute run start.yaml --yes >/dev/null 2>run.log
printf start_s
for _ in $(seq "$rentals"); do
  await is_free
  begun=$EPOCHREALTIME
  calx compute run start.yaml --yes 2>run.log | { grep -q started && printf ' %s' "$(since "$begun")" && cat >/dev/null; }
done
echo

# From the command that starts a stopped instance until a login has run. The configuration is written once, as a user does.
await is_free
calx compute start box --image "$registry/train:1" --cores 1 --disk 1 --yes >run.log 2>&1
calx compute ssh-config box -i key >box.conf
printf instance_s
for _ in $(seq "$rentals"); do
  calx compute stop box >run.log
  await is_free
  begun=$EPOCHREALTIME
  calx compute start box --yes --detach >run.log 2>&1
  ssh -n -F box.conf calx-box true
  printf ' %s' "$(since "$begun")"
done
echo
calx compute delete box --yes >run.log 2>&1

# The job waits behind one that never ends, so that the agent fetches nothing meanwhile.
await is_free
lease=$(calx compute rent --model CPU --cores 1 --hours 1 --yes --json 2>run.log | jq .lease_id)
# shellcheck source=testing/compute/bench-relay.sh
. "$root/testing/compute/bench-relay.sh"
printf 'command: echo up; sleep 3600\noutputs: [none]\n' >block.yaml
printf 'folder: src\ncommand: "true"\n' >upload.yaml
calx compute run block.yaml --lease "$lease" --detach >/dev/null
mkdir src pieces
for size in "small $((upload_mib / 8))" "upload $upload_mib"; do
  noise "${size#* }" "$size" >src/data && sync
  command time -f "${size% *}_s %e\n${size% *}_peak_kib %M" -o time.txt "$root/calx" compute run upload.yaml --lease "$lease" --detach >run.log 2>&1
  cat time.txt
  echo "${size% *}_venue_kib $(venue_kib)"
done
# curl gets its pieces cut and named beforehand.
rm src/data && noise "$upload_mib" curl | split -b 8M - pieces/
openssl dgst -sha256 -r pieces/* | awk -v url="$CALX_URL" '{ print "upload-file " substr($2, 2) "\nurl " url "/data/grid/pieces/" $1 }' >curl.conf
ticket=$(api private/grid.get_upload_ticket | jq -r .ticket)
sync && begun=$EPOCHREALTIME
curl -fsS --fail-early -H "Calx-Ticket: $ticket" -H Expect: -K curl.conf
echo "curl_s $(since "$begun")"

# throughput NAME SSH...: the seconds of a login alone, and of one that receives the data.
throughput() {
  begun=$EPOCHREALTIME && "${@:2}" true && echo "$1_login_s $(since "$begun")"
  begun=$EPOCHREALTIME && [ "$("${@:2}" "head -c ${ssh_mib}M /dev/zero" | wc -c)" = $((ssh_mib << 20)) ]
  echo "$1_s $(since "$begun")"
}
calx compute ssh-config "$lease" -i key >ssh.conf
throughput ssh ssh -n -F ssh.conf "calx-$lease"
mkdir -p /run/sshd
start sshd /usr/sbin/sshd -De -f /dev/null -h "$dir/key" -o "ListenAddress 127.0.0.1:$((port + 2))" -o "AuthorizedKeysFile $dir/key.pub" \
  -o 'StrictModes no' -o 'PasswordAuthentication no' -o 'KbdInteractiveAuthentication no' -o 'PidFile none'
direct=(ssh -n -F /dev/null -i key -p $((port + 2)) -o 'StrictHostKeyChecking no' -o 'UserKnownHostsFile /dev/null' -o 'LogLevel ERROR' 127.0.0.1)
await "${direct[@]}" true
throughput direct "${direct[@]}"
