#!/usr/bin/env bash
# Functions that install packages of the distribution and of conda-forge. Source this file.

ordeal_as_root() {
  if [ "$(id -u)" -eq 0 ]; then "$@"
  elif command -v sudo >/dev/null 2>&1; then sudo -n "$@"
  else printf 'neither root nor sudo here: %s\n' "$*" >&2; return 1
  fi
}

# `ordeal_install PACKAGE...` installs Debian packages, and prints the cause if that fails.
ordeal_install() {
  local log
  if ! command -v apt-get >/dev/null 2>&1; then
    printf 'ci: apt-get is missing; install the equivalents of these packages yourself: %s\n' "$*" >&2
    return 1
  fi
  log="$(mktemp)"
  # Fetches the lists only where they are missing or too old: that takes longer than the packages.
  if ! { ordeal_apt_install "$@" ||
         { ordeal_as_root apt-get -o DPkg::Lock::Timeout=120 update && ordeal_apt_install "$@"; }; } >"$log" 2>&1; then
    printf 'ci: apt-get could not install %s; its last lines:\n' "$*" >&2
    tail -n 5 "$log" >&2
    rm -f "$log"
    return 1
  fi
  rm -f "$log"
}

ordeal_apt_install() {
  ordeal_as_root env DEBIAN_FRONTEND=noninteractive \
    apt-get -o DPkg::Lock::Timeout=120 install -y --no-install-recommends "$@"
}

has() { PATH="$PATH:/usr/sbin" command -v "$1" >/dev/null; }

# `from_conda FOLDER PACKAGE [OPTION]...` installs a package from conda-forge into a folder of its own, and prints its path.
from_conda() {
  local prefix="${XDG_CACHE_HOME:-$HOME/.cache}/ordeal-ci/$1"
  if [ ! -d "$prefix/conda-meta" ]; then
    has micromamba || { echo "ci: put $2 on the PATH, or micromamba to install it with" >&2; return 1; }
    micromamba create -q -y -p "$prefix" -c conda-forge "${@:2}" >&2 ||
      { echo "ci: micromamba could not install ${*:2} from conda-forge" >&2; return 1; }
  fi
  echo "$prefix"
}
