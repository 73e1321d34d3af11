# shellcheck shell=sh
# `SINK [PID...]` prints a line for each standard output or error of these processes that does not go to the file SINK.
# The default is process 1 and its descendants. A line has the process id, the owner if the stream is hidden or else `-`,
# and a description. It needs only the shell's built-in commands, unless the system has no /proc.
sink=$1
shift

is_of_init() {
  up=$1
  while [ "$up" -gt 1 ] && read -r line <"/proc/$up/stat"; do
    line=${line##*') '? }
    up=${line%% *}
  done
  [ "$up" = 1 ]
}

if [ $# = 0 ]; then
  for pid in /proc/[0-9]*; do
    if is_of_init "${pid##*/}"; then set -- "$@" "${pid##*/}"; fi
  done
fi

for pid; do
  if [ -d /proc/self ]; then
    name='' owner='' is_running=''
    while read -r key value effective _; do
      case $key in
        Name:) name=$value ;;
        Uid:) owner=$effective ;;
        Gid:) owner=$owner:$effective ;;
        State:) [ "$value" = Z ] || is_running=yes ;;
      esac
    done <"/proc/$pid/status"
    [ "$is_running" ] || continue
    if [ ! -e "/proc/$pid/root/" ]; then
      echo "$pid $owner Ordeal may not see where the output of its process $name goes"
      continue
    fi
  else
    name=$(ps -o comm= -p "$pid") || continue
    name=${name##*/}
  fi
  for fd in 1 2; do
    if [ -d /proc/self ]; then target=/proc/$pid/fd/$fd; else target=$(PATH=$PATH:/usr/sbin lsof -a -p "$pid" -d $fd -Fn | sed -n 's/^n//p'); fi
    [ $fd = 1 ] && stream='standard output' || stream='standard error'
    # shellcheck disable=SC3013 # Each shell has it.
    if [ "$target" -ef "$sink" ]; then
      # Without a terminal, only the standard error and a JVM are known to be unbuffered.
      [ -c "$sink" ] || [ $fd = 2 ] || [ "$name" = java ] || echo "$pid - its process $name has no terminal"
    elif [ -f "$target" ]; then
      echo "$pid - the $stream of its process $name goes to a file"
    elif [ -c "$target" ]; then
      echo "$pid - the $stream of its process $name goes to another device, such as /dev/null"
    elif [ -e "$target" ] || [ ! -d /proc/self ]; then
      echo "$pid - the $stream of its process $name goes to a pipe or socket"
    fi
  done
done
exit 0
