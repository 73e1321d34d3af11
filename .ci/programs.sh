#!/usr/bin/env bash
# Installs the programs that the optional test groups need, unless they are present. Source it: it extends PATH.

# shellcheck source=.ci/packages.sh
. "$(dirname "${BASH_SOURCE[0]}")/packages.sh"

has() { PATH="$PATH:/usr/sbin" command -v "$1" >/dev/null; }

packages=()
for program in git perl iptables; do
  has "$program" || packages+=("$program")
done
has ip || packages+=(iproute2)
has redis-server || packages+=(redis-server)
has mariadbd || packages+=(mariadb-server-core mariadb-client-core)
{ has chromium && has chromedriver; } || packages+=(chromium chromium-driver)
compgen -G '/usr/lib*/*/faketime/libfaketimeMT.so.1' >/dev/null || packages+=(libfaketime)

if [ "${#packages[@]}" -gt 0 ]; then
  ordeal_install "${packages[@]}"
fi

# Debian's Gradle is version 4, which is too old for the example.
if ! gradle --version 2>/dev/null | grep -qE '^Gradle ([89]|[1-9][0-9])\.'; then
  prefix="${XDG_CACHE_HOME:-$HOME/.cache}/ordeal-ci/gradle"
  if [ ! -d "$prefix/share" ]; then
    has micromamba || { echo "ci: put Gradle 8 or later on the PATH, or micromamba to install it with" >&2; return 1; }
    micromamba create -q -y -p "$prefix" -c conda-forge --no-deps 'gradle>=9.3'
  fi
  PATH="$(echo "$prefix"/share/gradle-*/bin):$PATH"
fi
