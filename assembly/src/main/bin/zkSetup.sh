#!/usr/bin/env bash
# Usage: zkSetup.sh COMMAND [--dir DIR]
#
# Prepares an ensemble with TLS and enforced authentication in DIR (default ./ensemble). It needs openssl.
#
#   ensemble HOST...   creates a CA, and a directory for each member and for the operator
#     --in-place       the members run in those directories, each with its own ports, instead of /etc/zookit and /var/lib/zookit
#
# Once the ensemble is running:
#
#   protect            makes / and /zookeeper read-only for everyone but the superuser, if they are still open
#   application NAME   issues a client certificate, after running protect if you have not
#   member HOST        creates the directory of an additional member, with the settings of a running one
#   renew [NAME...]    renews the certificates of these directories of DIR, or of all, and the revocation list
#   revoke NAME...     revokes every certificate that was issued for a directory; NAME can also be a certificate's file
#   replace-ca STEP    replaces the CA in three steps; install the changed files after each:
#     trust [KEY CERT] adds a new CA, or the one in these files, to all trust stores
#     issue            renews all certificates with it
#     retire           removes the other CAs from the trust stores
#
# See docs/operate/secure-setup.md and certificates.md. Exit codes: 0 success, 1 failure, 2 invalid invocation.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

set -eo pipefail
shopt -s nullglob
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
}

# Reports a part of the command that cannot be done. The other parts continue.
skip() {
  echo "$1" >&2
  exit_code=1
}

matches() {
  local LC_ALL=C
  [[ "$1" =~ ^($2)$ ]]
}

check_host() {
  local octet='(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])' label='[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?'
  if matches "$1" '[0-9.]+'; then
    matches "$1" "(${octet}[.]){3}$octet" || fail 2 "$1 is not an IPv4 address, which has four numbers from 0 to 255 without leading zeros."
    ((${1%%.*} > 0 && ${1%%.*} < 224)) || fail 2 "$1 is not the address of a host. Specify the address at which clients reach the member."
  elif [[ "$1" == *_* ]]; then
    fail 2 "$1 has an underscore, and Java accepts no certificate for such a host name. Use another name or the IPv4 address."
  elif ! matches "$1" "(${label}[.])*$label" || [ "${#1}" -gt 253 ]; then
    fail 2 "\"$1\" is not a host name or an IPv4 address. Separate hosts with spaces, and omit ports and final dots."
  fi
}

# Runs openssl, and shows its messages only if it fails.
ssl() {
  local messages
  messages="$(openssl "$@" 2>&1)" || fail 1 "$messages"
}

# Prints the directory with the key and certificate of a member or client.
tls_directory() {
  if [ -d "$directory/$1/conf/tls" ]; then echo "$directory/$1/conf/tls"; else echo "$directory/$1"; fi
}

# Arguments: an option of openssl x509, the certificate.
field() {
  openssl x509 -noout "$1" -in "$2" | sed '1s/^[A-Za-z]*= *//'
}

key_id() {
  field -pubkey "$1" | openssl sha1 | sed 's/.* //'
}

is_from_current_ca() {
  [ "$(field -issuer "$1")" = "$(field -subject "$ca/ca.crt")" ]
}

is_certificate() {
  field -serial "$1" > /dev/null 2>&1
}

is_revoked() {
  is_certificate "$1" && grep -qsw "$(field -serial "$1")" "$ca/index.txt"
}

# Arguments: a name, one of its certificates.
record_path() {
  echo "$ca/issued/$1/$(key_id "$2").$(field -serial "$2").crt"
}

# Keeps a copy of a certificate, because it stays valid after its renewal and must be revoked too.
record() {
  mkdir -p "$ca/issued/$1"
  cp "$2" "$(record_path "$1" "$2")"
}

# Returns whether this script issued a certificate, possibly with an earlier CA. Release 1.2.0 kept no records.
is_own() {
  [ -e "$(record_path "$1" "$2")" ] || is_from_current_ca "$2" || [[ "$(field -issuer "$2")" == *zookit-ca-* ]]
}

