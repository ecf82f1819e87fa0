#!/usr/bin/env bash
# Usage: zkShadow.sh {start|start-foreground} [SOURCE [--port PORT] [--admin-port PORT] [--set KEY=VALUE]...] [--dir DIR]
#        zkShadow.sh {report [--json]|status|stop} [--dir DIR]
#
# Runs a shadow: a read-only copy of a running ZooKeeper ensemble that never votes and needs no change to its members.
#
#   SOURCE         a member's zoo.cfg, its HOST:CLIENT_PORT, or its HOST:QUORUM_PORT:ELECTION_PORT; omit it to restart a shadow
#   --dir          the directory for the shadow's configuration, data and logs (default: ./shadow)
#   --port         its client port on loopback (default: 12181)
#   --admin-port   the port of its console on loopback (default: 18080)
#   --set          a further line for its zoo.cfg
#
# ZK_SERVER_HEAP is the heap in MB, and SHADOW_JVMFLAGS has further JVM options.
# Exit codes: 0 success, 1 failure or a verdict other than READY, 2 invalid invocation.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

usage() {
  sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
}

bin="$(CDPATH='' cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}" 2> /dev/null || echo "${BASH_SOURCE[0]}")")" && pwd -P)"
verb="" directory=shadow member_file="" member_directory="" arguments=()
while [ $# -gt 0 ]; do
  case "$1" in
    -h | --help) usage && exit ;;
    --dir) directory="${2:-}" && shift ;;
    --dir=*) directory="${1#*=}" ;;
    --cert | --key | --cacert) arguments+=("$1" "${2:-}") && shift ;;
    *)
      if [ -z "$verb" ]; then verb="$1"; else arguments+=("$1"); fi
      [ ! -f "$1" ] || member_file="$1" member_directory="$(dirname "$1")"
      ;;
  esac
  shift
done
case "$directory" in
  "") verb="" ;;
  /*) ;;
  *) directory="$PWD/$directory" ;;
esac

# On a member's machine, these variables may refer to that member.
unset ZOOCFGDIR ZOOPIDFILE ZOO_LOG_FILE ZOO_DATADIR_AUTOCREATE_DISABLE JMXPORT
# The operator's client settings are only for querying an address, and would otherwise count as the member's.
if [ -n "$member_file" ] || [ "$verb" = report ]; then
  unset CLIENT_JVMFLAGS ZK_CERT ZK_KEY ZK_CACERT
fi
member_server_flags="${SERVER_JVMFLAGS:-}" member_flags="${JVMFLAGS:-}"
# The JVM would write a heap dump or a crash report into the working directory.
export SERVER_JVMFLAGS="-XX:-HeapDumpOnOutOfMemoryError -XX:+ErrorFileToStderr ${SHADOW_JVMFLAGS:-}" JVMFLAGS=""
umask 077
export ZOOCFG=zoo.cfg ZOO_LOG_DIR="$directory/logs"

# Prints the system properties that a server with the member's configuration directory would get, one per line.
# The heap size becomes limits.heapBytes, which is 0 if Java chooses it. Prints nothing if some may be missing.
member_properties() (
  SERVER_JVMFLAGS="$member_server_flags" JVMFLAGS="$member_flags" unread_environment="" lost_settings="" server_property=""
  ZOOBINDIR="$bin" ZOOCFGDIR="${member_directory:-/dev/null}" user_flags=() all_user_flags=() heap_megabytes=0
  export ZOOBINDIR ZOOCFGDIR
  # shellcheck source=/dev/null
  needs_no_java=yes . "$bin/zkEnv.sh" >&2
  add_debian_properties
  name_unread_environment "$member_file"
  [ -z "$unread_environment$lost_settings" ] || exit
  read_flags "$SERVER_JVMFLAGS $JVMFLAGS"
  inspect_user_flags
  echo "-Dzookeeper.limits.heapBytes=$((heap_megabytes << 20))"
  # all_user_flags is split at every blank, so the options that contain one follow it.
  {
    printf '%s\n' "${all_user_flags[@]}" | tr -d "\"'"
    printf '%s\n' "${user_flags[@]}" | grep '[[:space:]]'
  } | grep -E "^$server_property" | sed "/[[:space:]]/s/.*/'&'/"
)

