# shellcheck shell=bash disable=SC2154
# The part of bench.sh that measures a URL, and orders beside a download. It needs a lease without a running job.

# quantiles NAME: the median and the 99th percentile of the last half of the seconds on standard input, in milliseconds.
quantiles() {
  awk '{ all[NR] = $1 } END { for (i = int(NR / 2) + 1; i <= NR; i++) print all[i] * 1000 }' | sort -g |
    awk -v name="$1" '{ all[NR] = $1 } END { print name, all[int(NR * 0.5 + 0.5)], all[int(NR * 0.99 + 0.5)] }'
}
timed() { { curl -fsS --fail-early -w '%{stderr}%{time_total}\n' "$@" >/dev/null; } 2>&1; }

# BusyBox closes each connection, so every request also pays for a new one from the agent into the job.
serve='echo ok >small && truncate -s 1000G large && exec busybox httpd -f -p'
printf 'name: web\nimage: %s\nports: 8000\ncommand: %s 8000\n' "$registry/train:1" "$serve" >web.yaml
web=$(calx compute run web.yaml --lease "$lease" --detach --json | jq .job_id)
read -r url token < <(api private/grid.get_endpoints | jq -r '.[0] | .url + " " + .token')
bearer=(-H "Authorization: Bearer $token")
mkdir web
start web env -C web sh -c "$serve 127.0.0.1:$((port + 3))"
await curl -f "${bearer[@]}" "$url/small"
timed "${bearer[@]}" "$url/small?[1-2000]" | quantiles url_ms
timed "http://127.0.0.1:$((port + 3))/small?[1-2000]" | quantiles direct_url_ms

calx operate fixing --dir venue --product H100 --price 2.00 >/dev/null
await holds 'public/get_instruments?kind=future' '.[0]'
future=$(api 'public/get_instruments?kind=future' | jq -r '.[0].instrument_name')
order="$CALX_URL/api/v2/private/buy?instrument_name=$future&amount=1&price=2&time_in_force=immediate_or_cancel"
await curl -f -u "$CLIENT_ID:$CLIENT_SECRET" "$order"
orders() { timed -u "$CLIENT_ID:$CLIENT_SECRET" --rate 20/s "$order&label=[1-400]" | quantiles "$1"; }
orders order_ms
curl -s "${bearer[@]}" -m 21 -o /dev/null -w 'download_bytes_per_s %{speed_download}\n' "$url/large" >download.txt &
download=$!
orders order_beside_ms
wait $download || true
cat download.txt
calx compute cancel "$web" >/dev/null