# Arguments: a trust store, a certificate with its chain. Java also trusts a CA that is not a root; LibreSSL lacks that option.
trusts() {
  openssl verify -CAfile "$1" -untrusted "$2" "$2" || openssl verify -partial_chain -CAfile "$1" -untrusted "$2" "$2"
} > /dev/null 2>&1

# Prints the first trust store of the operator and the members that refuses a certificate.
refusing_store() {
  local store
  for store in "$directory"/{operator,server-*/conf/tls}/ca.crt; do
    if [ -e "$store" ] && ! trusts "$store" "$1"; then echo "$store" && return; fi
  done
}

# Signs $work/request, and writes $work/tls.crt. Arguments: the alternative names, the extended key usage.
sign() {
  local store
  printf '%s\n' "subjectAltName=$1" "extendedKeyUsage=$2" basicConstraints=CA:FALSE authorityKeyIdentifier=keyid > "$work/extensions"
  ssl x509 -req -in "$work/request" -extfile "$work/extensions" -CA "$ca/ca.crt" -CAkey "$ca/ca.key" -set_serial "0x$(openssl rand -hex 16)" \
    -days 825 -sha256 -out "$work/tls.crt"
  # Peers need the chain of an intermediate CA.
  is_from_current_ca "$ca/ca.crt" || cat "$ca/ca.crt" >> "$work/tls.crt"
  store="$(refusing_store "$work/tls.crt")"
  [ -z "$store" ] || fail 1 "$store would refuse a certificate for $1 from $ca. $own_ca_advice"
}

# Prints why the CA cannot issue certificates for this ensemble, if it cannot.
ca_obstacle() {
  local store
  if [ ! -e "$ca/ca.key" ] || [ ! -e "$ca/ca.crt" ]; then
    echo "$ca lacks ca.key or ca.crt. $own_ca_advice"
  elif ! openssl x509 -checkend 0 -noout -in "$ca/ca.crt" > /dev/null; then
    echo "$ca/ca.crt has expired. See \"Replace the CA\" in docs/operate/certificates.md."
  else
    store="$(refusing_store "$ca/ca.crt")"
    [ -z "$store" ] || echo "$store does not trust $ca/ca.crt, so the ensemble would refuse its certificates. $own_ca_advice"
  fi
}

require_ca() {
  local obstacle
  require_setup
  obstacle="$(ca_obstacle)"
  [ -z "$obstacle" ] || fail 1 "$obstacle"
}

# Connects with the certificate in $work, because the members' trust stores can differ from the copies here. Unreachable members are ignored.
require_acceptance() (
  # shellcheck source=/dev/null
  . "$directory/operator/env.sh"
  report="$(ZK_CERT="$work" "$bin/zkTool.sh" status --timeout 10 2>&1)" || true
  refusal='alert: (bad_certificate|certificate_required|unknown_ca)'
  # A single member with a wrong certificate must not prevent its renewal.
  [[ "$report" == *" serving "* ]] || refusal+='|PKIX path building failed'
  ! grep -E "$refusal" <<< "$report" >&2 ||
    fail 1 "The running ensemble does not use the CA in $ca. If that CA is new, install ca.crt on every member first. $own_ca_advice"
)

require_usable_ca() {
  require_ca
  issue_client operator
  require_acceptance
}

# Copies the key and certificate from $work to the directory of a member or client.
deliver() {
  local tls
  tls="$(tls_directory "$1")"
  record "$1" "$work/tls.crt"
  cp "$work"/tls.{key,crt} "$tls"
  [ "$tls" != "$directory/$1" ] || cat "$tls"/tls.{key,crt} > "$tls/keystore.pem"
}

# Creates a key and certificate in $work. Arguments: the common name, then those of sign.
issue() {
  ssl req -config "$ca/openssl.cnf" -newkey rsa:2048 -nodes -sha256 -subj "/CN=$1" -keyout "$work/tls.key" -out "$work/request"
  sign "$2" "$3"
}

