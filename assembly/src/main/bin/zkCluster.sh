#!/usr/bin/env bash
# Usage: zkCluster.sh {start|stop|restart|kill|status} [options] [SERVER_NUMBER]...
#
# Runs an ensemble on the loopback address for experiments and tests, with one process per server.
#
#   --dir DIR              DIR/N holds zoo.cfg, data and logs of server N (default run/cluster in the working directory)
#   --servers COUNT        the number of servers (default 3)
#   --client-port PORT     the client port of server 1; the others use the following ports (default 2181)
#   --quorum-port PORT     likewise for the quorum port (default 2888)
#   --election-port PORT   likewise for the election port (default 3888)
#   --admin-port PORT      likewise for the port of the web console and the admin commands (default 8080)
#   --gateway-port PORT    with start: also runs a session gateway on this port, whose clients stay connected when a server fails
#
# The first start writes DIR/N/zoo.cfg and DIR/N/data/myid. Later starts use these files, so you can edit them; delete DIR to start over.
# It also creates a superuser for the tools and the console, and keeps the credentials in DIR/superuser.
# Without server numbers, a command applies to all servers. start skips servers that are running. restart handles one server at a time, so
# the ensemble stays available. kill ends a process as a crash would. The environment variables of zkServer.sh apply to every server;
# ZK_SERVER_HEAP defaults to 256 MB here. Later starts include the gateway, until you delete DIR/gateway. Only stop without server numbers
# ends it.
#
# Exit codes: 0 success (start, restart and status also require a leader), 1 failure, 2 invalid invocation.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

# The comment above is the help text.
for argument in "$@"; do
  case "$argument" in
    -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  esac
done

script="${BASH_SOURCE[0]}"
while [ -L "$script" ]; do
  target="$(readlink "$script")"
  case "$target" in
    /*) script="$target" ;;
    *) script="$(dirname "$script")/$target" ;;
  esac
done
bin="$(CDPATH= cd "$(dirname "$script")" && pwd -P)"

usage() {
  echo "$1" >&2
  echo "Usage: $0 {start|stop|restart|kill|status} [--dir DIR] [--servers COUNT] [--client-port PORT] [--quorum-port PORT]" \
    "[--election-port PORT] [--admin-port PORT] [--gateway-port PORT] [server number]..." >&2
  exit 2
}

verb="${1:-}"
case "$verb" in
  start | stop | restart | kill | status) shift ;;
  "") usage "A command is required." ;;
  *) usage "Unknown command: $verb" ;;
esac

directory=run/cluster
count=
client_port=
quorum_port=
election_port=
admin_port=
gateway_port=
numbers=()

is_number() {
  case "$1" in
    "" | *[!0-9]* | 0*) return 1 ;;
  esac
  [ "${#1}" -le 5 ]
}

while [ $# -gt 0 ]; do
  case "$1" in
    --dir)
      directory="${2:-}"
      [ -n "$directory" ] || usage "--dir needs a directory."
      shift 2
      ;;
    --gateway-port)
      { is_number "${2:-}" && [ "$2" -le 65535 ]; } || usage "$1 needs a port number."
      gateway_port="$2"
      shift 2
      ;;
    --servers | --client-port | --quorum-port | --election-port | --admin-port)
      is_number "${2:-}" || usage "$1 needs a number."
      case "$1" in
        --servers) count="$2" ;;
        --client-port) client_port="$2" ;;
        --quorum-port) quorum_port="$2" ;;
        --election-port) election_port="$2" ;;
        --admin-port) admin_port="$2" ;;
      esac
      shift 2
      ;;
    *)
      is_number "$1" || usage "$1 is neither an option nor the number of a server."
      numbers+=("$1")
      shift
      ;;
  esac
done

config_of() {
  echo "$directory/$1/zoo.cfg"
}

# The numbers of the servers that are there, in order.
existing() {
  local number
  for number in $(ls "$directory" 2> /dev/null | grep -x '[1-9][0-9]*' | sort -n); do
    [ ! -f "$(config_of "$number")" ] || echo "$number"
  done
}

# Whether an option was left out, or says what the zoo.cfg files say: they count once they are there.
is_as_given() {
  [ -z "$2" ] || [ "$1" = "$2" ] || usage "The servers in $directory were created with $3 $1: omit the option, or choose another --dir."
}

check_given() {
  local first config
  first="$(existing | head -n 1)"
  config="$(config_of "$first")"
  is_as_given "$(existing | wc -l | tr -d ' ')" "$count" "--servers"
  is_as_given "$(sed -n 's/^clientPort=//p' "$config")" "${client_port:+$((client_port + first - 1))}" "--client-port"
  is_as_given "$(sed -n "s/^server\.$first=[^:]*:\([0-9]*\):.*/\1/p" "$config")" "${quorum_port:+$((quorum_port + first - 1))}" "--quorum-port"
  is_as_given "$(sed -n "s/^server\.$first=[^:]*:[0-9]*:\([0-9]*\).*/\1/p" "$config")" "${election_port:+$((election_port + first - 1))}" \
    "--election-port"
  is_as_given "$(sed -n 's/^admin\.serverPort=//p' "$config")" "${admin_port:+$((admin_port + first - 1))}" "--admin-port"
}

