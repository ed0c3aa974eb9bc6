#!/bin/bash
# On the venue that `calx init` makes: three people generate an operator's key, halt a market with it, approve a withdrawal, and
# replace one of their number.
#
# Needs calx-frost and jq on the PATH.
set -euo pipefail
root=$(realpath "$(dirname "$0")/../..")
dir=$(mktemp -d /tmp/calx-shares.XXXXXX)
port=$((27000 + RANDOM % 9 * 100))
export CALX_BUILD=never
holders=()
cd "$dir"

finish() {
  local status=$?
  jobs -p | xargs -r kill 2>/dev/null || true
  wait
  if [ $status = 0 ]; then rm -rf --one-file-system "$dir"; else tail ./*.log; fi
  echo "exit $status in $dir"
}
trap finish EXIT
trap 'exit 1' INT TERM HUP

calx() { "$root/calx" "$@"; }
board() { calx venue "$@" --config venue/keys/board.conf; }
await() {
  local end=$((SECONDS + 400))
  until "$@" >await.log 2>&1; do
    [ $SECONDS -lt $end ] || { echo "timed out waiting for: $*" >&2 && exit 1; }
    sleep 1
  done
}
# fails TEXT COMMAND...
fails() { if "${@:2}" >failed.log 2>&1; then echo "succeeded: ${*:2}" && exit 1; else grep "$1" failed.log; fi; }
# start NAMES VERB ARGUMENT...: each holder runs the command, and answers from the file $answers.
start() {
  for name in $1; do
    "$root/calx" venue operator share "$2" "$name" "${@:3}" >"$name.log" 2>&1 <"${answers:-yes.txt}" &
    holders+=($!)
  done
}
join_holders() {
  for pid in "${holders[@]}"; do wait "$pid"; done
  holders=()
}

printf 'y\n%.0s' {1..20} >yes.txt
calx init venue --http "$port" --port $((port + 10)) >init.log
"$root/calx" up venue >venue.log 2>&1 </dev/null &

echo "== three people generate a key, which becomes the second operator"
mkdir mailbox
for name in ada bob cy dan; do calx venue operator share init $name --name $name --mailbox mailbox; done
start "ada bob cy" create --threshold 2 {ada,bob,cy}/card.json
join_holders
cmp ada/operator.pem cy/operator.pem
await grep listening venue.log
account=$(calx venue account open --name buyer --json --dir venue | jq .account)
calx venue account deposit --account "$account" --amount 1000 --reference TX-1 --dir venue
cp ada/operator.pem venue/keys/board.pem
sender=$(calx venue operator add --name board --json --dir venue | jq .sender)
CALX_SHARE_WAIT_SECONDS=1 fails "too few holders" board market halt

echo "== two of them halt the market; one thinks for longer than a command's deadline of 30 s"
mkfifo slow
{ await grep 'Sign it' bob.log && sleep 35 && cat yes.txt; } >slow &
start ada sign
answers=slow start bob sign
board market halt
join_holders
cat bob.log
grep -q 'phase: HALTED' ada.log
calx venue proposal list --dir venue | grep -i halted

echo "== the key counts as one operator, so its withdrawal waits for a second"
withdrawal='{"accountId": '$account', "currency": "USD", "amountMicros": 250000000}'
start "bob cy" sign
proposal=$(board submit Withdraw "$withdrawal" --json | jq -e .proposal)
join_holders
cat cy.log
grep -q 'amount micros: 250000000 (250)' cy.log
calx venue proposal approve "$proposal" --dir venue
calx venue account list --dir venue | grep -w 750

echo "== dan replaces cy, whose share is then useless, and approves the other operator's withdrawal"
start "ada bob dan" replace --holder cy --to dan/card.json
join_holders
cmp dan/operator.pem venue/keys/board.pem
fails "has been replaced" calx venue operator share sign cy
proposal=$(calx venue submit Withdraw "$withdrawal" --json --dir venue | jq -e .proposal)
start "ada dan" sign
board proposal approve "$proposal"
join_holders
calx venue account list --dir venue | grep -w 500

echo "== the audit log proves who took part"
calx supervision audit list-signers --sender "$sender" --dir venue | tee signers.csv
diff <(cut -d , -f 3- signers.csv | tr -d '\r' | uniq) - <<'END'
command,signers,generation
SetMarketPhase,"ada, bob",1
Withdraw,"bob, cy",1
Withdraw,"ada, dan",2
END
founder=$(calx venue operator list --dir venue | awk '$2 == "operator" && !seen++ { print $1 }')
fails "without a valid proof" calx supervision audit list-signers --sender "$founder" --dir venue
calx supervision audit check --dir venue