# Without an alternative name, the common name would count as a host name, and could match a member's.
issue_client() {
  issue "$1" DNS:client.invalid clientAuth
}

issue_member() {
  local names="DNS:$1"
  [[ "$1" == *[!0-9.]* ]] || names="IP:$1"
  [ "$1" != localhost ] || names+=,IP:127.0.0.1,IP:::1
  issue "${1:0:64}" "$names" serverAuth,clientAuth
}

can_revoke() {
  [ -e "$ca/ca.key" ] && [[ "$(field -purpose "$ca/ca.crt")" == *"CRL signing : Yes"* ]]
}

# Runs openssl ca, whose database has only the revoked certificates.
ssl_ca() (
  cd "$ca"
  touch index.txt
  [ -e crlnumber ] || echo 01 > crlnumber
  printf '%s\n' '[zookit]' database=index.txt crlnumber=crlnumber unique_subject=no default_md=sha256 crl_extensions=list \
    '[list]' authorityKeyIdentifier=keyid > "$work/ca.cnf"
  ssl ca -config "$work/ca.cnf" -name zookit -cert ca.crt -keyfile ca.key "$@"
)

# Prints the revocation lists of a file, except that of the current CA. Fails if openssl, which reads only the first list of its input, would miss one.
other_lists() {
  local list issuer pem="$1"
  rm -f "$work"/list.*
  if [ "$(LC_ALL=C tr -dc '\000-\010' < "$1" | wc -c)" -gt 0 ]; then
    pem="$work/converted"
    openssl crl -inform DER -in "$1" -out "$pem" && openssl crl -in "$pem" -outform DER | cmp -s - "$1" || return 1
  fi
  work="$work" awk '{ file = ENVIRON["work"] "/list." (1000 + n); print > file } /^-----END/ { close(file); n++ }' < "$pem" || return 1
  for list in "$work"/list.*; do
    grep -qE -e '-BEGIN |[A-Za-z0-9+/]{64}' "$list" || continue
    [ "$(grep -c -e '-BEGIN ' "$list")" -eq 1 ] && issuer="$(openssl crl -noout -issuer -in "$list")" || return 1
    [ "$issuer" = "$(openssl crl -noout -issuer -in "$work/ca.crl")" ] || cat "$list" || return 1
  done
}

