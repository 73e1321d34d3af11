#!/usr/bin/env bash
# Installs the programs that the optional test groups need, unless they are present. Source it: it extends PATH.

# shellcheck source=.ci/packages.sh
. "$(dirname "${BASH_SOURCE[0]}")/packages.sh"

has() { PATH="$PATH:/usr/sbin" command -v "$1" >/dev/null; }

packages=()
for program in git perl iptables jq; do
  has "$program" || packages+=("$program")
done
has ip || packages+=(iproute2)
has xz || packages+=(xz-utils)
has redis-server || packages+=(redis-server)
compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || packages+=(postgresql)
has mariadbd || packages+=(mariadb-server-core mariadb-client-core)
{ has chromium && has chromedriver; } || packages+=(chromium chromium-driver)
compgen -G '/usr/lib*/*/faketime/libfaketimeMT.so.1' >/dev/null || packages+=(libfaketime)

if [ "${#packages[@]}" -gt 0 ]; then
  ordeal_install "${packages[@]}"
fi

# `from_conda FOLDER PACKAGE [OPTION]...` installs a package from conda-forge into a folder of its own, and prints its path.
from_conda() {
  local prefix="${XDG_CACHE_HOME:-$HOME/.cache}/ordeal-ci/$1"
  if [ ! -d "$prefix/conda-meta" ]; then
    has micromamba || { echo "ci: put $2 on the PATH, or micromamba to install it with" >&2; return 1; }
    micromamba create -q -y -p "$prefix" -c conda-forge "${@:2}" >&2 || return 1
  fi
  echo "$prefix"
}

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
