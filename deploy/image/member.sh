#!/usr/bin/env bash
# Usage: member.sh {start|leave|check SIZE|restore [OPTION]...|load TIME FILE [OPTION]...}
#
# One member of an ensemble whose size changes: what the pods of the Helm chart run. A pod NAME-2 is the member with the third number.
#
#   member.sh start         writes the configuration and becomes the server; a member that is new to the ensemble joins it.
#                           While it leads, it admits new pods, and removes the members of pods that were scaled away without leaving
#   member.sh leave         before the end: a member that does not come back leaves the ensemble, a leader hands over
#   member.sh check SIZE    whether the ensemble can be changed to this size; prints the quorum after each step. Exit code 1 when it cannot
#   member.sh restore [OPTION]...   restores the backup on standard input as the user super; see zkTool.sh help restore
#   member.sh load TIME FILE [OPTION]...   while all pods are stopped: restores a backup to the volume of the first one, or prepares that of
#                           another one. Does nothing if the volume has completed a request of this Unix time, or a later one
#
#   ZOO_MEMBER_CONFIG       a directory with zoo.cfg, without server.N entries, and with the file members, the size of the ensemble
#   ZOO_INITIAL_ZNODES      an export file for a new ensemble (znodes.jsonl in that directory, if it exists)
#   ZOO_MEMBER_DOMAIN       members are found at NAME-0.DOMAIN, NAME-1.DOMAIN, ...
#   ZOO_MEMBER_FIRST_ID     the number of the first one (1)
#   ZOO_MEMBER_NAME         the name of this one (the host name)
#   ZOO_MEMBER_PORTS        quorum and election port (2888:3888)
#   ZOO_CLIENT_PORT         [ADDRESS:]PORT for clients without TLS; this script uses it too (2181)
#   ZOO_HEALTH_PORT         the port for metrics, whose /readyz tells whether a member serves (7000)
#   ZOO_SUPER_PASSWORD      of the user super, by which this script changes members; without it, one that only this server knows
#   ZOO_MEMBERS_WANTED      how many members there are to be, for leave (what the StatefulSet says)
#   ZOO_DATA_DIR, ZOO_DATA_LOG_DIR
#   ZOO_MEMBER_VOLUME       the directory that holds both: a member does not begin without data beside that of a server

# The comment above is the help text.
case "${1:-}" in
  -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
esac

set -euo pipefail

image="$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")"
. "$image/common.sh"
bin="$image/../bin"

name="${ZOO_MEMBER_NAME:-${HOSTNAME:-$(hostname)}}"
first="${ZOO_MEMBER_FIRST_ID:-1}"
client="${ZOO_CLIENT_PORT:-2181}"
port="${client##*:}"
address="${client%"$port"}"
address="${address%:}"
health="${ZOO_HEALTH_PORT:-7000}"
data="${ZOO_DATA_DIR:-/data}"
export ZOOCFGDIR="${TMPDIR:-/tmp}/zookeeper-conf"
password_file="$ZOOCFGDIR/super"
joining="$ZOOCFGDIR/joining"
leaving="$ZOOCFGDIR/leaving"
account=/var/run/secrets/kubernetes.io/serviceaccount

ordinal="${name##*-}"
case "$ordinal" in
  "" | *[!0-9]*)
    [ "${1:-}" = check ] || {
      echo "$name: a member's name must end with its ordinal, as in zookeeper-0" >&2
      exit 2
    }
    ordinal=0
    ;;
esac
id=$((first + ordinal))

# The server.N entry of a member, by its ordinal and role.
line() {
  echo "server.$((first + $1))=${name%-*}-$1.$ZOO_MEMBER_DOMAIN:${ZOO_MEMBER_PORTS:-2888:3888}:$2;$client"
}

# The answer of this server to a four-letter word; nothing when there is none.
ask() {
  timeout 5 bash -c 'exec 3<> "/dev/tcp/$1/$2" && printf %s "$3" >&3 && cat <&3' ask "${address:-127.0.0.1}" "$port" "$1" 2> /dev/null || true
}

mode() {
  ask srvr | sed -n 's/^Mode: //p'
}

# The server.N entries of the voters that this server uses.
voting_lines() {
  ask conf | sed -n '/^server\.[0-9]*=[^;]*:participant/p'
}

