#!/usr/bin/env bash
# The entry point of the image, with the variables and directories of the official image of ZooKeeper:
#
#   docker-entrypoint.sh zkServer.sh start-foreground
#
# Without a zoo.cfg in ZOO_CONF_DIR it writes one from the environment, and without a myid in ZOO_DATA_DIR that too. It does so for every command
# that may start a server, and also without a command. Programs in /docker-entrypoint.d run before: *.sh as they are, *.envsh into this shell.
# ZOO_INITIAL_ZNODES names an export file, which is applied at the first start of a new ensemble.
set -euo pipefail

image="$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")"
. "$image/common.sh"

# A verb alone is one of zkServer.sh.
case "${1:-}" in
  start-foreground | status | version | print-cmd) set -- zkServer.sh "$@" ;;
esac

: "${ZOO_CONF_DIR:=/conf}" "${ZOO_DATA_DIR:=/data}" "${ZOO_DATA_LOG_DIR:=/datalog}"
export ZOO_LOG_DIR="${ZOO_LOG_DIR:-/logs}"

may_start_server() {
  case "/${1:-}" in
    */zkCli.sh | */zkGateway.sh | */zkTool.sh) return 1 ;;
  esac
}

if may_start_server "$@"; then
  # A directory that cannot be created is reported here, but matters only if the server needs it.
  mkdir -p "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR" || true
fi
# As in the official image, any other command stays root.
if [ "${1:-}" = zkServer.sh ]; then
  command=("$0" "$@")
  leave_root "$ZOO_CONF_DIR" "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR"
fi

if [ -d /docker-entrypoint.d ]; then
  while IFS= read -r file; do
    if [ -n "$file" ] && [ ! -x "$file" ]; then
      echo "$file is skipped: it is not executable" >&2
      continue
    fi
    case "$file" in
      *.envsh)
        # For the official image an unset variable is no error.
        set +u +o pipefail
        . "$file"
        set -u -o pipefail
        ;;
      *.sh) "$file" ;;
    esac
  done <<< "$(find -L /docker-entrypoint.d -type f | sort -V)"
fi

write_configuration() {
  local line
  echo "dataDir=$ZOO_DATA_DIR"
  echo "dataLogDir=$log_directory"
  echo "tickTime=${ZOO_TICK_TIME:-2000}"
  echo "initLimit=${ZOO_INIT_LIMIT:-5}"
  echo "syncLimit=${ZOO_SYNC_LIMIT:-2}"
  echo "autopurge.snapRetainCount=${ZOO_AUTOPURGE_SNAPRETAINCOUNT:-3}"
  echo "autopurge.purgeInterval=${ZOO_AUTOPURGE_PURGEINTERVAL:-0}"
  echo "maxClientCnxns=${ZOO_MAX_CLIENT_CNXNS:-60}"
  echo "standaloneEnabled=${ZOO_STANDALONE_ENABLED:-true}"
  echo "admin.enableServer=${ZOO_ADMINSERVER_ENABLED:-true}"
  [ -z "${ZOO_4LW_COMMANDS_WHITELIST:-}" ] || echo "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
  # One line each, divided by white space.
  set -f
  for line in ${ZOO_SERVERS:-server.1=localhost:2888:3888;2181} ${ZOO_CFG_EXTRA:-}; do
    echo "$line"
  done
  set +f
}

export ZOOCFGDIR="$ZOO_CONF_DIR"
if [ ! -f "$ZOO_CONF_DIR/zoo.cfg" ] && { may_start_server "$@" || is_tool_on_configuration "$@"; }; then
  writable_configuration "$ZOO_CONF_DIR"
  # A log that lies beside its snapshots, as of a server without dataLogDir, stays there.
  log_key="$(folders log-directory "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR")" || exit 3
  log_directory="$ZOO_DATA_LOG_DIR"
  [ "$log_key" != dataDir ] || log_directory="$ZOO_DATA_DIR"
  generate_configuration
  hand_over_configuration "$ZOO_CONF_DIR"
fi
if may_start_server "$@"; then
  # A wrapper command may need no data directory. If it does, the server reports the cause.
  [ -f "$ZOO_DATA_DIR/myid" ] || echo "${ZOO_MY_ID:-1}" > "$ZOO_DATA_DIR/myid" || true
  restore_log_directory
  apply_initial_znodes "$ZOO_DATA_DIR" "$image/../bin/zkCli.sh"
  # A mounted configuration directory hides the image's copy of this file.
  . "$image/zookeeper-env.sh"
fi
exec "$@"
