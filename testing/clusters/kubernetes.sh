#!/bin/bash
# A Kubernetes control plane on loopback for tests: etcd, the API server, the scheduler, and the namespace, quota and volume
# controllers. It has no nodes; tests simulate them.
#
#   kubernetes.sh DIR
#
# Prints "ready FOLDER" with the folder of kubectl, and runs until its standard input closes. Clients use DIR/kubeconfig.
set -euo pipefail
programs=$(realpath -m "$(dirname "$0")/target/kubernetes")
PATH=$PATH:$programs/bin
if ! command -v kube-apiserver >/dev/null; then
  micromamba create --quiet --yes --prefix "$programs" --channel conda-forge kubernetes-server kubernetes-client etcd </dev/null >&2
fi
cd "$1"
daemons=()
trap 'kill -9 "${daemons[@]}"; wait' EXIT
trap exit INT TERM HUP

start() {
  "$@" </dev/null >"$1.out" 2>&1 &
  daemons+=($!)
}

listens() { (: <>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }
port=$((28000 + RANDOM % 1000 * 3))
while listens $port || listens $((port + 1)) || listens $((port + 2)); do port=$((port + 3)); done

token=$(openssl rand -hex 16)
echo "$token,admin,1,system:masters" >tokens.csv
openssl genrsa -out accounts.key 2048 2>/dev/null
cat >kubeconfig <<END
{"apiVersion": "v1", "kind": "Config", "current-context": "test",
 "clusters": [{"name": "test", "cluster": {"server": "https://127.0.0.1:$port", "certificate-authority": "$PWD/apiserver.crt"}}],
 "users": [{"name": "admin", "user": {"token": "$token"}}],
 "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}]}
END

clients=http://127.0.0.1:$((port + 1)) peers=http://127.0.0.1:$((port + 2))
start etcd --data-dir=etcd --listen-client-urls=$clients --advertise-client-urls=$clients --listen-peer-urls=$peers \
  --initial-advertise-peer-urls=$peers --initial-cluster=default=$peers
start kube-apiserver --etcd-servers=$clients --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=$port --cert-dir=. \
  --endpoint-reconciler-type=none --token-auth-file=tokens.csv --authorization-mode=RBAC --service-cluster-ip-range=10.0.0.0/24 \
  --service-account-issuer=calx --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key \
  --disable-admission-plugins=TaintNodesByCondition --kubelet-preferred-address-types=InternalIP
until listens $port && kubectl --kubeconfig=kubeconfig --cache-dir=cache get --raw=/readyz >/dev/null 2>&1; do
  if [ $SECONDS -gt 600 ] || ! kill -0 "${daemons[@]}"; then
    tail -n 5 ./*.out >&2
    exit 1
  fi
  sleep 0.5
done
start kube-controller-manager --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false \
  --controllers=namespace,resourcequota,persistentvolume-binder,pvc-protection,pv-protection
start kube-scheduler --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false
echo "ready $(dirname "$(command -v kubectl)")"
read -r _ || true