# Runs a command of PodMain. It ends at once, so that the pod has no second resident JVM.
pod_command() (
  set +eu +o pipefail
  ZOOBINDIR="$bin"
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  . "$bin/zkEnv.sh" >&2 < /dev/null
  select_jars zookit-launchers zookit-wire zookit-json jackson-core
  exec "$JAVA" -Xmx16m -XX:+UseSerialGC -Xint -XX:-UsePerfData -Xlog:disable -cp "$classpath" io.zookit.launchers.PodMain "$@"
)

is_enabled() {
  local value
  value="$(configured "$1")"
  [[ "${value,,}" =~ ^(true|yes|on)$ ]]
}

# Whether clients must authenticate, and can do so with a certificate.
requires_certificate() {
  ! is_enabled sessionRequireClientSASLAuth && is_enabled enforce.auth.enabled && [ -n "$(configured ssl.trustStore.location)" ] &&
    [[ ",$(configured enforce.auth.schemes | tr -d '[:space:]')," == *,x509,* ]]
}

# The pods and the backup job have no token and no SASL login, so the superuser's password must suffice unless they can use a certificate.
exempt_superuser() {
  is_enabled enforce.auth.enabled || is_enabled sessionRequireClientSASLAuth || return 0
  if [ -z "$(configured enforce.auth.exemptSuperuser)" ] && ! requires_certificate; then
    echo "enforce.auth.exemptSuperuser=true" >> "$ZOOCFGDIR/zoo.cfg"
  fi
}

# Sets server and the environment of zkTool.sh for a connection to this server as the user super; the argument has JVM options. JVMFLAGS is cleared
# because it holds the server's options. If clients need a certificate, the server's is used too.
become_super() {
  local tls="" key value
  server="${address:-127.0.0.1}:$port"
  if requires_certificate; then
    server="127.0.0.1:$(configured secureClientPort)"
    tls="-Dzookeeper.client.secure=true -Dzookeeper.ssl.hostnameVerification=false"
    for key in ssl.{keyStore,client.keyStore,trustStore}.{location,type,passwordPath}; do
      value="$(configured "$key")"
      [ -z "$value" ] || tls="$tls -Dzookeeper.$key=$value"
    done
  fi
  ZK_AUTH="digest:super:$(< "$password_file")"
  export ZK_AUTH JVMFLAGS="" CLIENT_JVMFLAGS="$1 $tls ${CLIENT_JVMFLAGS:-}"
}

# Runs "zkTool.sh COMMAND..." against this server.
tool() (
  become_super "-Xmx32m -XX:TieredStopAtLevel=1"
  timeout 60 "$bin/zkTool.sh" "$@" --timeout 10 --server "$server"
)

shell() (
  become_super -Xmx64m
  "$bin/zkCli.sh" -server "$server" "$@"
)

# The tool shares the container's memory with the server.
restore() {
  if [ "${ZK_SERVER_HEAP:-}" = omit ]; then
    become_super -XX:MaxRAMPercentage=15
  else
    become_super "-Xmx$((${ZK_SERVER_HEAP:-1000} / 4 + 32))m"
  fi
  exec "$bin/zkTool.sh" restore - --server "$server" "$@"
}

# Prints ZOO_SUPER_PASSWORD without what editors add to the file of a Secret: a byte order mark and final line breaks. The chart's backup.sh reads
# it by the same rule. If nothing remains, prints a random password, so that the superuser never has an empty one.
super_password() {
  local LC_ALL=C password="${ZOO_SUPER_PASSWORD:-}"
  password="${password#$'\357\273\277'}"
  while [[ "$password" == *[$'\r\n'] ]]; do
    password="${password%?}"
  done
  if [ -n "$password" ]; then
    printf '%s' "$password"
  else
    [ -z "${ZOO_SUPER_PASSWORD:-}" ] || echo "ZOO_SUPER_PASSWORD is an empty line; using a random password. Put a password into the Secret" >&2
    head -c 24 /dev/urandom | base64
  fi
}

# How many members there are, this one among them.
size() {
  local size
  size="$(< "$ZOO_MEMBER_CONFIG/members")"
  [ "$size" -gt "$ordinal" ] || size=$((ordinal + 1))
  echo "$size"
}