# The list is valid for longer than any certificate that it covers.
write_revocation_lists() {
  local store tls
  ssl_ca -gencrl -crldays 3650 -out "$work/ca.crl"
  for store in "$directory"/*/{conf/tls/,}ca.crt; do
    tls="${store%/*}"
    if { [ ! -s "$tls/ca.crl" ] || other_lists "$tls/ca.crl"; } > "$work/lists" 2> /dev/null; then
      cat "$work/lists" "$work/ca.crl" > "$tls/ca.crl"
    else
      skip "$tls/ca.crl was not updated: it must contain only revocation lists in PEM, or a single one in DER. Convert it, and repeat the command."
    fi
  done
}

# Arguments: the standard port, the server id.
port() {
  if [ -e "$ca/in-place" ]; then echo $(($1 + $2 - 1)); else echo "$1"; fi
}

server_line() {
  echo "server.$1=$2:$(port 2888 "$1"):$(port 3888 "$1")${client_ports:+;$(port 2281 "$1")}"
}

is_port() {
  matches "$1" '(clientPort|secureClientPort|admin.serverPort|metricsProvider.https?Port|observerMasterPort)=[1-9][0-9]*'
}

is_membership() {
  matches "$1" '((server|group|weight)[.][0-9]+|version|dynamicConfigFile|peerType)=.*'
}

# Arguments: USER:PASSWORD.
digest_of() {
  echo "${1%%:*}:$(printf %s "$1" | openssl sha1 -binary | openssl base64)"
}

# Handles a secret, which a server does not reveal. Arguments: the key, the digest that the ensemble has just accepted from the operator.
adopt_secret() {
  local kept
  kept="$(key="$1=" awk 'index($0, ENVIRON["key"]) == 1' "$work/zoo.cfg")"
  if [[ -z "$kept" || ("$kept" == *[=,]super:* && "$kept" != *"$2"*) ]]; then
    remove_setting "$1"
    skip "The new zoo.cfg lacks $1, whose value the members do not reveal. Copy it from one of them."
  elif [[ "$1" != *.superDigest ]]; then
    echo "$1 has the value in $ca/zoo.cfg, because the members do not reveal theirs. If you have changed it, copy it from one of them." >&2
  fi
}

remove_setting() {
  key="$1=" awk 'index($0, ENVIRON["key"]) != 1' "$work/zoo.cfg" > "$work/others"
  mv "$work/others" "$work/zoo.cfg"
}

# Writes $work/zoo.cfg: the template of the setup, with the settings of a running member. Names those that cannot be copied.
adopt_settings() {
  local settings id home="" line key value digest
  cp "$ca/zoo.cfg" "$work/zoo.cfg"
  if ! settings="$(as_operator zkTool.sh settings)"; then
    skip "The members' settings cannot be read, so the new zoo.cfg has those of $ca/zoo.cfg. Add any later changes to it."
    return
  fi
  id="${settings%%$'\n'*}"
  matches "$id" '[0-9]+' || fail 1 "zkTool.sh has printed \"$id\" instead of a server id."
  # shellcheck source=/dev/null
  digest="$(. "$directory/operator/env.sh" && digest_of "${ZK_AUTH#digest:}")"
  ! grep -q 'digestAlg=.*[2-9]' <<< "$settings" || digest=unknown
  [ ! -e "$ca/in-place" ] || home="$(cd "$directory" && pwd)/server-$id"
  while IFS= read -r line; do
    if [[ "$line" != [!#]*=* || "$settings" == *$'\n'"${line%%=*}="* ]] || is_membership "$line"; then printf '%s\n' "$line"; fi
  done < "$ca/zoo.cfg" > "$work/zoo.cfg"
  while IFS= read -r line; do
    key="${line%%=*}" value="${line#*=}"
    # The template has the ports of server 1, and the standard directories.
    if is_port "$line"; then value=$((value - $(port 0 "$id"))); fi
    [[ -z "$home" || "$value" != "$home"/conf/* ]] || value="/etc/zookit${value#"$home"/conf}"
    [[ -z "$home" || "$value" != "$home"/* ]] || value="/var/lib/zookit${value#"$home"}"
    # zkServer.sh sets the keys for the log.
    if is_membership "$line" || matches "$key" 'log[.](dir|file)|root[.]logger' || grep -qxF -e "$key=$value" "$work/zoo.cfg"; then
      continue
    elif [ "$value" = '***' ]; then
      adopt_secret "$key" "$digest"
    elif ! matches "$key=$value" '[A-Za-z0-9._-]+=[ -~]*' || [[ "$value" == *[\\?]* ]]; then
      skip "The new zoo.cfg lacks the value of $key, which may need escapes. Copy it from server $id."
    elif matches "$key" 'data(Log)?Dir|.*(Port|server)Address|.*httpHost' && ! matches "$value" '0.0.0.0|127.0.0.1|localhost|::1?'; then
      skip "The new zoo.cfg lacks $line, which is specific to server $id. Set the value for the new member."
    else
      remove_setting "$key"
      printf '%s=%s\n' "$key" "$value" >> "$work/zoo.cfg"
      [[ "$value" != /* || "$key" == *Url ]] || echo "$key names ${line#*=} on server $id. If that is a file or a directory, provide it for the new member." >&2
    fi
  done < <(sed 1d <<< "$settings")
}

# Arguments: the server id, the host, all server.N entries, the template.
write_member() {
  local home="$directory/server-$1" etc=/etc/zookit var=/var/lib/zookit line other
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
  cp "$ca/secret" "$home/conf"
  echo "$1" > "$home/data/myid"
  while IFS= read -r line; do
    if is_port "$line"; then line="${line%=*}=$(port "${line#*=}" "$1")"; fi
    case "$line" in
      server.1=*) echo "$3" ;;
      server.*) ;;
      *=/etc/zookit/*) echo "${line%%=*}=$etc${line#*=/etc/zookit}" ;;
      *=/var/lib/zookit/*) echo "${line%%=*}=$var${line#*=/var/lib/zookit}" ;;
      *) printf '%s\n' "$line" ;;
    esac
  done < "$4" > "$home/conf/zoo.cfg"
  echo "$home: for $2"
}

create_ca() {
  printf '%s\n' '[req]' distinguished_name=name '[name]' '[authority]' basicConstraints=critical,CA:TRUE \
    keyUsage=critical,keyCertSign,cRLSign subjectKeyIdentifier=hash > "$ca/openssl.cnf"
  ssl req -config "$ca/openssl.cnf" -x509 -extensions authority -newkey rsa:2048 -nodes -sha256 -days 3650 \
    -subj "/CN=zookit-ca-$(openssl rand -hex 4)" -keyout "$ca/ca.key" -out "$ca/ca.crt"
}

ensemble() {
  local id host tls client_ports=yes lines="" servers="" digest plugins="${ZOOPLUGINDIR:-$bin/../plugins}" without_metrics=""
  for host in "$@"; do
    check_host "$host"
    # If the server.N entries have client ports, Curator before 5.5 connects to IP addresses, which a certificate for a name does not match.
    matches "$host" 'localhost|[0-9.]+' || client_ports=""
  done
  create_output "$directory"
  mkdir "$ca" "$directory/operator"
  [ -z "$in_place" ] || touch "$ca/in-place"
  create_ca
  openssl rand -hex 32 > "$ca/secret"
  openssl rand -hex 16 > "$directory/operator/password"
  digest="$(digest_of "super:$(< "$directory/operator/password")")"
  [ -d "$plugins/metrics-prometheus" ] || without_metrics='s/^metricsProvider\./#&/'
  sed -e "$without_metrics" "$bin/../conf/zoo_production.cfg" > "$ca/zoo.cfg"
  printf '%s\n' "" "# The superuser's password is in the operator's directory." "DigestAuthenticationProvider.superDigest=$digest" >> "$ca/zoo.cfg"
  [ ! -d "$plugins/console" ] || echo "management.console.users=$digest" >> "$ca/zoo.cfg"
  if [ -n "$in_place" ]; then "$bin/zkPluginConfig.sh" "$ca/zoo.cfg"; else "$bin/zkPluginConfig.sh" "$ca/zoo.cfg" /opt/zookit; fi
  for ((id = 1; id <= $#; id++)); do
    lines+="$(server_line "$id" "${!id}")"$'\n'
    servers+="${servers:+,}${!id}:$(port 2281 "$id")"
  done
  for ((id = 1; id <= $#; id++)); do
    write_member "$id" "${!id}" "${lines%?}" "$ca/zoo.cfg"
    issue_member "${!id}"
    deliver "server-$id"
  done
  issue_client operator
  deliver operator
  for tls in "$directory"/{operator,server-*/conf/tls}; do
    cp "$ca/ca.crt" "$tls"
  done
  write_revocation_lists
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

