#!/usr/bin/env bash
# Two container engines on this machine, each in a network namespace of its own, joined as a swarm: all that it takes to
# try a trial over several machines. Needs Linux, root, dockerd, docker and openssl.
#
#   .ci/swarm.sh up      starts them, behind TLS; the context ordeal-swarm of the command docker leads there
#   .ci/swarm.sh down    ends them, with all that they hold
set -euo pipefail
. "$(dirname "$0")/packages.sh"

home=/var/lib/ordeal-swarm
context=ordeal-swarm
bridge=ordeal-br
net=10.99.0

say() { printf 'swarm: %s\n' "$*" >&2; }

engine() { docker -H "unix://$home/$1/sock" "${@:2}"; }

# One pair of keys serves the engines and who speaks to them: all of it is on this machine.
keys() {
  local names="subjectAltName=IP:$net.1,IP:$net.2"
  mkdir -p "$home/keys"
  (
    cd "$home/keys"
    openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=ordeal-swarm -keyout ca-key.pem -out ca.pem
    openssl req -newkey rsa:2048 -nodes -subj /CN=ordeal-engine -keyout key.pem -out request.pem
    printf '%s\nextendedKeyUsage=serverAuth,clientAuth\n' "$names" >names
    openssl x509 -req -in request.pem -CA ca.pem -CAkey ca-key.pem -CAcreateserial -days 365 -extfile names \
      -out cert.pem
  ) 2>"$home/keys/log" || { tail -n 3 "$home/keys/log" >&2; return 1; }
}

# A namespace of its own for the network, and one for mounts with a /run of its own. Mounts of this machine still get
# there, so that nodes can have disks of ours.
start() {
  local name="$1" address="$2"
  mkdir -p "$home/$name"
  ip netns add "ordeal-$name"
  ip link add "ordeal-$name" type veth peer name eth0 netns "ordeal-$name"
  ip link set "ordeal-$name" master "$bridge" up
  ip -n "ordeal-$name" link set lo up
  ip -n "ordeal-$name" addr add "$address/24" dev eth0
  ip -n "ordeal-$name" link set eth0 up
  ip -n "ordeal-$name" route add default via "$net.254"
  setsid nsenter --net="/run/netns/ordeal-$name" unshare --mount --uts --propagation slave sh -c "
    hostname $name && mount -t tmpfs run /run && mkdir -p /run/docker &&
    exec dockerd --data-root '$home/$name/data' --exec-root /run/docker --pidfile /run/docker.pid \
      --tlsverify --tlscacert '$home/keys/ca.pem' --tlscert '$home/keys/cert.pem' --tlskey '$home/keys/key.pem' \
      -H 'unix://$home/$name/sock' -H 'tcp://$address:2376'" >"$home/$name/log" 2>&1 </dev/null &
}

await() {
  local deadline=$((SECONDS + 60))
  until timeout 10 docker -H "unix://$home/$1/sock" info >/dev/null 2>&1; do
    if [ "$SECONDS" -ge "$deadline" ]; then
      say "the engine $1 did not answer within 60 s; its last lines ($home/$1/log):"
      tail -n 10 "$home/$1/log" >&2
      return 1
    fi
    sleep 0.3
  done
}

# Where another engine is, its rules drop what crosses bridges; and these engines may pull images.
rules() {
  iptables "$1" FORWARD -i "$bridge" -j ACCEPT
  iptables "$1" FORWARD -o "$bridge" -j ACCEPT
  iptables -t nat "$1" POSTROUTING -s "$net.0/24" ! -o "$bridge" -j MASQUERADE
}

# What is missing, if anything is.
require() {
  local command
  if [ "$(uname)" != Linux ] || [ "$(id -u)" -ne 0 ]; then
    say "two engines on one machine take Linux and root, for their network namespaces."
    return 1
  fi
  command -v openssl >/dev/null || ordeal_install openssl
  for command in dockerd docker ip iptables nsenter unshare; do
    command -v "$command" >/dev/null || { say "there is no $command here: install it."; return 1; }
  done
}

up() {
  require
  down
  ip link add "$bridge" type bridge
  ip addr add "$net.254/24" dev "$bridge"
  ip link set "$bridge" up
  sysctl -q net.ipv4.ip_forward=1
  # Usual where systemd runs: what is mounted later gets to the engines, too.
  mount --make-rshared /
  rules -I
  keys
  start e1 "$net.1"
  start e2 "$net.2"
  await e1
  await e2
  engine e1 swarm init --advertise-addr "$net.1" >/dev/null
  engine e2 swarm join --token "$(engine e1 swarm join-token -q worker)" "$net.1:2377" >/dev/null
  docker context create "$context" --description "two engines of .ci/swarm.sh" \
    --docker "host=tcp://$net.1:2376,ca=$home/keys/ca.pem,cert=$home/keys/cert.pem,key=$home/keys/key.pem" >/dev/null
  say "docker --context $context node ls lists both engines; Swarm.of(\"$context\") takes them"
}

down() {
  local name pid
  for name in e1 e2; do
    if [ -e "/run/netns/ordeal-$name" ]; then
      # Whatever lives there: the engine, and its containers, which have namespaces of their own.
      engine "$name" ps -aq 2>/dev/null | xargs -r docker -H "unix://$home/$name/sock" rm -f >/dev/null 2>&1 || true
      for pid in $(ip netns pids "ordeal-$name"); do
        # The containers of an engine that was killed live on below their shims.
        if [ "$(cat "/proc/$pid/comm" 2>/dev/null)" = containerd-shim ]; then pkill -9 -P "$pid" || true; fi
        kill "$pid" 2>/dev/null || true
      done
      while [ -n "$(ip netns pids "ordeal-$name")" ]; do sleep 0.1; done
      ip netns del "ordeal-$name"
    fi
    ip link del "ordeal-$name" 2>/dev/null || true
  done
  if ip link del "$bridge" 2>/dev/null; then rules -D; fi
  docker context rm -f "$context" >/dev/null 2>&1 || true
  rm -rf "$home"
}

case "${1:-}" in
  up | down) "$1" ;;
  *) say "usage: .ci/swarm.sh up|down"; exit 2 ;;
esac