write_configuration() {
  local place size algorithm digest
  size="$(size)"
  algorithm="$(ZOOCFGDIR="$ZOO_MEMBER_CONFIG" configured DigestAuthenticationProvider.digestAlg)"
  digest="$(printf %s "super:$(< "$password_file")" | pod_command digest "${algorithm:-SHA1}")" || exit 2
  cat "$ZOO_MEMBER_CONFIG/zoo.cfg"
  echo
  echo "dataDir=$data"
  [ -z "${ZOO_DATA_LOG_DIR:-}" ] || echo "dataLogDir=$ZOO_DATA_LOG_DIR"
  echo "reconfigEnabled=true"
  echo "DigestAuthenticationProvider.superDigest=$digest"
  for ((place = 0; place < size; place++)); do
    line "$place" participant
  done
}

write_id() {
  if [ ! -f "$data/myid" ]; then
    echo "$id" > "$data/myid"
  elif [ "$(tr -d '[:space:]' < "$data/myid")" != "$id" ]; then
    echo "$data belongs to server $(< "$data/myid"), but $name is server $id: set ZOO_MEMBER_FIRST_ID to the number of the first server" >&2
    exit 2
  fi
}

load() {
  local record="$data/restore-request" command=(prepare-member) code=0
  umask 077
  refuse_another_place
  if [ -s "$record" ] && [ "$(< "$record")" -ge "$1" ]; then
    echo "The volume of $name has already completed this restore, or a later one; nothing was changed"
    return 0
  fi
  mkdir -p "$ZOOCFGDIR" "$data"
  super_password > "$password_file"
  generate_configuration
  write_id
  umask 022
  [[ " ${*:3} " != *" --set-aside "* ]] || command+=(--set-aside)
  [ "$ordinal" != 0 ] || command=(restore "${@:2}" --data)
  "$bin/zkTool.sh" "${command[@]}" "$ZOOCFGDIR/zoo.cfg" || code=$?
  # With 1, the data may have been replaced too.
  if [ "$code" -le 1 ]; then
    echo "$1" > "$record"
    sync "$record"
  fi
  return "$code"
}

start() {
  umask 077
  refuse_another_place
  mkdir -p "$ZOOCFGDIR" "$data"
  super_password > "$password_file"
  await_others
  generate_configuration
  exempt_superuser
  write_id
  restore_log_directory
  umask 022
  [ ! -e "$ZOO_MEMBER_CONFIG/znodes.jsonl" ] || : "${ZOO_INITIAL_ZNODES:=$ZOO_MEMBER_CONFIG/znodes.jsonl}"
  apply_initial_znodes "$data" shell
  rm -f "$leaving" "$joining"
  if [ "$(grep -c '^server\.' "$ZOOCFGDIR/zoo.cfg")" -gt 1 ]; then
    touch "$joining"
    (
      trap 'rm -f "$joining"' EXIT
      join
    ) &
    supervise_members &
  else
    end_when_others_come &
  fi
  exec "$bin/zkServer.sh" start-foreground
}

has_data() {
  local found
  found="$(folders has-data "$data" "${ZOO_DATA_LOG_DIR:-$data}")" || exit 3
  [ "$found" = true ]
}

# With another directory than before, a member would begin without its data, and a server alone would serve an empty tree.
refuse_another_place() {
  local volume="${ZOO_MEMBER_VOLUME:-}" other place
  if [ -z "$volume" ] || [ -f "$data/myid" ] || has_data; then
    return 0
  fi
  # What this user may not read, such as lost+found, is no server's.
  other="$(find "$volume" -maxdepth 5 -name myid -type f -print -quit 2> /dev/null || true)"
  [ -n "$other" ] || return 0
  place="${other%/myid}"
  place="${place#"$volume"}"
  echo "$data holds no data, and ${other%/myid} in the same volume belongs to server $(< "$other"). To use that data, set persistence.directory of the" \
    "chart to \"${place#/}\"; to start without it, remove $other first" >&2
  exit 2
}

# What the server at a place is: member, alone, or nothing when it does not answer. Only members listen for votes, which counts where a network
# policy closes the port for metrics.
standing() {
  local numbers votes="${ZOO_MEMBER_PORTS:-2888:3888}"
  numbers="$(page "$1" /metrics)"
  case "$numbers" in
    *$'\n'"quorum_size "*) echo member ;;
    *$'\n'"znode_count "*) echo alone ;;
    *)
      if timeout 5 bash -c 'exec 3<> "/dev/tcp/$0/$1"' "${name%-*}-$1.$ZOO_MEMBER_DOMAIN" "${votes##*:}" 2> /dev/null; then
        echo member
      fi
      ;;
  esac
}