require_setup() {
  [ -d "$ca" ] || fail 1 "$directory was not created by \"zkSetup.sh ensemble\". Specify that directory with --dir."
}

# Runs a script of bin as the superuser.
as_operator() (
  # shellcheck source=/dev/null
  . "$directory/operator/env.sh" || exit
  "$bin/$1" "${@:2}"
)

cli() {
  as_operator zkCli.sh -timeout 10000 "$@" || fail 1 "This command needs the running ensemble at the ZK_SERVER of $directory/operator/env.sh."
}

protect() {
  local path acl
  require_setup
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
  local store
  matches "$1" "$name_form" || fail 2 "\"$1\" is not a name. Use up to 64 letters, digits, dots, hyphens and underscores."
  ! matches "$1" 'server-[0-9]+' || fail 2 "$1 is reserved for a member. Choose another name."
  [ ! -e "$directory/$1/tls.crt" ] || fail 1 "$directory/$1 already exists. For a new certificate, run: zkSetup.sh renew $1 --dir $directory"
  require_ca
  create_output "$directory/$1"
  issue_client "$1"
  require_acceptance
  [ -e "$ca/protected" ] || protect
  # The operator's list takes precedence. An earlier release gave it none.
  for store in "$ca"/ca.cr[l] "$directory"/operator/ca.cr[tl]; do
    cp "$store" "$output"
  done
  deliver "$1"
  cat > "$output/client.properties" << END
# The paths are relative to the application's working directory.
zookeeper.client.secure=true
zookeeper.ssl.keyStore.location=$1/keystore.pem
zookeeper.ssl.trustStore.location=$1/ca.crt
zookeeper.ssl.trustStore.type=PEM
# For Apache's Java client.
zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
# For Zookit's: only this application may access the znodes that it creates without an ACL.
zookit.client.defaultAcl=auth::cdrwa
END
  echo "$output: for the application, whose identity is x509:CN=$1"
}