is_running() {
  local pid
  pid="$(cat "$directory/data/zookeeper_server.pid" 2> /dev/null)" && kill -0 "$pid" 2> /dev/null || return 1
  # After a crash or a reboot, another process may have that number.
  [ ! -r "/proc/$pid/cmdline" ] || [ "$(tr '\0' '\n' < "/proc/$pid/cmdline" | tail -n 1)" -ef "$directory/zoo.cfg" ]
}

configure() {
  local properties
  if is_running; then
    echo "The shadow in $directory is running. Stop it before you change its configuration." >&2
    exit 1
  fi
  properties="$(member_properties)"
  if [ -z "$properties" ]; then
    echo "The shadow was not started, because the member's settings could not be read completely." >&2
    exit 1
  fi
  ZOOCFGDIR="$directory" JVMFLAGS="$properties" "$bin/zkTool.sh" shadow init --distribution "${bin%/*}" --dir "$directory" "${arguments[@]}" || exit
  # Later commands need the same heap, Kerberos configuration and revocation checks.
  # shellcheck disable=SC2016
  printf 'ZK_SERVER_HEAP="${ZK_SERVER_HEAP:-%s}"\nJVMFLAGS=%q" ${JVMFLAGS:-}"\n' \
    "${ZK_SERVER_HEAP:-}" "$(grep -E "^'?-D(java\.security\.(krb5|properties)|com\.sun\.net\.ssl)" <<< "$properties")" > "$directory/zookeeper-env.sh"
  echo "$directory" > "$directory/location"
}

# Guards a member against a mistaken --dir.
require_shadow() {
  if ! grep -qsx 'shadow\.enabled=true' "$directory/zoo.cfg"; then
    echo "$directory is not the directory of a shadow. Specify one with --dir, or create one with: zkShadow.sh start SOURCE" >&2
    exit 2
  elif [ -f "$directory/location" ] && [ ! "$(< "$directory/location")" -ef "$directory" ]; then
    echo "$directory has been moved or copied. Update its paths with: zkShadow.sh start SOURCE --dir \"$directory\"" >&2
    exit 2
  fi
}

# Waits for the record that the shadow updates every second while it is synchronized.
await_synchronization() {
  local pid_file="$directory/data/zookeeper_server.pid" deadline=$((SECONDS + 60))
  until [ "$directory/data/shadow-record" -nt "$pid_file" ]; do
    if ! is_running; then
      echo "The shadow has exited. If it ran out of memory, raise ZK_SERVER_HEAP. Its log ends with:"
    elif grep -h -m 1 not_admitted "$ZOO_LOG_DIR"/*.out; then
      echo "The shadow has not synchronized, and keeps waiting."
      return 1
    elif [ "$SECONDS" -ge "$deadline" ]; then
      echo "The shadow has not synchronized yet, and keeps trying. Its log ends with:"
    else
      sleep 0.2
      continue
    fi >&2
    tail -qn 8 "$ZOO_LOG_DIR"/*.out >&2
    return 1
  done
  echo "The shadow is synchronized."
}

case "$verb" in
  start | start-foreground)
    [ ${#arguments[@]} -eq 0 ] || configure
    require_shadow
    # The archive would be built by a second server, and a suspended shadow makes the leader queue transactions.
    export ZOO_CLASS_ARCHIVE=none
    trap '' TSTP
    [ "$verb" = start ] || exec "$bin/zkServer.sh" --config "$directory" start-foreground
    "$bin/zkServer.sh" --config "$directory" start && await_synchronization
    ;;
  stop | status)
    [ ${#arguments[@]} -eq 0 ] || { usage >&2 && exit 2; }
    require_shadow
    exec "$bin/zkServer.sh" --config "$directory" "$verb"
    ;;
  report)
    require_shadow
    exec "$bin/zkTool.sh" --config "$directory" shadow report --dir "$directory" "${arguments[@]}"
    ;;
  *) usage >&2 && exit 2 ;;
esac
