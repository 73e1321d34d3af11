#!/usr/bin/env bash
# Installs the programs that the optional test groups need, unless they are present.
set -euo pipefail
# shellcheck source=.ci/packages.sh
. "$(dirname "$0")/packages.sh"

has() { PATH="$PATH:/usr/sbin" command -v "$1" >/dev/null; }

packages=()
has redis-server || packages+=(redis-server)
has mariadbd || packages+=(mariadb-server-core mariadb-client-core)
{ has chromium && has chromedriver; } || packages+=(chromium chromium-driver)
compgen -G '/usr/lib*/*/faketime/libfaketimeMT.so.1' >/dev/null || packages+=(libfaketime)

if [ "${#packages[@]}" -gt 0 ]; then
  ordeal_install "${packages[@]}"
fi