member() {
  local id=1 lines client_ports="" obstacle store stores=("$directory/operator/ca.crt" "$ca"/ca.cr[l] "$directory"/server-*/conf/tls/ca.cr[tl])
  check_host "$1"
  require_setup
  lines="$(cli get -o - /zookeeper/config | grep '^server\.')"
  [[ "$lines" != *";"* ]] || client_ports=yes
  while [ -e "$directory/server-$id" ] || [[ "$lines" == *"server.$id="* ]]; do
    id=$((id + 1))
  done
  obstacle="$(ca_obstacle)"
  if [ -z "$obstacle" ]; then
    issue_member "$1"
    require_acceptance
  fi
  create_output "$directory/server-$id"
  adopt_settings
  write_member "$id" "$1" "$lines"$'\n'"$(server_line "$id" "$1")" "$work/zoo.cfg"
  # The files of the last member take precedence.
  for store in "${stores[@]}"; do
    cp "$store" "$output/conf/tls"
  done
  if [ -z "$obstacle" ]; then deliver "server-$id"; else skip "$output/conf/tls still needs tls.key and tls.crt: $obstacle"; fi
  echo "Next, start it, and run: zkTool.sh member add '$(server_line "$id" "$1")'"
}

# Keeps the subject and the alternative names, and also the key unless it was revoked.
renew_certificate() {
  local tls names usage=serverAuth,clientAuth note=""
  tls="$(tls_directory "$1")"
  [ "$tls" != "$directory/$1" ] || usage=clientAuth
  names="$(field -text "$tls/tls.crt" | sed -n '/Subject Alternative Name/{n;s/IP Address/IP/g;s/ //g;p;}')"
  record "$1" "$tls/tls.crt"
  if is_revoked "$tls/tls.crt" || [ ! -e "$tls/tls.key" ]; then
    ssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out "$work/tls.key"
    note=", with a new key"
  else
    cp "$tls/tls.key" "$work"
  fi
  ssl x509 -in "$tls/tls.crt" -signkey "$work/tls.key" -out "$work/template"
  ssl x509 -x509toreq -in "$work/template" -signkey "$work/tls.key" -out "$work/request"
  sign "$names" "$usage"
  deliver "$1"
  echo "$tls: renewed for 825 days$note"
  changed=yes
}

