#!/usr/bin/env bash
# Usage: zkSetup.sh COMMAND [--dir DIR]
#
# Prepares an ensemble with TLS and enforced authentication in DIR (default ./ensemble). It needs openssl, and overwrites no file.
#
#   ensemble HOST...   creates a CA, and a directory for each member and for the operator
#     --in-place       the members run in those directories, each with its own ports, instead of /etc/zookit and /var/lib/zookit
#
# Once the ensemble is running:
#
#   protect            makes / and /zookeeper read-only for everyone but the superuser, if they are still open
#   application NAME   issues a client certificate, after running protect if you have not
#   member HOST        creates the directory of an additional member
#
# See docs/operate/secure-setup.md. Exit codes: 0 success, 1 failure, 2 invalid invocation.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

set -eo pipefail
umask 077
unset CDPATH
bin="$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}" 2> /dev/null || echo "${BASH_SOURCE[0]}")")" && pwd -P)"

fail() {
  echo "$2" >&2
  exit "$1"
}

# Creates the directory that the command fills, and removes it again if the command fails.
create_output() {
  [ ! -e "$1" ] || fail 1 "$1 already exists, and is not overwritten."
  mkdir -p "$(dirname "$1")"
  mkdir "$1"
  output="$1"
  trap '[ -n "$finished" ] || rm -rf "$output"' EXIT
}

# Runs openssl, and shows its messages only if it fails.
ssl() {
  local messages
  messages="$(openssl "$@" 2>&1)" || fail 1 "$messages"
}

# Arguments: the directory, the common name, the alternative name, the extended key usage.
issue() {
  cp "$ca/ca.crt" "$1"
  printf '%s\n' "subjectAltName=$3" "extendedKeyUsage=$4" basicConstraints=CA:FALSE authorityKeyIdentifier=keyid > "$1/extensions"
  ssl req -config "$ca/openssl.cnf" -newkey rsa:2048 -nodes -sha256 -subj "/CN=$2" -keyout "$1/tls.key" -out "$1/request"
  ssl x509 -req -in "$1/request" -extfile "$1/extensions" -CA "$ca/ca.crt" -CAkey "$ca/ca.key" -set_serial "0x$(openssl rand -hex 16)" \
    -days 825 -sha256 -out "$1/tls.crt"
  rm "$1/request" "$1/extensions"
}

# Without an alternative name, the common name would count as a host name, and could match a member's.
issue_client() {
  issue "$directory/$1" "$1" DNS:client.invalid clientAuth
  cat "$directory/$1"/tls.{key,crt} > "$directory/$1/keystore.pem"
}

# Arguments: the standard port, the server id.
port() {
  if [ -e "$ca/in-place" ]; then echo $(($1 + $2 - 1)); else echo "$1"; fi
}

server_line() {
  echo "server.$1=$2:$(port 2888 "$1"):$(port 3888 "$1");$(port 2281 "$1")"
}

