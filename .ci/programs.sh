#!/usr/bin/env bash
# Installs the programs that the tests of the level ci need, unless they are present. Source it: it extends PATH.

# shellcheck source=.ci/packages.sh
. "$(dirname "${BASH_SOURCE[0]}")/packages.sh"

packages=()
for program in busybox git iptables jq lsof sudo; do
  has "$program" || packages+=("$program")
done
has ip || packages+=(iproute2)
has netstat || packages+=(net-tools)
has sshd || packages+=(openssh-server)
has nft || packages+=(nftables)
has xz || packages+=(xz-utils)
has redis-server || packages+=(redis-server)
compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || packages+=(postgresql)
has mariadbd || packages+=(mariadb-server-core mariadb-client-core)
{ has chromium && has chromedriver; } || packages+=(chromium chromium-driver)
compgen -G '/usr/lib*/*/faketime/libfaketimeMT.so.1' >/dev/null || packages+=(libfaketime)

if [ "${#packages[@]}" -gt 0 ]; then
  ordeal_install "${packages[@]}"
fi

# Debian's Compose is version 1, which cannot print JSON.
if ! { docker compose version --short || docker-compose version --short; } 2>/dev/null | grep -qv '^1\.'; then
  prefix="$(from_conda compose 'docker-compose>=2' --no-deps)"
  PATH="$prefix/bin:$PATH"
fi

# Debian's Gradle is version 4, which is too old for the example.
if ! gradle --version 2>/dev/null | grep -qE '^Gradle ([89]|[1-9][0-9])\.'; then
  prefix="$(from_conda gradle 'gradle>=9.3' --no-deps)"
  PATH="$(echo "$prefix"/share/gradle-*/bin):$PATH"
fi
