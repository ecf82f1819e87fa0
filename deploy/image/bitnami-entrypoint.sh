#!/usr/bin/env bash
# The entry point for deployments that were made for Bitnami's image of ZooKeeper: /entrypoint.sh /run.sh, with its variables, and data
# and log in one directory, /bitnami/zookeeper/data. A zoo.cfg in /opt/bitnami/zookeeper/conf counts before the variables.
# BITNAMI_VOLUME_DIR and BITNAMI_ROOT_DIR stand for /bitnami and /opt/bitnami.
#
# Each variable X can be given as X_FILE, the path of a file that holds the value. ZOO_CFG_a_b=c becomes the line a.b=c.
# ZOO_PORT_NUMBER=0 closes the plaintext port.
set -euo pipefail

image="$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")"
. "$image/common.sh"

root="${BITNAMI_ROOT_DIR:-/opt/bitnami}/zookeeper"
volume="${BITNAMI_VOLUME_DIR:-/bitnami}/zookeeper"
data="$volume/data"
conf="$root/conf"
starts_server=no

# As in Bitnami's image, a command starts the server if any argument names run.sh, also inside the text for a shell.
case "$*" in
  */run.sh* | */bitnami-run.sh*) starts_server=yes ;;
  *) is_tool_on_configuration "$@" || exec "$@" ;;
esac
# An image of the official kind names these two. Bitnami's has no ZOO_DATA_DIR, and a log in /datalog would go with the container.
if [ "${ZOO_DATA_DIR:-}:${ZOO_DATA_LOG_DIR:-}" = /data:/datalog ]; then
  unset ZOO_DATA_LOG_DIR
fi

# Variables from files. Those of the key stores end with _FILE themselves: their value is the path.
for name in $(compgen -e); do
  case "$name" in
    ZOO_TLS_*STORE_FILE | ZOO_LOG_FILE) ;;
    ZOO_*_FILE | JVMFLAGS_FILE | ALLOW_ANONYMOUS_LOGIN_FILE)
      [ -n "${!name}" ] || continue
      if [ -r "${!name}" ]; then
        export "${name%_FILE}=$(< "${!name}")"
        unset "$name"
      else
        echo "$name=${!name} cannot be read, so ${name%_FILE} is unchanged" >&2
      fi
      ;;
  esac
done

is_yes() {
  case "${1,,}" in
    yes | true | 1) return 0 ;;
  esac
  return 1
}

# Without users, ZOO_ENABLE_AUTH protects nothing, unless a mounted file or an option configures the logins.
has_authentication() {
  is_yes "${ZOO_ENABLE_AUTH:-no}" &&
    [[ -n "${ZOO_SERVER_USERS:-}" || -f "$conf/zoo.cfg" || -f "$conf/zoo_jaas.conf" || -f "$conf/java.env" || "$(env)" == *auth?login?config* ]]
}

if is_yes "$starts_server" && ! has_authentication && ! is_yes "${ALLOW_ANONYMOUS_LOGIN:-no}"; then
  echo "No authentication is configured. Set ZOO_ENABLE_AUTH=yes with ZOO_SERVER_USERS and ZOO_SERVER_PASSWORDS, or set ALLOW_ANONYMOUS_LOGIN=yes" >&2
  exit 1
fi

# /run.sh and the script in /opt/bitnami are links to one file. A wrapper command stays root until it calls that file.
if [ "$(readlink -f "$1")" = "$image/bitnami-run.sh" ]; then
  command=("$0" "$@")
  leave_root "$conf" "$volume" ${ZOO_DATA_LOG_DIR:+"$ZOO_DATA_LOG_DIR"} "$root/logs"
fi

plaintext_port="${ZOO_PORT_NUMBER:-2181}"
[ "$plaintext_port" != 0 ] || plaintext_port=""