# Members without data would begin an ensemble of their own beside a first one that still is a server alone, or has not started yet. So one
# without data starts after another member. The first one waits for none, and none waits for it for ever unless it was seen alone.
await_others() {
  local place first=""
  if [ "$ordinal" = 0 ] || has_data; then
    return 0
  fi
  trap 'exit 143' TERM
  while true; do
    for ((place = 0; place < $(size); place++)); do
      if [ "$place" != "$ordinal" ]; then
        case "$(standing "$place")" in
          member) return 0 ;;
          alone)
            [ -n "$first" ] || echo "${name%-*}-$place is a standalone server: server $id waits until it has restarted as a member. That follows from helm" \
              "upgrade within minutes, or at once from kubectl delete pod ${name%-*}-$place"
            first="$place"
            ;;
        esac
      fi
    done
    if [ -z "$first" ] && [ "$SECONDS" -ge 300 ]; then
      echo "no other member responds: server $id starts without data"
      return 0
    fi
    sleep 1
  done
}

# A server alone becomes a member by another start, which the pod's container does by itself.
end_when_others_come() {
  local server="$$"
  while kill -0 "$server" 2> /dev/null; do
    if [ "$(size)" -gt 1 ]; then
      echo "server $id is stopping in order to restart as an ensemble member"
      kill "$server"
      return 0
    fi
    sleep 2
  done
}

# Gives this member a vote, once it has the data. Members of the first start have theirs from the beginning. A rolling restart does not apply
# edited entries, so a changed client address needs a reconfiguration too.
join() {
  local server="$$" counted own
  while kill -0 "$server" 2> /dev/null && [ ! -e "$leaving" ]; do
    sleep 1
    [ ! -e "$leaving" ] || return 0
    [ -n "$(mode)" ] || continue
    counted="$(voting_lines)"
    # Without an answer nothing is known.
    [ -n "$counted" ] || continue
    own="$(sed -n "s/^server\.$id=//p" <<< "$counted")"
    if [ -z "$own" ]; then
      echo "server $id joins the ensemble"
    elif is_for_clients_at "$own" "$client"; then
      return 0
    else
      echo "server $id now accepts clients at $client"
    fi
    if tool member add --replace "$(line "$ordinal" participant)"; then
      return 0
    fi
  done
}

# Whether the line of a member has this [ADDRESS:]PORT for clients. Without an address it is any.
is_for_clients_at() {
  local stored="${1##*;}"
  [ "${stored#0.0.0.0:}" = "${2#0.0.0.0:}" ]
}

# Sets replicas to the StatefulSet's replica count, or to nothing if that is unknown. Only a changed response needs a JVM.
read_replicas() {
  local host="${KUBERNETES_SERVICE_HOST:-}" scale
  replicas=""
  [ -r "$account/token" ] || return 0
  case "$host" in *:*) host="[$host]" ;; esac
  scale="$(wget -q -T 5 -t 2 -O - --ca-certificate="$account/ca.crt" --header="Authorization: Bearer $(< "$account/token")" \
    "https://$host:$KUBERNETES_SERVICE_PORT/apis/apps/v1/namespaces/$(< "$account/namespace")/statefulsets/${name%-*}/scale")" || return 0
  if [ "$scale" != "${parsed_scale:-}" ]; then
    replicas="$(pod_command replicas <<< "$scale")" || return 0
    parsed_scale="$scale" parsed_replicas="$replicas"
  fi
  replicas="${parsed_replicas:-}"
}

# Prints the highest ordinal of a pod that is a voter or an observer. Members outside the StatefulSet are ignored.
last_member() {
  local entry
  ask conf | while IFS= read -r entry; do
    if [[ "$entry" =~ ^server\.([0-9]+)="${name%-*}"-([0-9]+)\."$ZOO_MEMBER_DOMAIN"[:.] ]] && ((BASH_REMATCH[1] == first + BASH_REMATCH[2])); then
      echo "${BASH_REMATCH[2]}"
    fi
  done | sort -n | tail -n 1
}

# If the ensemble protects data, a new pod waits without data. It cannot add itself, because its superuser may be valid only on its own server. A
# reconfiguration with an impossible version changes nothing, but lets the pod prove its membership at its address.
admit_new_pods() {
  local waiting place response
  for waiting in $(ask memb | sed -n 's/^outsider\.\([0-9]\{1,9\}\)=unlisted$/\1/p'); do
    place=$((waiting - first))
    if [ "$place" -ge 0 ] && [ "$(standing "$place")" = member ]; then
      echo "server $waiting waits without data; admitting it"
      response="$(shell reconfig -v 7fffffffffffffff -add "$(line "$place" participant)" 2>&1)" || true
      [[ "$response" == *"version No is not valid"* ]] || echo "server $waiting could not be admitted; retrying: $response" >&2
    fi
  done
}

