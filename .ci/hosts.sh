#!/usr/bin/env bash
# Three SSH hosts on this machine, each a real sshd with network and mount namespaces of its own. They share the kernel and
# the disk. Needs Linux and root.
#
#   .ci/hosts.sh up      starts them, and prints the path of the OpenSSH configuration that names them
#   .ci/hosts.sh down    ends them, with all that they hold
#
# Each has the user `tester`, no JVM, and none of this machine's home folders. They differ as users' hosts do:
#   ordeal-h1   sudo allows only iptables and ip6tables; its .bashrc prints an unfinished line; at most 10 logins at once
#   ordeal-h2   sudo allows only nft; the login shell is sh, and prints a greeting; it has a second address; its tools are
#               BusyBox's; its firewall rejects this machine, except for SSH
#   ordeal-h3   is reached only through the jump host ordeal-h1; sudo allows both; it lacks the locale of its logins
# The user `guest` of each may not use sudo. The folder /run/noexec of each allows no programs.
# Port 2203 of ordeal-h1 leads to the SSH server of ordeal-h3 through NAT.
# The network namespace ordeal-outsider is another machine in the hosts' network. Each 10.98.0.N also has fd98::N.
set -euo pipefail
. "$(dirname "$0")/packages.sh"
PATH="$PATH:/usr/sbin"

home=/var/lib/ordeal-hosts
bridge=ordeal-hbr
net=10.98.0
names=(h1 h2 h3)

say() { printf 'hosts: %s\n' "$*" >&2; }

# Writes the files of /etc that a host sees in place of this machine's.
configure() {
  local own="$home/$1" address="$2" shell="$3" allowed="$4"
  mkdir -p "$own"/{tmp,var-tmp,home/tester,home/guest,sudoers.d}
  chmod 1777 "$own/tmp" "$own/var-tmp"
  chown 47001 "$own/home/tester"
  chown 47002 "$own/home/guest"
  { grep -E '^(root|sshd|nobody):' /etc/passwd
    echo "tester:*:47001:47001::/home/tester:$shell"
    echo "guest:*:47002:47001::/home/guest:$shell"; } >"$own/passwd"
  { cat /etc/group; echo "tester:x:47001:"; } >"$own/group"
  { cat /etc/hosts; echo "$address $1"; } >"$own/hosts"
  printf 'Defaults !pam_acct_mgmt, !pam_session, !pam_setcred\ntester ALL=(root) NOPASSWD: %s\n' "$allowed" >"$own/sudoers.d/tester"
  chmod 440 "$own/sudoers.d/tester"
  ssh-keygen -q -t ed25519 -N '' -C '' -f "$own/key"
  echo "$address $(cat "$own/key.pub")" >>"$home/known_hosts"
  cat >"$own/sshd_config" <<END
ListenAddress $address
HostKey $own/key
AuthorizedKeysFile $home/user.pub
PasswordAuthentication no
PidFile none
AcceptEnv LD_PRELOAD FAKETIME
END
  printf 'Host ordeal-%s\n  HostName %s\n' "$1" "$address" >>"$home/config"
}

plug_in() {
  local name="$1" address="$2"
  ip netns add "ordeal-$name"
  ip link add "ordeal-$name" type veth peer name eth0 netns "ordeal-$name"
  ip link set "ordeal-$name" master "$bridge" up
  ip -n "ordeal-$name" link set lo up
  ip -n "ordeal-$name" addr add "$address/24" dev eth0
  ip -n "ordeal-$name" addr add "fd98::${address##*.}/64" dev eth0 nodad
  ip -n "ordeal-$name" link set eth0 up
}

start() {
  local name="$1" own="$home/$1"
  plug_in "$@"
  setsid nsenter --net="/run/netns/ordeal-$name" unshare --mount --uts sh -ec "
    hostname $name
    for file in passwd group hosts sudoers.d; do mount --bind $own/\$file /etc/\$file; done
    mount --bind $own/tmp /tmp; mount --bind $own/var-tmp /var/tmp; mount --bind $own/home /home
    for hidden in /run /root /usr/lib/jvm; do [ ! -d \$hidden ] || mount -t tmpfs -o mode=755 none \$hidden; done
    mkdir /run/sshd /run/noexec
    mount -t tmpfs -o noexec none /run/noexec
    exec $(command -v sshd) -D -e -f $own/sshd_config" >"$own/log" 2>&1 </dev/null &
}

