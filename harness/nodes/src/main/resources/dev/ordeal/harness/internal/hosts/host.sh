# shellcheck shell=bash
# The functions that Ordeal runs on a host, in bash 4.2 or later, with the tools of GNU or BusyBox.
#
# A run has a token and a folder. Each of its processes has ORDEAL_PROCESS=TOKEN/ in its environment, and those of a node
# have TOKEN/NODE/. The user's programs also inherit a `mark`.
# No process id is ever stored for a later signal, because the host may have reused it.
# A guardian process removes the run when the control shell ends, or when its heartbeats stop.

# `open_run TOKEN FOLDER NODES LEASE` runs in the control shell, so that no clean-up can overtake it.
open_run() {
  local base
  token=$1 nodes=$3 lease=$4
  # The login may have left a line unfinished.
  echo
  if ((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] < 402)) || [[ ! -r /proc/self/stat ]]; then
    echo "it needs Linux and bash 4.2, but has $(uname -s) and bash $BASH_VERSION"
    exit 1
  fi
  check_tools || exit 1
  # ssh passes on the test's locale. If the host lacks it, programs would fall back to C, and warn of that in the logs.
  if type -P locale >/dev/null && [[ $(locale 2>&1 >/dev/null) ]]; then unset LANG "${!LC_@}"; fi
  base=$(cd -- "$2" 2>/dev/null && pwd -P) || { echo "the folder $2 cannot be entered; create it, or see SshHosts.folder"; exit 1; }
  [[ $base != *:* ]] || { echo "the folder $base has a colon, and so cannot be on the PATH; see SshHosts.folder"; exit 1; }
  sweep "$base"
  root=$base/ordeal-$token
  # Only root can start a node as another user, who then needs access.
  mkdir -m "$((EUID == 0 ? 711 : 700))" -- "$root" || exit 1
  if ! mkdir -- "$root/programs" "$root/nodes" || ! { declare -p token root nodes lease; declare -f; } >"$root/library"; then
    rm -rf -- "$root"
    exit 1
  fi
  # The guardian keeps this shell's output open, so the connection ends only when the host is clean.
  exec 8>&1
  exec 9> >(guardian "$root" >&8 2>&8)
  exec 8>&-
  trap 'echo end >&9' EXIT
  open_firewall >"$root/firewall-errors" 2>&1 </dev/null
}

# A tool can lack an option, or ignore it, so this tries each one that not all versions have.
check_tools() {
  local program
  for program in setsid grep find dd stat base64 md5sum readlink truncate; do
    type -P "$program" >/dev/null || { echo "it lacks the program $program"; return 1; }
  done
  check_tool b grep -zx b < <(printf 'a\0b\0') &&
    check_tool b dd bs=4 skip=1 count=1 iflag=fullblock,skip_bytes,count_bytes status=none <<<abc &&
    check_tool 0 stat -L -c %s /dev/null &&
    check_tool 0 find /dev/null -maxdepth 0 -exec stat -c %s {} +
}

# `check_tool OUTPUT COMMAND...`
check_tool() {
  [[ $("${@:2}" 2>/dev/null | tr -d '\0') == "$1" ]] && return
  echo "its $2 cannot run '${*:2}'; install GNU's version of it"
  return 1
}

guardian() {
  # shellcheck disable=SC2016 # The new shell expands it.
  exec setsid env -u ORDEAL_PROCESS "$BASH" --norc -c 'source "$0" && guard' "$1/library" 8>&-
}

guard() {
  local word
  trap '' HUP INT PIPE
  trap 'clean; exit' TERM
  echo "$$ $HOSTNAME" >"$root/guardian"
  while read -r -t "$lease" word && [[ $word == beat ]]; do :; done
  clean
}

clean() {
  local link left=
  trap '' TERM
  # A process that survives stays behind the firewall.
  finish "$token/" || left+=" the processes ${found[*]};"
  [[ ! $left ]] && remove_firewall 2>/dev/null || left+=" the firewall rules named after $token;"
  for link in /tmp/ordeal-ports-*; do
    if [[ $link -ef $root ]]; then rm -f -- "$link"; fi
  done
  chmod -R u+rwX -- "$root" 2>/dev/null
  rm -rf -- "$root" 2>/dev/null || left+=" the folder $root;"
  if [[ $left ]]; then echo "ordeal-left:${left%;}"; fi
}