# Prints key=value, escaped so that a properties file gives back the value unchanged.
property() {
  local value="$2" backslash=$'\\'
  value="${value//"$backslash"/"$backslash$backslash"}"
  value="${value//$'\n'/"${backslash}n"}"
  value="${value//$'\r'/"${backslash}r"}"
  case "$value" in
    [[:blank:]]*) value="$backslash$value" ;;
  esac
  printf '%s=%s\n' "$1" "$value"
}

# key=value when there is a value.
line() {
  [ -z "$2" ] || property "$1" "$2"
}

switch() {
  if is_yes "$2"; then echo "$1=true"; else echo "$1=false"; fi
}

# ZOO_SERVERS is host:2888:3888::1 for server 1, or host:2888:3888 with numbers from 1 on in their order.
write_servers() {
  local servers number=0 server
  read -r -a servers <<< "$(tr ';,\n' '   ' <<< "${ZOO_SERVERS:-}")"
  # One server alone is a standalone one.
  [ "${#servers[@]}" -gt 1 ] || return 0
  for server in "${servers[@]}"; do
    number=$((number + 1))
    case "$server" in
      *::*) echo "server.${server##*::}=${server%::*}${plaintext_port:+;$plaintext_port}" ;;
      *) echo "server.$number=$server${plaintext_port:+;$plaintext_port}" ;;
    esac
  done
}

# Protection that was asked for is asked of the server too, which refuses or names at its start what it cannot keep to.
write_protection() {
  if is_yes "${ZOO_TLS_CLIENT_ENABLE:-no}"; then
    echo "secureClientPort=${ZOO_TLS_PORT_NUMBER:-3181}"
    echo "ssl.clientAuth=${ZOO_TLS_CLIENT_AUTH:-need}"
    line ssl.keyStore.location "${ZOO_TLS_CLIENT_KEYSTORE_FILE:-}"
    line ssl.keyStore.password "${ZOO_TLS_CLIENT_KEYSTORE_PASSWORD:-}"
    line ssl.trustStore.location "${ZOO_TLS_CLIENT_TRUSTSTORE_FILE:-}"
    line ssl.trustStore.password "${ZOO_TLS_CLIENT_TRUSTSTORE_PASSWORD:-}"
  fi
  if is_yes "${ZOO_TLS_QUORUM_ENABLE:-no}"; then
    echo "sslQuorum=true"
    echo "ssl.quorum.clientAuth=${ZOO_TLS_QUORUM_CLIENT_AUTH:-need}"
    line ssl.quorum.keyStore.location "${ZOO_TLS_QUORUM_KEYSTORE_FILE:-}"
    line ssl.quorum.keyStore.password "${ZOO_TLS_QUORUM_KEYSTORE_PASSWORD:-}"
    line ssl.quorum.trustStore.location "${ZOO_TLS_QUORUM_TRUSTSTORE_FILE:-}"
    line ssl.quorum.trustStore.password "${ZOO_TLS_QUORUM_TRUSTSTORE_PASSWORD:-}"
  fi
  if is_yes "${ZOO_ENABLE_AUTH:-no}"; then
    echo "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"
    echo "requireClientAuthScheme=sasl"
  fi
  if is_yes "${ZOO_ENABLE_QUORUM_AUTH:-no}"; then
    echo "quorum.auth.enableSasl=true"
    echo "quorum.auth.learnerRequireSasl=true"
    echo "quorum.auth.serverRequireSasl=true"
  fi
  if [ -f "$ZOOCFGDIR/zoo_jaas.conf" ]; then
    echo "java.security.auth.login.config=$ZOOCFGDIR/zoo_jaas.conf"
  fi
}