# A container that is not running gets no preStop hook, so it cannot leave. In Kubernetes only the StatefulSet determines the size, because the
# ConfigMap is updated late, and never after kubectl scale.
supervise_members() {
  local server="$$" last size warned=""
  while sleep 5 && kill -0 "$server" 2> /dev/null && [ ! -e "$leaving" ]; do
    [ "$(mode)" = leader ] || continue
    admit_new_pods
    last="$(last_member)"
    if [ -z "$last" ] || [ "$last" = "$ordinal" ] || ready "$last"; then
      continue
    fi
    if [ -r "$account/token" ]; then read_replicas; size="$replicas"; else size="$(cat "$ZOO_MEMBER_CONFIG/members" || true)"; fi
    if [ -z "$size" ]; then
      [ -n "$warned" ] || echo "server $((first + last)) is not serving, and the replica count is 0 or cannot be read; it stays a member" >&2
      warned=yes
      continue
    fi
    warned=""
    if [ "$size" -gt 1 ] && [ "$last" -ge "$size" ]; then
      echo "server $((first + last)) is not serving, and there are only $size replicas; removing it from the ensemble"
      # The tool cannot check the other members if their client ports are closed. The leader still rejects a membership without a quorum.
      tool member remove --force "$((first + last))" || echo "server $((first + last)) could not be removed; retrying" >&2
    fi
  done
}

# What is said here goes to the log of the pod.
leave() {
  local size
  if [ -w /proc/1/fd/1 ]; then
    exec > /proc/1/fd/1 2>&1
  fi
  [ -n "$(mode)" ] || return 0
  [ -n "${ZOO_MEMBERS_WANTED:-}" ] || read_replicas
  size="${ZOO_MEMBERS_WANTED:-$replicas}"
  # With none left, or with the StatefulSet gone, all members end together: who leads does not matter then.
  if [ "${size:-0}" -le 1 ]; then
    return 0
  elif [ "$ordinal" -ge "$size" ]; then
    leave_for_good
  elif [ "$(mode)" = leader ]; then
    tool move-leader || echo "server $id stops as the leader; the others elect a new one" >&2
  fi
}

# A member that is still joining would join again after it has left.
stop_joining() {
  local tenths=0
  touch "$leaving"
  while [ -e "$joining" ] && [ "$tenths" -lt 300 ]; do
    sleep 0.1
    tenths=$((tenths + 1))
  done
}

leave_for_good() {
  local counted try
  stop_joining
  for try in 1 2 3 4 5 6 7 8 9 10; do
    counted="$(voting_lines)"
    if [ -n "$counted" ] && ! grep -q "^server\.$id=" <<< "$counted"; then
      return 0
    fi
    echo "server $id leaves the ensemble"
    # The pod ends in any case. The leader still rejects a membership without a quorum.
    if tool member remove --force "$id"; then
      return 0
    fi
    sleep 1
  done
  echo "server $id could not leave; the leader removes it after it has stopped" >&2
}

# What a member answers to a request for a page, by its place.
page() {
  timeout 5 bash -c 'exec 3<> "/dev/tcp/$1/$2" && printf "GET %s HTTP/1.0\r\nHost: %s\r\n\r\n" "$3" "$1" >&3 && cat <&3' page \
    "${name%-*}-$1.$ZOO_MEMBER_DOMAIN" "$health" "$2" 2> /dev/null || true
}

ready() {
  page "$1" /readyz | head -n 1 | grep -q ' 200 '
}

check() {
  pod_command check "$(cat "$ZOO_MEMBER_CONFIG/members" 2> /dev/null || echo "$1")" "$1" "$first" "http://${name%-*}-{}.$ZOO_MEMBER_DOMAIN:$health"
}

case "${1:-}" in
  start | leave) "$1" ;;
  check) check "$2" ;;
  restore | load) "$@" ;;
  *)
    echo "Usage: $0 {start|leave|check SIZE|restore [OPTION]...|load TIME FILE [OPTION]...}" >&2
    exit 2
    ;;
esac