# Removes this user's runs whose guardian has gone, as it does when the host restarts.
sweep() {
  local old pid host
  for old in "$1"/ordeal-*; do
    if [[ -O $old && ! -L $old ]] && read -r pid host 2>/dev/null <"$old/guardian" && [[ $host == "$HOSTNAME" ]] &&
      ! grep -qszF -- "$old/library" "/proc/$pid/cmdline"; then
      (guardian "$old") </dev/null >/dev/null 2>&1
    fi
  done
}

# Processes

# Prints a number for each part of a marker, in nine digits.
digits() {
  local part sum
  for part in ${1//\// }; do
    sum=$(md5sum <<<"$part")
    printf %09d $((16#${sum:0:12} % 1000000000))
  done
}

# `mark MARKER` marks this shell and its descendants, even daemons that overwrite their environment. Linux inherits the
# limit of file locks, but no longer enforces it.
mark() { ulimit -S -x "1$(digits "$1")" 2>/dev/null || :; }

# `family PREFIX [SPARED]` sets `found` to the live processes whose marker has the prefix, to those in a session that one
# of them leads, and to the descendants of all these. Servers overwrite their environment, and leave sessions.
family() {
  local file line pid state parent session more=yes
  local -A member=() parents=() sessions=()
  while read -r file; do
    member[${file//[^0-9]/}]=yes
  done < <(grep -lszF -- "ORDEAL_PROCESS=$1" /proc/[0-9]*/environ; grep -lsE "^Max file locks +1$(digits "$1")" /proc/[0-9]*/limits)
  for file in /proc/[0-9]*/stat; do
    line=
    IFS= read -r -d '' line 2>/dev/null <"$file"
    [[ $line ]] || continue
    pid=${line%% *} line=${line##*') '}
    state=${line%% *} line=${line#* }
    parent=${line%% *} line=${line#* * }
    session=${line%% *}
    if [[ $state != Z && $session != "$$" ]]; then parents[$pid]=$parent sessions[$pid]=$session; fi
  done
  while [[ $more ]]; do
    more=
    for pid in "${!parents[@]}"; do
      if [[ ! ${member[$pid]} && ${member[${parents[$pid]}]}${member[${sessions[$pid]}]} ]]; then
        member[$pid]=yes more=yes
      fi
    done
  done
  found=()
  for pid in "${!parents[@]}"; do
    if [[ ${member[$pid]} && $pid != "$2" ]]; then found+=("$pid"); fi
  done
}

# `finish PREFIX [SPARED]` kills a family. It stops all first, so that none forks or sees another die.
finish() {
  local attempt stopped
  for ((attempt = 0; attempt < 100; attempt++)); do
    family "$@"
    ((${#found[@]})) || return 0
    stopped=("${found[@]}")
    kill -STOP "${stopped[@]}" 2>/dev/null
    family "$@"
    kill -KILL "${stopped[@]}" "${found[@]}" 2>/dev/null
    ((attempt == 0)) || sleep 0.1
  done
  return 1
}

# `of_node FUNCTION NODE` applies `family` or `finish` to a node, without the keeper that reports its exit.
of_node() {
  local keeper=
  read -r keeper 2>/dev/null <"$root/nodes/$2/keeper"
  "$1" "$token/$2/" "$keeper"
}

create_node() {
  mkdir -- "$root/nodes/$1"{,/data,/tmp,/saved} && mkfifo -m 600 -- "$root/nodes/$1"/{input,output}
  if ((EUID == 0)); then chmod 777 -- "$root/nodes/$1/tmp"; fi
}

# `relay NODE [terminal]` prints the event `open`, and then the output of a node. If it is asked to and can, it prints
# through a pseudo-terminal, which the node's folder then links to.
relay() {
  local home=$root/nodes/$1
  if [[ $2 ]] && type -P script >/dev/null; then
    # shellcheck disable=SC2016 # The new shell expands it.
    SHELL=/bin/sh OWN=$home OPEN=$(event open) script -qc \
      'stty -opost -echo && name=$(tty) && ln -s "$name" "$OWN/terminal" && echo "$OPEN" && exec cat 0<>"$OWN/output"' /dev/null
  fi
  [[ -L $home/terminal ]] || { event open && exec cat 0<>"$home/output"; }
}

# `end_search NAME` ends the search of the PATH right after an upload. `sh` and `env` pass over one that they cannot start.
end_search() {
  local new=$root/stubs/.$BASHPID
  local why='cannot start: it needs an interpreter or an ELF loader that this host lacks, or its first line ends with CRLF'
  [[ -x $root/stubs/$1 ]] || {
    mkdir -p -- "$root/stubs" && printf '#!/bin/sh\necho "the upload ${0##*/} %s" >&2\nexit 126\n' "$why" >"$new" &&
      chmod 755 -- "$root/stubs" "$new" && mv -f -- "$new" "$root/stubs/$1"
  }
}

# Prints the folders of the uploads that come first on a node's PATH, each followed by a colon.
upload_path() {
  printf %s: "$root/programs"
  (cd -- "$root/programs" && find . -maxdepth 3 -type d \( -name bin -o -name sbin \) ! -path '*:*' -print0 | sort -z) |
    while IFS= read -r -d '' folder; do printf %s: "$root/programs/${folder#./}"; done
}

# `check_programs PROGRAM VARIABLES...` fails if a search of the PATH would pass over an upload, and find a program of the host.
check_programs() {
  local file own variable search=$PATH uploads
  uploads=:$(upload_path)
  for variable in "${@:2}"; do
    if [[ $variable == PATH=* ]]; then search=${variable#PATH=}; fi
  done
  while IFS= read -r -d '' file; do
    own=$(PATH=$search type -P -- "${file##*/}") && [[ ! $own -ef $file ]] || continue
    [[ ${file%/*} == "$root/programs" ]] || is_program "$file" || continue
    if [[ -x $file && $uploads != *":${file%/*}:"* ]]; then
      [[ ${file##*/} == "$1" && -z $(PATH=${uploads:1:-1} type -P -- "$1") ]] || continue
      echo "$own would run instead of the upload ${file#"$root/programs/"}, whose folder is not on the PATH." \
        "Give the command the path of the one that you mean, or link to the upload in SshHosts.install"
    elif [[ -x $file ]]; then
      end_search "${file##*/}" && continue
    else
      echo "$own would run instead of the upload ${file#"$root/programs/"}, $(why_not_executable "$file")"
    fi
    return 1
  done < <(cd -- "$root/programs" && find "$PWD" -maxdepth 1 ! -type d -print0 &&
    find "$PWD" -mindepth 2 ! -type d \( -name "$1" -o -path "$PWD/*bin/*" \) -print0)
}

# `check_running NODE` fails if a process of a node runs a program of the host that has the name of an uploaded one. This
# finds what `check_programs` cannot foresee, because a script may reset the PATH, or extend it.
check_running() {
  local pid exe name own word search arguments command folders folder
  source "$root/nodes/$1/launch" 2>/dev/null || return 0
  # shellcheck disable=SC2154 # The file sets words.
  command=" ${words[*]} ${variables[*]} "
  IFS=: read -ra folders <<<"$(upload_path)"
  of_node family "$1"
  for pid in "${found[@]}"; do
    arguments=() search=
    while IFS= read -r -d '' word; do arguments+=("$word"); done <"/proc/$pid/cmdline"
    while IFS= read -r -d '' word; do [[ $word != PATH=* ]] || search=${word#PATH=}; done <"/proc/$pid/environ"
    IFS= read -r name <"/proc/$pid/comm" && ((${#arguments[@]})) || continue
    # The executable of another user's process is hidden.
    exe=$(readlink "/proc/$pid/exe") || exe=$(host_program "${arguments[0]%% *}") || exe=$(host_program "$name")
    # It may have been started through a link with another name, or be the interpreter of a script.
    for word in "$exe" "$name" "${arguments[0]}"; do
      for own in "${exe%/*}/${word##*/}" "$(host_program "${word##*/}")"; do
        if [[ $own -ef $exe ]]; then check_shadow "$own" || return; fi
      done
    done
    for own in "${arguments[@]:1:2}"; do
      if [[ $own == /* && -f $own && -x $own ]]; then check_shadow "$own" || return; fi
    done
    # A script of the host leaves no trace once it has executed another program.
    for folder in "${folders[@]}"; do
      for word in "$folder"/*; do
        if [[ $search && $command != *"$word"* && $command == *[![:alnum:]_./-]"${word##*/}"[![:alnum:]_./-]* ]] &&
          own=$(PATH=$search type -P -- "${word##*/}"); then check_shadow "$own" || return; fi
      done
    done
  done 2>/dev/null
}

host_program() { PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin type -P -- "$1"; }

is_script() { [[ $(dd "if=$1" bs=2 count=1 status=none | tr -d '\0') == '#!' ]]; }

is_program() { [[ -f $1 ]] && { is_script "$1" || [[ $(dd "if=$1" bs=4 count=1 status=none | tr -d '\0') == $'\177ELF' ]]; }; }

# `check_shadow FILE` fails if a program has the name of an upload, unless it is the same binary, or the command has its path.
# It uses the variables of `check_running`.
check_shadow() {
  local file name=${1##*/} shadowed=
  [[ $1 != "$root"/* ]] || return 0
  while IFS= read -r -d '' file; do
    is_program "$file" || continue
    # Two releases may have the same launcher script.
    if [[ $file -ef $1 ]] || { ! is_script "$file" && [[ $(md5sum <"$file") == "$(md5sum <"$1")" ]]; }; then return 0; fi
    # An uploaded script that the PATH leads to is a wrapper of the host's program.
    if [[ -x $file && $search && $(PATH=$search type -P -- "$name") == "$file" ]] && is_script "$file"; then return 0; fi
    shadowed=$file
  done < <(find "$root/programs" ! -type d -name "${name//[][*?\\]/?}" -print0)
  [[ $shadowed ]] || return 0
  while read -r file; do
    if [[ $file == /* && $file -ef $1 && (${file##*/} == "$name" || $1 == "$exe") ]]; then return 0; fi
  done < <(grep -oE '[[:alnum:]_./+-]+' <<<"$command")
  printf %s "$node runs $1 instead of the upload ${shadowed#"$root/programs/"}"
  if [[ -x $shadowed ]]; then
    echo ", which is not first on its PATH, for example after bash -l or sudo. Give the command the path of the one that you mean"
  else
    echo ", $(why_not_executable "$shadowed")"
  fi
  return 1
}

why_not_executable() {
  if [[ $(stat -L -c %A -- "$1") == ???x* ]]; then
    echo "because ${root%/*} is mounted noexec. Choose another with SshHosts.folder"
  else
    echo "which is not executable. Run chmod +x on it, or rename it"
  fi
}

# `launch NODE START SINK VARIABLES...` starts the command in the array `words`. It prints to SINK, which is `output` or
# `terminal`, and also carries its events.
launch() {
  local node=$1 start=$2 sink=$3 variables=("${@:4}")
  finish "$token/$node/" || { echo "the processes ${found[*]} of its last start do not end"; return 1; }
  # shellcheck disable=SC2154 # The caller sets words.
  (umask 077; declare -p node start sink variables words >"$root/nodes/$node/launch") || return
  (
    trap - INT QUIT
    mark "$token/$node/"
    # shellcheck disable=SC2016 # The new shell expands it.
    exec setsid env "ORDEAL_PROCESS=$token/$node/" "$BASH" --norc -c 'source "$0" && source "$1" && keep' \
      "$root/library" "$root/nodes/$node/launch"
  ) 9>&- </dev/null >/dev/null 2>&1 &
}

# Runs a node. It then stays, because the node's orphans are found by the session that it leads.
keep() {
  local home=$root/nodes/$node
  echo $$ >"$home/keeper"
  (
    event "started $start" >&3
    cd -- "$home/data" 2>&3 || exit 126
    # What the new shell prints as it starts is not the node's.
    # shellcheck disable=SC2016 # The new shell expands it.
    exec env -- "${variables[@]}" "$BASH" --norc -c 'export PATH=$1:$PATH; exec -- "${@:2}" >&3 2>&3 3>&-' ordeal \
      "$(upload_path)$root/stubs" "${words[@]}"
  ) 0<>"$home/input" 3>"$home/$sink"
  event "exited $start $?" >"$home/$sink"
  read -r 0<>"$home/input"
}

event() { printf '\001%s %s\n' "$token" "$1"; }

# `redirections NODE SCRIPT` runs redirections.sh for the processes of a node.
redirections() {
  source "$root/nodes/$1/launch" || return
  of_node family "$1"
  ((${#found[@]} == 0)) || "$BASH" --norc -c "$2" sh "$root/nodes/$1/$sink" "${found[@]}" 2>/dev/null
}

# `signal NODE SIGNAL...` fails if the node has no process.
signal() {
  local name
  of_node family "$1"
  ((${#found[@]})) || return 1
  for name in "${@:2}"; do kill "-$name" "${found[@]}" 2>/dev/null; done
  return 0
}

pause() {
  local attempt pid file line running
  for ((attempt = 0; attempt < 100; attempt++)); do
    signal "$1" STOP || { echo "its process has exited"; return 1; }
    of_node family "$1"
    running=
    for pid in "${found[@]}"; do
      for file in "/proc/$pid"/task/*/stat; do
        line=
        IFS= read -r -d '' line 2>/dev/null <"$file"
        [[ ! $line || ${line##*') '} == [TtZX]* ]] || running=yes
      done
    done
    [[ $running ]] || return 0
    sleep 0.1
  done
  echo "it is blocked in the kernel, or belongs to another user"
  return 1
}

# Ports

# Prints the protocol, port and inode of each socket that listens for TCP, or that uses UDP.
listeners() {
  local protocol address inode
  for protocol in tcp udp; do
    grep -hsE " $([[ $protocol == tcp ]] && echo 0A || echo '0[17]') [0-9A-F]{8}:" "/proc/net/$protocol"{,6} |
      while read -r _ address _ _ _ _ _ _ _ inode _; do echo "$protocol $((16#${address##*:})) $inode"; done
  done
}

# Prints the protocol and port of a node's listeners, the kernel's line for each TCP connection that the node has made,
# `hidden` for a process whose files cannot be read, and `stray` if the host has sent packets that `watch_strays` counts.
sockets() {
  local pid link protocol port inode line address
  local -A own=() listens=()
  if has_strays 2>/dev/null; then echo stray; fi
  of_node family "$1"
  for pid in "${found[@]}"; do
    # A process that is exiting is unreadable too.
    if [[ ! -r /proc/$pid/fd ]] && sleep 0.2 && [[ ! -r /proc/$pid/fd ]] && grep -qsz . "/proc/$pid/cmdline"; then
      echo hidden
    fi
    while read -r link; do
      if [[ $link == *' socket:['*']' ]]; then link=${link##* } own[${link//[^0-9]/}]=yes; fi
    done < <(QUOTING_STYLE=literal ls -ln "/proc/$pid/fd/" 2>/dev/null)
  done
  while read -r protocol port inode; do
    if [[ ${own[$inode]} ]]; then
      echo "$protocol $port"
      listens[$protocol$port]=yes
    fi
  done < <(listeners)
  grep -hsE ' 01 [0-9A-F]{8}:' /proc/net/tcp{,6} | while read -r link address line; do
    # shellcheck disable=SC2086 # The words are numbers.
    set -- $line
    if [[ ${own[$8]} && ! ${listens[tcp$((16#${address##*:}))]} ]]; then echo "$link $address $line"; fi
  done
  return 0
}

# `claim ADDRESS FIRST COUNT` reserves free ports against the other runs on this host, of any user.
claim() {
  local port
  while read -r _ port _; do
    ((port < $2 || port >= $2 + $3)) || return 1
  done < <(listeners)
  ln -sT -- "$root" "/tmp/ordeal-ports-$1-$2"
}

is_listening() { grep -qsE "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F:]+ 0A " /proc/net/tcp{,6}; }

# Succeeds if a TCP socket in any state has one of the ports.
is_bound() {
  local port
  for port; do
    grep -qsE "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$port") " /proc/net/tcp{,6} && return
  done
}

# Prints the IP addresses of this host.
addresses() {
  local kind rest leaf hex
  while read -r kind rest; do
    if [[ $kind == '|--' ]]; then leaf=$rest; elif [[ "$kind $rest" == '/32 host LOCAL' ]]; then echo "$leaf"; fi
  done </proc/net/fib_trie
  while read -r hex _; do
    echo "${hex:0:4}:${hex:4:4}:${hex:8:4}:${hex:12:4}:${hex:16:4}:${hex:20:4}:${hex:24:4}:${hex:28:4}"
  done </proc/net/if_inet6
} 2>/dev/null

# The firewall. Each node has three chains: `sum` counts its peers' packets, `cut` drops them in a partition, and `own`
# drops those of all other machines. The chain `out` counts strays. No rule accepts, so the host's own rules still apply.

privileged() { if ((EUID == 0)); then "$@"; else sudo -n "$@"; fi; }

firewall() {
  local program
  read -r program <"$root/firewall" && privileged "$program" "$@"
}

# Runs ip6tables, unless the host has no IPv6 address but those of its loopback.
firewall6() {
  local program
  grep -qsv ' lo$' /proc/net/if_inet6 || return 0
  read -r program <"$root/firewall" && privileged "${program%iptables}ip6tables" "$@"
}

firewalls() { firewall "$@" && firewall6 "$@"; }

open_firewall() {
  local name
  for name in nft iptables; do
    if ! PATH=$PATH:/usr/sbin:/sbin type -P "$name" >"$root/firewall"; then
      echo "$name is not installed"
    elif "open_$name"; then
      return
    fi
    remove_firewall 2>/dev/null
  done
  : >"$root/firewall"
}

# The chain `check` is never entered. It shows that the kernel has each kind of rule.
open_nft() {
  firewall -f - <<<"table inet ordeal_$token { $(each_chain 'chain %s { }; ' sum cut own)
    chain input { type filter hook input priority -10; $(each_chain 'jump %s; ' sum cut) }
    chain out { type filter hook output priority -10; }
    chain check { tcp dport { 1, 2 } counter reject with tcp reset; udp dport 1 reject; }
  }"
}

open_iptables() {
  local chain run=ORDEAL-$token
  for chain in in out $(each_chain '%s ' sum cut own); do firewalls -w -N "$run-$chain" || return; done
  for chain in $(each_chain '%s ' sum cut); do firewall -w -A "$run-in" -j "$run-$chain" || return; done
  firewall -w -A "$run-cut0" -p tcp -m multiport --dports 1,2 -j REJECT --reject-with tcp-reset &&
    firewall -w -F "$run-cut0" && firewalls -w -I OUTPUT -j "$run-out" && firewalls -w -I INPUT -j "$run-in"
}

# `admit ADDRESS...` passes incoming packets to the chains `own`, except those from this host or these addresses, and
# the responses to what this host has sent.
admit() {
  local address chain version rules='iifname lo return; ct direction reply return; ' input=ORDEAL-$token-in
  case $(<"$root/firewall") in
    */nft)
      for address; do
        [[ $address == *:* ]] && version=6 || version=
        rules+="ip$version saddr $address return; "
      done
      firewall -f - <<<"table inet ordeal_$token { chain input { $rules $(each_chain 'jump %s; ' own) }; }"
      ;;
    */iptables)
      firewalls -w -A "$input" -i lo -j RETURN && firewalls -w -A "$input" -m conntrack --ctdir REPLY -j RETURN || return
      for address; do
        [[ $address == *:* ]] && version=6 || version=
        "firewall$version" -w -A "$input" -s "$address" -j RETURN || return
      done
      for chain in $(each_chain '%s ' own); do firewalls -w -A "$input" -j "ORDEAL-$token-$chain" || return; done
      ;;
  esac
}

# `watch_strays FIRST LAST ADDRESS PEER...` counts the packets to a range of ports that no partition would drop: those
# that do not go from this host's address to that of a peer.
watch_strays() {
  local peer protocol rules='oifname lo return; ' chain=ORDEAL-$token-out
  case $(<"$root/firewall") in
    */nft)
      for peer in "${@:4}"; do rules+="ip saddr $3 ip daddr $peer return; "; done
      for protocol in tcp udp; do rules+="$protocol dport $1-$2 counter; "; done
      firewall -f - <<<"table inet ordeal_$token { chain out { $rules }; }"
      ;;
    */iptables)
      for peer in "${@:4}"; do firewall -w -A "$chain" -s "$3" -d "$peer" -j RETURN || return; done
      for protocol in tcp udp; do firewalls -w -A "$chain" ! -o lo -p "$protocol" --dport "$1:$2" || return; done
      ;;
  esac
}

has_strays() {
  case $(<"$root/firewall") in
    */nft) firewall list chain inet "ordeal_$token" out ;;
    */iptables) firewalls -w -nvxL "ORDEAL-$token-out" ;;
  esac | grep -qE 'counter packets [1-9]|^ *[1-9].* dpts?:'
}

# `each_chain FORMAT KIND...` prints the name of each node's chain of these kinds.
each_chain() {
  local kind index
  for kind in "${@:2}"; do
    # shellcheck disable=SC2059 # It is a format.
    for ((index = 0; index < nodes; index++)); do printf "$1" "$kind$index"; done
  done
}

remove_firewall() {
  local chain tables status=0
  case $(cat -- "$root/firewall") in
    */nft) ! firewall list table inet "ordeal_$token" >/dev/null || firewall delete table inet "ordeal_$token" ;;
    */iptables)
      for tables in firewall firewall6; do
        "$tables" -w -n -L "ORDEAL-$token-in" >/dev/null || continue
        "$tables" -w -D INPUT -j "ORDEAL-$token-in"
        "$tables" -w -D OUTPUT -j "ORDEAL-$token-out"
        for chain in in out $(each_chain '%s ' sum cut own); do
          "$tables" -w -F "ORDEAL-$token-$chain" && "$tables" -w -X "ORDEAL-$token-$chain" || status=1
        done
      done
      return $status
      ;;
  esac
}

# Files

# Reads records of a mode (`d` for a folder), a size and a path, each ended by NUL, and then the content.
receive() {
  local mode size path
  while IFS= read -r -d '' mode && IFS= read -r -d '' size && IFS= read -r -d '' path; do
    if [[ $mode == d ]]; then
      mkdir -p -- "$path" || return
    else
      dd "of=$path" bs=64K "count=$size" iflag=fullblock,count_bytes status=none || return
      if [[ $mode == x ]]; then chmod +x -- "$path" || return; fi
    fi
  done
}

# Writes the data of a node in the format of `receive`, and then the mode `end`.
send() {
  local path size
  cd -- "$root/nodes/$1/data" || return
  while IFS= read -r -d '' path; do
    if [[ -d $path ]]; then
      printf '%s\0' d 0 "$path"
    else
      size=$(stat -c %s -- "$path") || return
      printf '%s\0' f "$size" "$path"
      dd "if=$path" bs=64K "count=$size" iflag=fullblock,count_bytes status=none || return
    fi
  done < <(find . -mindepth 1 \( -type d -o -type f \) -print0)
  printf 'end\0'
}

# `data_file NODE NAME` sets `file` to a regular file in a node's data folder, whose path has no symbolic link.
data_file() {
  file=$root/nodes/$1/data/$2
  [[ -f $file && $(readlink -f -- "$file"; echo .) == "$file"$'\n.' ]] && return
  echo "it is not a regular file in the data folder"
  return 1
}

# Prints the size and path of each regular file below this folder, each ended by NUL.
sizes() {
  local line entry=
  # A line that does not begin an entry continues a name. No path has two slashes in a row.
  while IFS= read -r line; do
    if [[ $line == //* ]]; then
      [[ ! $entry ]] || printf '%s\0' "$entry"
      entry=${line#//}
      entry=${entry/ .\// }
    else
      entry+=$'\n'$line
    fi
  done < <(find . -type f -exec stat -c '//%s %n' {} + 2>/dev/null)
  [[ ! $entry ]] || printf '%s\0' "$entry"
}

# Runs a command that changes `file`. Some servers make their finished files read-only.
changing() {
  local mode status
  mode=$(stat -c %a -- "$file") && chmod u+w -- "$file" || return
  "$@"
  status=$?
  chmod "$mode" -- "$file" && return $status
}