await() {
  local deadline=$((SECONDS + 30))
  until ssh -F "$home/config" -o BatchMode=yes -o ConnectTimeout=5 "ordeal-$1" true >/dev/null 2>"$home/$1/ssh"; do
    if [ "$SECONDS" -ge "$deadline" ]; then
      say "ordeal-$1 did not respond within 30 s:"
      tail -n 5 "$home/$1/ssh" "$home/$1/log" >&2
      return 1
    fi
    sleep 0.2
  done
}

up() {
  local name number=0
  if [ "$(uname)" != Linux ] || [ "$(id -u)" -ne 0 ]; then
    say "the hosts need Linux and root, for their namespaces."
    return 1
  fi
  { has sshd && has ssh && has sudo && has nft && has iptables && has ip && has busybox; } ||
    ordeal_install openssh-server openssh-client sudo nftables iptables iproute2 busybox
  down
  mkdir -m 755 "$home"
  ssh-keygen -q -t ed25519 -N '' -C '' -f "$home/user"
  configure h1 "$net.1" /bin/bash "$(command -v iptables), $(command -v ip6tables)"
  configure h2 "$net.2" /bin/sh "$(command -v nft)"
  configure h3 "$net.3" /bin/bash "$(command -v iptables), $(command -v nft)"
  # shellcheck disable=SC2016 # The host's shell expands it.
  echo 'ForceCommand echo "# Welcome to h2"; eval "$SSH_ORIGINAL_COMMAND"' >>"$home/h2/sshd_config"
  echo 'printf "Welcome to h1"' >"$home/h1/home/tester/.bashrc"
  echo 'MaxStartups 10' >>"$home/h1/sshd_config"
  mkdir "$home/h2/bin"
  busybox --install -s "$home/h2/bin"
  echo "SetEnv PATH=$home/h2/bin:/usr/bin:/bin" >>"$home/h2/sshd_config"
  echo 'SetEnv LC_ALL=xx_XX.UTF-8' >>"$home/h3/sshd_config"
  cat >>"$home/config" <<END
  ProxyJump ordeal-h1
Host ordeal-h*
  User tester
  IdentityFile $home/user
  UserKnownHostsFile $home/known_hosts
END
  ip link add "$bridge" type bridge
  ip addr add "$net.254/24" dev "$bridge"
  ip link set "$bridge" up
  # A container engine makes the kernel drop what crosses other bridges.
  iptables -I FORWARD -i "$bridge" -o "$bridge" -j ACCEPT
  for name in "${names[@]}"; do start "$name" "$net.$((++number))"; done
  plug_in outsider "$net.200"
  ip netns exec ordeal-h1 sh -ec "echo 1 >/proc/sys/net/ipv4/ip_forward
    iptables -t nat -A PREROUTING -p tcp --dport 2203 -j DNAT --to-destination $net.3:22
    iptables -t nat -A POSTROUTING -s $net.254 -j MASQUERADE"
  ip -n ordeal-h2 addr add "$net.102/24" dev eth0
  ip netns exec ordeal-h2 nft "table ip host { chain input { type filter hook input priority 0;
    ip saddr $net.254 tcp dport != 22 reject with tcp reset; }; }"
  ip netns exec ordeal-h3 nft "table ip host { chain input { type filter hook input priority 0; ip saddr $net.254 drop; }; }"
  for name in "${names[@]}"; do await "$name"; done
  echo "$home/config"
}

down() {
  local name
  for name in "${names[@]}" outsider; do
    if [ -e "/run/netns/ordeal-$name" ]; then
      while ip netns pids "ordeal-$name" | grep -q .; do
        ip netns pids "ordeal-$name" | xargs -r kill -9 2>/dev/null || true
        sleep 0.1
      done
      ip netns del "ordeal-$name"
    fi
    ip link del "ordeal-$name" 2>/dev/null || true
  done
  if ip link del "$bridge" 2>/dev/null; then iptables -D FORWARD -i "$bridge" -o "$bridge" -j ACCEPT; fi
  rm -rf "$home"
}

case "${1:-}" in
  up | down) "$1" ;;
  *) say "usage: .ci/hosts.sh up|down"; exit 2 ;;
esac