renew() {
  local name file names=("$@")
  require_usable_ca
  for file in "$directory"/*/{conf/tls/,}tls.crt; do
    name="${file#"$directory"/}"
    [ $# -gt 0 ] || is_revoked "$file" || names+=("${name%%/*}")
  done
  for name in "${names[@]}"; do
    file="$(tls_directory "$name")/tls.crt"
    if ! matches "$name" "$name_form" || [ ! -e "$file" ]; then
      skip "$directory has no certificate for $name. Specify the name of a directory in it, such as operator or server-1."
    elif ! is_certificate "$file"; then
      skip "$file $damage_advice"
    elif is_own "$name" "$file"; then
      renew_certificate "$name"
    else
      skip "$file is from another CA, $(field -issuer "$file"). Have that CA renew it."
    fi
  done
  if can_revoke; then write_revocation_lists; fi
  openssl x509 -checkend $((825 * 86400)) -noout -in "$ca/ca.crt" > /dev/null ||
    echo "The CA expires earlier, on $(field -enddate "$ca/ca.crt"). See \"Replace the CA\" in docs/operate/certificates.md."
  [ -z "$changed" ] || echo "Next, copy the renewed files to their hosts. Members load them without a restart."
}

# Arguments: the name, one of its certificates.
revoke_certificate() {
  local store
  if can_revoke && is_from_current_ca "$2"; then
    cp "$2" "$work/revoked.crt"
    is_revoked "$2" || ssl_ca -revoke "$work/revoked.crt"
    echo "$1: revoked certificate $(field -serial "$2")"
    changed=yes
    return
  fi
  for store in "$directory"/{operator,server-*/conf/tls}/ca.crt; do
    if trusts "$store" "$2" && ! is_revoked "$2"; then
      skip "$1: certificate $(field -serial "$2") is still valid, because $ca cannot sign revocation lists for $(field -issuer "$2"). $own_list_advice"
      return
    fi
  done
}

revoke() {
  local name file files
  require_setup
  for name in "$@"; do
    file="$(tls_directory "$name")/tls.crt" files=()
    if matches "$name" "$name_form" && [[ -e "$file" || -d "$ca/issued/$name" ]]; then
      files=("$ca/issued/$name"/*.crt)
      [[ ! -e "$file" || -e "$(record_path "$name" "$file")" ]] || files+=("$file")
    elif [ -f "$name" ] && is_certificate "$name"; then
      files=("$name" "$ca"/issued/*/"$(key_id "$name")".*.crt)
    else
      skip "$directory has no certificate for $name. Specify the name of a directory in it, or a certificate's PEM file."
    fi
    for file in "${files[@]}"; do
      revoke_certificate "$name" "$file"
    done
  done
  [ -n "$changed" ] || fail 1 "No certificate was revoked."
  write_revocation_lists
  echo "To issue a new key, run: zkSetup.sh renew NAME --dir $directory"
  [[ " $* " != *[\ /]server-[0-9]* ]] ||
    echo "The list disconnects a revoked member. To keep it in the ensemble, install its new key and certificate first."
  echo "Next, copy the ca.crl of each directory to its host. Members and clients load it without a restart."
  echo "A gateway needs it too, beside each of its trust stores."
}