# A text as a value in zoo.cfg, where a backslash and letters beyond ASCII are written by an escape.
value_of() {
  local text="$1" char code i
  for ((i = 0; i < ${#text}; i++)); do
    char="${text:i:1}"
    printf -v code %d "'$char"
    if [ "$char" = "\\" ]; then
      printf '\\\\'
    elif [ "$code" -ge 0 ] && [ "$code" -lt 128 ]; then
      printf %s "$char"
    elif [ "${BASH_VERSINFO[0]}" -lt 4 ]; then
      # Here the code is only that of the first byte.
      printf '\\u%s%s' $(printf %s "$char" | iconv -t UTF-16BE | od -An -tx1)
    elif [ "$code" -lt 65536 ]; then
      printf '\\u%04x' "$code"
    else
      printf '\\u%04x\\u%04x' $((0xd800 + ((code - 65536) >> 10))) $((0xdc00 + (code & 1023)))
    fi
  done
}

# Writes random credentials to DIR/superuser, and prints their digest id.
create_superuser() (
  credentials="super:$(od -An -N12 -tx1 /dev/urandom | tr -d ' \n')"
  umask 077
  echo "$credentials" > "$directory/superuser" || exit
  ZOOBINDIR="$bin"
  . "$bin/zkEnv.sh" >&2 || exit
  select_jars zookit-launchers
  "$JAVA" -XX:TieredStopAtLevel=1 -cp "$classpath" org.apache.zookeeper.server.auth.DigestAuthenticationProvider "$credentials" |
    sed -n 's/^super:.*->//p' | grep .
)

has_plugin() {
  [ -d "${ZOOPLUGINDIR:-$bin/../plugins}/$1" ]
}

create() {
  local number member superuser="" notes
  count="${count:-3}"
  client_port="${client_port:-2181}"
  quorum_port="${quorum_port:-2888}"
  election_port="${election_port:-3888}"
  admin_port="${admin_port:-8080}"
  [ "$count" -le 9 ] || usage "This script supports at most 9 servers."
  [ "$count" -ge 2 ] || usage "An ensemble needs at least 2 servers. Use bin/zkServer.sh for a standalone server."
  mkdir -p "$directory" || exit 1
  directory="$(CDPATH= cd "$directory" && pwd -P)"
  if has_plugin auth-digest && has_plugin auth-super; then
    superuser="$(create_superuser)" || exit 1
  fi
  for ((number = 1; number <= count; number++)); do
    mkdir -p "$directory/$number/data" || exit 1
    echo "$number" > "$directory/$number/data/myid"
    {
      echo "# Server $number of an ensemble on one machine. Written once by zkCluster.sh, and yours to edit."
      echo "tickTime=2000"
      echo "initLimit=10"
      echo "syncLimit=5"
      printf 'dataDir=%s\n' "$(value_of "$directory/$number/data")"
      echo "clientPort=$((client_port + number - 1))"
      echo "clientPortAddress=127.0.0.1"
      echo "admin.serverAddress=127.0.0.1"
      echo "admin.serverPort=$((admin_port + number - 1))"
      for ((member = 1; member <= count; member++)); do
        echo "server.$member=127.0.0.1:$((quorum_port + member - 1)):$((election_port + member - 1))"
      done
      echo "autopurge.snapRetainCount=3"
      echo "autopurge.purgeInterval=1"
      echo "4lw.commands.whitelist=srvr,stat,ruok,isro,mntr,conf"
      [ -z "$superuser" ] || echo "DigestAuthenticationProvider.superDigest=$superuser"
      if [ -n "$superuser" ] && has_plugin console; then
        echo "management.console.users=$superuser"
        echo "management.console.writes=true"
      fi
    } > "$directory/$number/zoo.cfg.new" || exit 1
    notes="$("$bin/zkPluginConfig.sh" "$directory/$number/zoo.cfg.new")" || exit 1
    mv "$directory/$number/zoo.cfg.new" "$(config_of "$number")" || exit 1
  done
  [ -z "$notes" ] || echo "$notes"
  if [[ "$notes" == *WARNING:* ]]; then
    echo "No server was started. Review that setting in $directory/*/zoo.cfg, and run start again." >&2
    exit 1
  fi
}

# Runs zkServer.sh for one server, with log and pid file of its own, whatever the environment says.
server() {
  local number="$1" action="$2"
  ZK_SERVER_HEAP="${ZK_SERVER_HEAP:-256}" ZOO_LOG_DIR="$directory/$number/logs" ZOO_LOG_FILE="server.log" \
    ZOOPIDFILE="$directory/$number/server.pid" "$bin/zkServer.sh" "$action" "$(config_of "$number")" 2>&1 | grep -v '^Using config:'
  return "${PIPESTATUS[0]}"
}

# Starts servers at the same time: none waits for the others in vain.
start_servers() {
  local number starting=() pids=() failed=0 at=0
  for number in "$@"; do
    if is_running "$number"; then
      echo "server $number: already running"
    else
      server "$number" start > "$directory/$number/start.out" &
      pids+=($!)
      starting+=("$number")
    fi
  done
  for number in "${starting[@]}"; do
    if ! wait "${pids[$at]}"; then
      failed=1
      echo "server $number:"
      cat "$directory/$number/start.out"
    fi
    at=$((at + 1))
  done
  return "$failed"
}

stop_servers() {
  local number failed=0
  for number in "$@"; do
    echo -n "server $number: "
    server "$number" stop || failed=1
  done
  return "$failed"
}

# The words of a process. Not each system has ps, and ps may cut them off.
command_of() {
  if [ -d /proc/self ]; then
    tr '\0' ' ' 2> /dev/null < "/proc/$1/cmdline"
  else
    ps -ww -o args= -p "$1" 2> /dev/null
  fi
}

# The command line is checked because the pid in a stale file may belong to another process.
is_running() {
  local pid_file="$directory/$1/server.pid"
  [ -f "$pid_file" ] && command_of "$(cat "$pid_file")" | grep -qF "$(config_of "$1")"
}

# Also finds a member that was started by hand, whose pid file is elsewhere or missing.
has_process() {
  local pid file
  ! is_running "$1" || return 0
  for pid in $(if [ -d /proc/self ]; then grep -sla QuorumPeerMain /proc/[0-9]*/cmdline | cut -d / -f 3; else pgrep -f QuorumPeerMain; fi); do
    file="$(command_of "$pid")"
    file="${file##*QuorumPeerMain }"
    [[ "$file" == /* || ! -d /proc/self ]] || file="/proc/$pid/cwd/$file"
    [ ! "${file% }" -ef "$(config_of "$1")" ] || return 0
  done
  return 1
}

kill_servers() {
  local number pid_file failed=0
  for number in "$@"; do
    pid_file="$directory/$number/server.pid"
    if is_running "$number"; then
      kill -9 "$(cat "$pid_file")"
      rm -f "$pid_file"
      echo "server $number: killed"
    else
      echo "server $number: not running"
      failed=1
    fi
  done
  return "$failed"
}

# Another server may be listening on the port of a member that is not running.
mode_of() {
  has_process "$1" || return 0
  server "$1" status | sed -n 's/^Mode: //p'
}

# Waits until these servers serve clients; half a minute is plenty, unless much has to be recovered.
await_service() {
  local number deadline
  for number in "$@"; do
    deadline=$((SECONDS + 30))
    while [ -z "$(mode_of "$number")" ]; do
      if [ "$SECONDS" -ge "$deadline" ]; then
        echo "server $number does not serve clients after 30 seconds; see $directory/$number/logs" >&2
        return 1
      fi
      sleep 0.2
    done
  done
}

# Where a server's clients connect: its zoo.cfg says so, or since a reconfiguration the file that this names.
client_of() {
  server "$1" status | sed -n 's/^Client port found: \([0-9]*\)\. Client address: \(.*\)\. Client SSL: .*/\2:\1/p'
}

# Prints the console URL of each running server that has an admin port.
print_consoles() {
  has_plugin console || return 0
  local number config port scheme
  for number in $(existing); do
    config="$(config_of "$number")"
    port="$(sed -n 's/^admin\.serverPort=//p' "$config" | tail -n 1)"
    if [ -n "$port" ] && is_running "$number" && ! grep -qE '^(admin\.enableServer|[a-z]+\.console\.enabled)=false' "$config"; then
      scheme=http
      ! grep -q '^admin\.forceHttps=true' "$config" || scheme=https
      echo "console $number  $scheme://127.0.0.1:$port/console"
    fi
  done
}

gateway_is_running() {
  local pid_file="$directory/gateway/gateway.pid"
  [ -f "$pid_file" ] && command_of "$(cat "$pid_file")" | grep -qF "$directory/gateway/gateway.cfg"
}

# Starts the gateway if this or an earlier start has requested one, and waits until it listens.
start_gateway() {
  local home="$directory/gateway" port="${gateway_port:-$saved_gateway_port}" number servers="" pid tries
  if [ -z "$port" ] || gateway_is_running; then
    return 0
  fi
  for number in $(existing); do
    servers="$servers${servers:+,}$(client_of "$number")"
  done
  mkdir -p "$home" && touch "$home/gateway.cfg" && : > "$home/gateway.log" || return 1
  nohup "$bin/zkGateway.sh" --servers "$servers" --port "$port" --config "$home/gateway.cfg" >> "$home/gateway.log" 2>&1 < /dev/null &
  pid=$!
  printf %s "$pid" > "$home/gateway.pid"
  for ((tries = 0; tries < 300; tries++)); do
    if grep -q 'Gateway is ready' "$home/gateway.log"; then
      saved_gateway_port="$port"
      echo "$port" > "$home/port"
      return
    fi
    kill -0 "$pid" 2> /dev/null || break
    sleep 0.1
  done
  echo "The gateway did not start, but the servers are running:" >&2
  cat "$home/gateway.log" >&2
  stop_gateway
  return 1
}

stop_gateway() {
  local pid_file="$directory/gateway/gateway.pid" tries=0
  if gateway_is_running; then
    kill "$(cat "$pid_file")"
    while gateway_is_running; do
      [ $((tries++)) -lt 100 ] || kill -9 "$(cat "$pid_file")"
      sleep 0.1
    done
    echo "gateway: stopped"
  fi
  rm -f "$pid_file"
}

# Prints all servers and how to connect; succeeds when one of them leads.
print_status() {
  local number mode client leads=1 connect="" credentials=""
  for number in $(existing); do
    mode="$(mode_of "$number")"
    client="$(client_of "$number")"
    case "$mode" in leader | standalone) leads=0 ;; esac
    printf 'server %s  %-15s  %s\n' "$number" "$client" "${mode:-does not serve clients}"
    connect="$connect${connect:+,}$client"
  done
  if gateway_is_running; then
    connect="127.0.0.1:$saved_gateway_port"
    printf 'gateway   %-15s  running\n' "$connect"
  elif [ -n "$saved_gateway_port" ]; then
    printf 'gateway   %-15s  not running\n' "127.0.0.1:$saved_gateway_port"
  fi
  print_consoles
  [ ! -r "$directory/superuser" ] || credentials="$(< "$directory/superuser")"
  if [ -n "$credentials" ] && has_plugin console; then
    echo "log in to a console as ${credentials%%:*} with the password ${credentials#*:}"
  elif [ ! -e "$directory/superuser" ] && has_plugin auth-digest && has_plugin auth-super; then
    echo "these servers were created without a superuser, which most tools need; to get one, start with another --dir"
  fi
  echo "for zkCli.sh and zkTool.sh, run:"
  [ -z "${ZK_CERT:-}${ZK_KEY:-}${ZK_CACERT:-}" ] || echo "  unset ZK_CERT ZK_KEY ZK_CACERT"
  echo "  export ZK_SERVER=$connect${credentials:+ ZK_AUTH=digest:$credentials}"
  echo "connect to $connect"
  return "$leads"
}

if [ -z "$(existing)" ]; then
  [ "$verb" = start ] || usage "$directory contains no servers: run start to create them."
  create
else
  check_given
fi
directory="$(CDPATH= cd "$directory" && pwd -P)" || exit 1
saved_gateway_port="$(cat "$directory/gateway/port" 2> /dev/null)"
if [ -n "$gateway_port" ] && [ "$gateway_port" != "$saved_gateway_port" ]; then
  [ "$verb" = start ] || usage "Only start can add a gateway or change its port."
  compgen -G "${ZOOLIBDIR:-$bin/../lib}/zookit-session-moves-*.jar" > /dev/null ||
    usage "A gateway needs the module session-moves, which this distribution omits."
  ! gateway_is_running || usage "The gateway is running on port $saved_gateway_port: run stop first."
fi
if [ "${#numbers[@]}" -eq 0 ]; then
  [ "$verb" != stop ] || stop_gateway
  numbers=($(existing))
fi
for number in "${numbers[@]}"; do
  [ -f "$(config_of "$number")" ] || usage "There is no server $number in $directory."
done

case "$verb" in
  start)
    start_servers "${numbers[@]}" && await_service "${numbers[@]}" && start_gateway && print_status
    ;;
  stop)
    stop_servers "${numbers[@]}"
    ;;
  restart)
    for number in "${numbers[@]}"; do
      stop_servers "$number" && start_servers "$number" && await_service "$number" || exit 1
    done
    print_status
    ;;
  kill)
    kill_servers "${numbers[@]}"
    ;;
  status)
    print_status
    ;;
esac