# Arguments: the server id, the host, all server lines.
write_member() {
  local home="$directory/server-$1" type=DNS etc=/etc/zookit var=/var/lib/zookit line other
  mkdir -p "$home"/{conf/tls,data/version-2,log/version-2}
  if [ -e "$ca/in-place" ]; then
    var="$(cd "$home" && pwd)" etc="$var/conf"
    ! LC_ALL=C grep -qE '[^ -~]|[\]' <<< "$var" || fail 2 "--in-place needs a path in ASCII without backslashes. Choose another --dir."
    printf 'ZOO_LOG_DIR=%q\n' "$var/logs" > "$home/conf/zookeeper-env.sh"
  else
    for other in "$directory"/server-*; do
      if grep -qsiF "server.${other##*-}=$2:" "$other/conf/zoo.cfg"; then
        fail 2 "$other is already for $2. Reuse it for a rebuilt host. Several members on one host need \"ensemble --in-place\"."
      fi
    done
  fi
  [[ "$2" == *[!0-9.]* ]] || type=IP
  issue "$home/conf/tls" "${2:0:64}" "$type:$2" serverAuth,clientAuth
  cp "$ca/secret" "$home/conf"
  echo "$1" > "$home/data/myid"
  while IFS= read -r line; do
    case "$line" in
      server.1=*) echo "$3" ;;
      server.*) ;;
      secureClientPort=* | admin.serverPort=*) echo "${line%=*}=$(port "${line#*=}" "$1")" ;;
      *=/etc/zookit/*) echo "${line%%=*}=$etc${line#*=/etc/zookit}" ;;
      *=/var/lib/zookit/*) echo "${line%%=*}=$var${line#*=/var/lib/zookit}" ;;
      *) printf '%s\n' "$line" ;;
    esac
  done < "$ca/zoo.cfg" > "$home/conf/zoo.cfg"
  echo "$home: for $2"
}

create_ca() {
  printf '%s\n' '[req]' distinguished_name=name '[name]' '[authority]' basicConstraints=critical,CA:TRUE \
    keyUsage=critical,keyCertSign,cRLSign subjectKeyIdentifier=hash > "$ca/openssl.cnf"
  ssl req -config "$ca/openssl.cnf" -x509 -extensions authority -newkey rsa:2048 -nodes -sha256 -days 3650 \
    -subj "/CN=zookit-ca-$(openssl rand -hex 4)" -keyout "$ca/ca.key" -out "$ca/ca.crt"
}

ensemble() {
  local id lines="" servers="" digest
  create_output "$directory"
  mkdir "$ca" "$directory/operator"
  [ -z "$in_place" ] || touch "$ca/in-place"
  create_ca
  openssl rand -hex 32 > "$ca/secret"
  openssl rand -hex 16 > "$directory/operator/password"
  digest="super:$(printf 'super:%s' "$(< "$directory/operator/password")" | openssl sha1 -binary | openssl base64)"
  cat "$bin/../conf/zoo_production.cfg" > "$ca/zoo.cfg"
  printf '%s\n' "" "# The superuser's password is in the operator's directory." "DigestAuthenticationProvider.superDigest=$digest" >> "$ca/zoo.cfg"
  [ ! -d "${ZOOPLUGINDIR:-$bin/../plugins}/console" ] || echo "management.console.users=$digest" >> "$ca/zoo.cfg"
  for ((id = 1; id <= $#; id++)); do
    lines+="$(server_line "$id" "${!id}")"$'\n'
    servers+="${servers:+,}${!id}:$(port 2281 "$id")"
  done
  for ((id = 1; id <= $#; id++)); do
    write_member "$id" "${!id}" "${lines%?}"
  done
  issue_client operator
  cat > "$directory/operator/env.sh" << END
# Source this file in Bash or Zsh to run zkCli.sh and zkTool.sh as the superuser.
export ZK_SERVER=$servers
export ZK_CERT="\$(CDPATH= cd "\$(dirname "\${BASH_SOURCE:-\$0}")" > /dev/null && pwd)"
export ZK_CACERT="\$ZK_CERT/ca.crt" ZK_AUTH="digest:super:\$(cat "\$ZK_CERT/password")"
unset ZK_KEY ZK_TOKEN_FILE
END
  echo "$directory/operator: for you; source env.sh to use the tools"
  echo "$ca: issues further certificates; keep it private"
  echo "Next, start the members as in docs/operate/secure-setup.md, and run: zkSetup.sh protect --dir $directory"
}

# Runs a command of zkCli.sh as the superuser.
cli() (
  # shellcheck source=/dev/null
  . "$directory/operator/env.sh" || exit
  "$bin/zkCli.sh" -timeout 10000 "$@" || fail 1 "This command needs the running ensemble at $ZK_SERVER."
)

protect() {
  local path acl
  for path in / /zookeeper /zookeeper/quota; do
    acl="$(cli getAcl "$path")"
    if [[ "$acl" == *"'world,'anyone"$'\n: cdrwa'* ]]; then
      # Quotas may already exist below their directory.
      if [ "$path" = /zookeeper/quota ]; then cli setAcl -R "$path" world:anyone:r; else cli setAcl "$path" world:anyone:r; fi > /dev/null
      echo "$path is now read-only for applications"
    fi
  done
  touch "$ca/protected"
}

application() {
  create_output "$directory/$1"
  [ -e "$ca/protected" ] || protect
  issue_client "$1"
  echo "$output: for the application, whose identity is x509:CN=$1"
}

member() {
  local id=1 lines
  lines="$(cli get -o - /zookeeper/config | grep '^server\.')"
  while [ -e "$directory/server-$id" ] || [[ "$lines" == *"server.$id="* ]]; do
    id=$((id + 1))
  done
  create_output "$directory/server-$id"
  write_member "$id" "$1" "$lines"$'\n'"$(server_line "$id" "$1")"
  echo "Next, start it, and run: zkTool.sh member add '$(server_line "$id" "$1")'"
}

directory=ensemble in_place="" finished="" words=()
while [ $# -gt 0 ]; do
  case "$1" in
    -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
    --dir) directory="${2:-}" && [ $# -gt 1 ] && shift ;;
    --dir=*) directory="${1#*=}" ;;
    --in-place) in_place=yes ;;
    *)
      LC_ALL=C grep -qx '[A-Za-z0-9][A-Za-z0-9._-]*' <<< "$1" || fail 2 "$1 is not an option, a name or an IPv4 address. See zkSetup.sh --help."
      words+=("$1")
      ;;
  esac
  shift
done
directory="${directory%/}"
[[ "$directory" == [!-]* ]] || fail 2 "--dir needs a directory."
ca="$directory/ca"
case "${words[0]}" in
  protect | application | member) [ -d "$ca" ] || fail 1 "$directory was not created by \"zkSetup.sh ensemble\". Specify that directory with --dir." ;;
esac
case "${words[0]}:${#words[@]}" in
  ensemble:1) fail 2 "Specify the host of each member." ;;
  ensemble:*) ensemble "${words[@]:1}" ;;
  protect:1) protect ;;
  application:2) application "${words[1]}" ;;
  member:2) member "${words[1]}" ;;
  *) fail 2 "Usage: zkSetup.sh {ensemble [--in-place] HOST...|protect|application NAME|member HOST} [--dir DIR]" ;;
esac
finished=yes