# The options of a login by password, one for each user: the names and the passwords are lists in the same order.
write_users() {
  local users passwords number
  read -r -a users <<< "$(tr ';,\n' '   ' <<< "$1")"
  read -r -a passwords <<< "$(tr ';,\n' '   ' <<< "$2")"
  if [ "${#users[@]}" != "${#passwords[@]}" ]; then
    echo "there are ${#users[@]} users and ${#passwords[@]} passwords for $3: give each user one" >&2
    return 1
  fi
  for ((number = 0; number < ${#users[@]}; number++)); do
    write_option "user_${users[number]}" "${passwords[number]}"
  done
}

write_option() {
  local value="${2//\\/\\\\}"
  echo "  $1=\"${value//\"/\\\"}\""
}

# A section of the JAAS file; its options come by standard input.
write_section() {
  local options
  options="$(cat)"
  [ -z "$options" ] || printf '%s {\n  org.apache.zookeeper.server.auth.DigestLoginModule required\n%s;\n};\n' "$1" "$options"
}

write_logins() {
  local users
  if is_yes "${ZOO_ENABLE_AUTH:-no}"; then
    users="$(write_users "${ZOO_SERVER_USERS:-}" "${ZOO_SERVER_PASSWORDS:-}" ZOO_SERVER_USERS)" || return 1
    write_section Server <<< "$users"
    if [ -n "${ZOO_CLIENT_USER:-}" ]; then
      { write_option username "$ZOO_CLIENT_USER" && write_option password "${ZOO_CLIENT_PASSWORD:-}"; } | write_section Client
    fi
  fi
  if is_yes "${ZOO_ENABLE_QUORUM_AUTH:-no}"; then
    users="$(write_users "${ZOO_QUORUM_SERVER_USERS:-}" "${ZOO_QUORUM_SERVER_PASSWORDS:-}" ZOO_QUORUM_SERVER_USERS)" || return 1
    write_section QuorumServer <<< "$users"
    { write_option username "${ZOO_QUORUM_LEARNER_USER:-}" && write_option password "${ZOO_QUORUM_LEARNER_PASSWORD:-}"; } \
      | write_section QuorumLearner
  fi
}

write_configuration() {
  local name key
  echo "dataDir=$data"
  line dataLogDir "${ZOO_DATA_LOG_DIR:-}"
  line clientPort "$plaintext_port"
  echo "tickTime=${ZOO_TICK_TIME:-2000}"
  echo "initLimit=${ZOO_INIT_LIMIT:-10}"
  echo "syncLimit=${ZOO_SYNC_LIMIT:-5}"
  echo "maxCnxns=${ZOO_MAX_CNXNS:-0}"
  echo "maxClientCnxns=${ZOO_MAX_CLIENT_CNXNS:-60}"
  echo "maxSessionTimeout=${ZOO_MAX_SESSION_TIMEOUT:-40000}"
  echo "preAllocSize=${ZOO_PRE_ALLOC_SIZE:-65536}"
  echo "snapCount=${ZOO_SNAPCOUNT:-100000}"
  echo "autopurge.purgeInterval=${ZOO_AUTOPURGE_INTERVAL:-0}"
  echo "autopurge.snapRetainCount=${ZOO_AUTOPURGE_RETAIN_COUNT:-3}"
  # The health check asks ruok.
  echo "4lw.commands.whitelist=${ZOO_4LW_COMMANDS_WHITELIST:-srvr, mntr, ruok}"
  switch reconfigEnabled "${ZOO_RECONFIG_ENABLED:-no}"
  switch quorumListenOnAllIPs "${ZOO_LISTEN_ALLIPS_ENABLED:-no}"
  switch admin.enableServer "${ZOO_ENABLE_ADMIN_SERVER:-no}"
  echo "admin.serverAddress=${ZOO_ADMIN_SERVER_ADDRESS:-127.0.0.1}"
  echo "admin.serverPort=${ZOO_ADMIN_SERVER_PORT_NUMBER:-8080}"
  line peerType "${ZOO_PEER_TYPE:-}"
  if is_yes "${ZOO_ENABLE_PROMETHEUS_METRICS:-no}"; then
    echo "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider"
    echo "metricsProvider.httpPort=${ZOO_PROMETHEUS_METRICS_PORT_NUMBER:-7000}"
  fi
  write_protection
  write_servers
  for name in $(compgen -e ZOO_CFG_); do
    key="${name#ZOO_CFG_}"
    property "${key//_/.}" "${!name}"
  done
}

# With ZOO_ENABLE_AUTH only the users change what is at the root of a new ensemble. Its first server says so once there is a leader, unless the
# ACL of the root was ever changed.
close_root() {
  local server="$$" users user acl="" root="" path failed=""
  read -r -a users <<< "$(tr ';,\n' '   ' <<< "$ZOO_SERVER_USERS")"
  for user in "${users[@]}"; do
    acl="$acl${acl:+,}sasl:$user:cdrwa"
  done
  echo "The ACL of / will be restricted as soon as zkCli.sh can connect to this server"
  until [[ "$root" = *aclVersion* ]]; do
    kill -0 "$server" 2> /dev/null || return 0
    sleep 1
    ! "$image/bitnami-healthcheck.sh" 2> /dev/null || root="$(client stat / || true)"
  done
  if [[ "$root" = *"aclVersion = 0"* ]]; then
    for path in /zookeeper/quota /zookeeper /; do
      client setAcl "$path" "$acl" > /dev/null || failed="$failed $path"
    done
    if [ -z "$failed" ]; then
      echo "Only the users in ZOO_SERVER_USERS have access to / and /zookeeper now"
    else
      echo "The ACL $acl could not be set on$failed. Set it with zkCli.sh" >&2
    fi
  else
    echo "The ACL of / has already been changed, so the ACLs of / and /zookeeper are left as they are"
  fi
}

# The root is still open, so a wrong ZOO_CLIENT_PASSWORD need not keep it open.
client() {
  run_shell "$@" || { [ -n "${ZOO_CLIENT_USER:-}" ] && ZOO_CLIENT_USER="" run_shell "$@"; }
} 2> /dev/null

run_shell() {
  local options=(-server "localhost:$plaintext_port")
  [ -n "$plaintext_port" ] || options=(-server "localhost:$(configured secureClientPort)" -client-configuration /dev/fd/3)
  JVMFLAGS="" "$image/../bin/zkCli.sh" "${options[@]}" "$@" 3<<< "$(write_tls_properties)"
}

# The client presents the server's certificate and trusts only that, so the certificate need not name localhost.
write_tls_properties() {
  echo "zookeeper.client.secure=true"
  echo "zookeeper.ssl.hostnameVerification=false"
  trust_own_certificate "$ZOOCFGDIR/zoo.cfg" | sed -n 's/^ssl\./zookeeper.&/p'
}

export ZOOCFGDIR="$conf"
if [ ! -f "$conf/zoo.cfg" ]; then
  writable_configuration "$conf"
  # A volume hides the image's copy.
  [ -e "$ZOOCFGDIR/zookeeper-env.sh" ] || cp "$image/zookeeper-env.sh" "$ZOOCFGDIR/"
  if [ ! -f "$ZOOCFGDIR/zoo_jaas.conf" ]; then
    logins="$(write_logins)"
    if [ -n "$logins" ]; then
      (umask 077 && echo "$logins" > "$ZOOCFGDIR/zoo_jaas.conf")
    fi
  fi
  generate_configuration
  hand_over_configuration "$conf" ${logins:+"$ZOOCFGDIR/zoo_jaas.conf"}
fi
export ZK_SERVER_HEAP="${ZOO_HEAP_SIZE:-${ZK_SERVER_HEAP:-}}" ZOO_DEFAULT_HEAP=1024
is_yes "$starts_server" || exec "$@"
mkdir -p "$data"
if is_yes "${ZOO_ENABLE_AUTH:-no}" && [ -n "${ZOO_SERVER_USERS:-}" ] && [ "${ZOO_SERVER_ID:-1}" = 1 ] && [ -z "$(ls "$data")" ]; then
  close_root &
fi
if [ ! -f "$data/myid" ]; then
  echo "${ZOO_SERVER_ID:-1}" > "$data/myid"
fi
restore_log_directory
apply_initial_znodes "$data" run_shell
export ZOO_LOG4J_PROP="${ZOO_LOG_LEVEL:-INFO},CONSOLE"
exec "$@"