# Prepares the next CA in $ca/next, and adds it to the trust stores. Arguments: nothing, or its key and its certificate with the chain.
trust_next_ca() {
  local store
  require_setup
  if [ $# -gt 0 ] || [ ! -e "$ca/next" ]; then
    create_output "$ca/next"
    ca="$output" create_ca
    if [ $# -gt 0 ]; then
      [ "$(openssl pkey -pubout -in "$1")" = "$(openssl x509 -noout -pubkey -in "$2")" ] || fail 1 "$1 is not the key of the first certificate in $2."
      cp "$1" "$output/ca.key"
      cp "$2" "$output/ca.crt"
    fi
    output=""
  fi
  for store in "$directory"/*/{conf/tls/,}ca.crt; do
    [ "$store" = "$ca/ca.crt" ] || trusts "$store" "$ca/next/ca.crt" || { echo && cat "$ca/next/ca.crt"; } >> "$store"
  done
  echo "Next, install each ca.crt on its host, and run: zkSetup.sh replace-ca issue --dir $directory"
}

# Discards the key of the current CA only after the running ensemble has accepted the next one.
issue_from_next_ca() {
  [ -e "$ca/next/ca.key" ] || fail 1 "There is no new CA. Run \"zkSetup.sh replace-ca trust\" first, or \"zkSetup.sh renew\" to repeat this step."
  ca="$ca/next" require_usable_ca
  cp "$ca"/next/ca.{key,crt} "$ca"
  rm -r "$ca/next"
  renew
  echo "Then run: zkSetup.sh replace-ca retire --dir $directory"
}

retire_other_cas() {
  local file report
  require_ca
  [ ! -e "$ca/next" ] || fail 1 "The new CA has issued no certificates. Run \"zkSetup.sh replace-ca issue\" first."
  for file in "$directory"/*/{conf/tls/,}tls.crt; do
    is_certificate "$file" || fail 1 "$file $damage_advice"
    is_from_current_ca "$file" || is_revoked "$file" || fail 1 "$file is from another CA, and would be refused. Renew it, or delete its directory."
  done
  # The others would refuse a member that still presents its old certificate.
  cp "$ca/ca.crt" "$work"
  # shellcheck source=/dev/null
  report="$(. "$directory/operator/env.sh" && ZK_CACERT="$work/ca.crt" "$bin/zkTool.sh" status --timeout 10 2>&1)" || true
  ! grep 'PKIX path building failed' <<< "$report" >&2 || fail 1 "A member still uses the old CA. Install its renewed certificate, and wait ten seconds."
  for file in "$directory"/*/{conf/tls/,}ca.crt; do
    [ "$file" = "$ca/ca.crt" ] || cp "$ca/ca.crt" "$file"
  done
  echo "Next, once every host has its renewed certificate, install each ca.crt on its host."
}

name_form='[A-Za-z0-9][A-Za-z0-9._-]{0,63}'
own_ca_advice='If you use another CA, request the certificate there; see "Use your own CA" in docs/operate/certificates.md.'
damage_advice="is not a readable certificate. Restore it from its host, or from the copy in ca/issued."
own_list_advice="Install that CA's revocation list as ca.crl on each member and client, or remove the CA from ca.crt."
directory=ensemble in_place="" output="" changed="" exit_code=0 words=()
while [ $# -gt 0 ]; do
  case "$1" in
    -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
    --dir) directory="${2:-}" && [ $# -gt 1 ] && shift ;;
    --dir=*) directory="${1#*=}" ;;
    --in-place) in_place=yes ;;
    -*) fail 2 "$1 is not an option. See zkSetup.sh --help." ;;
    *) words+=("$1") ;;
  esac
  shift
done
directory="${directory%/}"
[[ "$directory" == [!-]* ]] || fail 2 "--dir needs a directory."
# The shell does not expand a tilde after "--dir=" or in quotes.
if [[ "$directory" == \~* && ! -d "$directory/ca" ]]; then
  [[ "$directory/" == \~/* && -n "$HOME" ]] || fail 2 "Cannot expand $directory. Specify the full path with --dir."
  directory="$HOME${directory#\~}"
fi
ca="$directory/ca"
[[ -z "$in_place" || "${words[0]}" == ensemble || -e "$ca/in-place" ]] || fail 2 "--in-place applies only to the command ensemble."
work="$(mktemp -d)"
trap 'rm -rf "$work" ${output:+"$output"}' EXIT
case "${words[0]}:${#words[@]}" in
  ensemble:1) fail 2 "Specify the host of each member." ;;
  ensemble:*) ensemble "${words[@]:1}" ;;
  protect:1) protect ;;
  application:2) application "${words[1]}" ;;
  member:2) member "${words[1]}" ;;
  renew:*) renew "${words[@]:1}" ;;
  revoke:1) fail 2 "Specify the directory or the certificate to revoke." ;;
  revoke:*) revoke "${words[@]:1}" ;;
  replace-ca:*)
    case "${words[1]}:${#words[@]}" in
      trust:2 | trust:4) trust_next_ca "${words[@]:2}" ;;
      issue:2) issue_from_next_ca ;;
      retire:2) retire_other_cas ;;
      *) fail 2 "Usage: zkSetup.sh replace-ca {trust [KEY CERT]|issue|retire} [--dir DIR]" ;;
    esac
    ;;
  *) fail 2 "Usage: zkSetup.sh {ensemble [--in-place] HOST...|protect|application NAME|member HOST|renew [NAME...]|revoke NAME...|replace-ca STEP} [--dir DIR]" ;;
esac
output=""
exit "$exit_code"
