#!/usr/bin/env bash
# Usage: zkArchive.sh [--config DIR]
#
# Builds the class archives, which shorten startup: the server's ahead-of-time (AOT) caches, and a class data sharing (CDS)
# archive for each of zkCli.sh and zkTool.sh. "zkServer.sh start" runs this script after the first start of a distribution and after Java or
# the jars have changed; run it yourself if the server is started in another way. A new archive replaces the old one once it is complete,
# and is used as long as it matches Java, the jars and its checksum.
#
# The script records a temporary server with a fixed configuration, the standard plugins and a free loopback port. Of your settings, that server
# gets only the JVM options for the collector and the layout of objects.
# No archive is built if the installation is read-only, lacks the standard plugins that a server needs, or has a space in its path.
# With ZGC or a heap of 32 GB or more, also put -XX:-UseCompressedOops in JVMFLAGS. The server uses no archive if you size the young generation.
#
# Exit codes: 0 success, or another process is building the archive; 1 failure; 2 invalid invocation.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

# The comment above is the help text.
for argument in "$@"; do
  case "$argument" in
    -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  esac
done

set -o pipefail

script="$(readlink -f "${BASH_SOURCE[0]}" 2> /dev/null || echo "${BASH_SOURCE[0]}")"
ZOOBINDIR="$(CDPATH= cd "$(dirname "$script")" && pwd -P)"
config_anywhere=yes
. "$ZOOBINDIR/zkEnv.sh" || exit
if [ $# -gt 0 ]; then
  echo "Unexpected argument $1. Usage: zkArchive.sh [--config DIR]" >&2
  exit 2
fi

# Prints the reason and the end of the given file, if any, and exits.
fail() {
  echo "no archive: $1" >&2
  [ $# -lt 2 ] || tail -n 20 "$2" >&2
  exit 1
}

[[ "$ZOOKEEPER_PREFIX" != *[[:space:]]* ]] || fail "Java cannot create a class archive in a path that contains a space: $ZOOKEEPER_PREFIX"
# One process at a time: the file has its number, and counts as long as that process lives.
busy="$ZOOKEEPER_PREFIX/classes.jsa.busy"
if ! (set -C && echo $$ > "$busy") 2> /dev/null; then
  if kill -0 "$(cat "$busy" 2> /dev/null)" 2> /dev/null; then
    exit 0
  fi
  echo $$ 2> /dev/null > "$busy" || fail "$ZOOKEEPER_PREFIX cannot be written to"
fi
work="$(mktemp -d)" || { rm -f "$busy" && exit 1; }
# The new archives are built beside the old ones, so that a rename replaces each.
new="$ZOOKEEPER_PREFIX/classes.jsa.new"
clean_up() {
  # The recorded server is a background job, so it ignores Ctrl+C. After SIGTERM, it would still write its recording.
  { kill -9 $(jobs -pr) && wait; } 2> /dev/null
  rm -rf "$work" "$new" "$busy"
}
trap clean_up EXIT
rm -rf "$new" && mkdir "$new" || exit 1

# A server loads every plugin in its directory, so this one gets a directory with only the standard plugins.
mkdir "$work"/{data,plugins}
for plugin in transport-{netty,selector} consensus-{single,zab} storage-{mapdb,files,memory} auth-{world,ip,digest,super,x509,sasl,ensemble} \
  session-buckets protocol-keeper metrics-prometheus admin jmx console; do
  [ ! -d "$ZOOPLUGINDIR/$plugin" ] || ln -s "$(CDPATH= cd "$ZOOPLUGINDIR/$plugin" && pwd)" "$work/plugins/$plugin"
done
printf '%s\n' "dataDir=$work/data" clientPort=0 clientPortAddress=127.0.0.1 admin.enableServer=false plugin.metrics= plugin.management= > "$work/zoo.cfg"
# Selects the first installed plugin of a kind, or exits. Arguments: the kind, and the names.
select_plugin() {
  for plugin in "${@:2}"; do
    [ -d "$work/plugins/$1-$plugin" ] && echo "plugin.$1=$plugin" >> "$work/zoo.cfg" && return
  done
  fail "$ZOOPLUGINDIR lacks a standard $1 plugin"
}
schemes=""
for plugin in world ip digest super; do
  [ ! -d "$work/plugins/auth-$plugin" ] || schemes+=",$plugin"
done
echo "plugin.auth=${schemes#,}" >> "$work/zoo.cfg"
select_plugin transport netty selector
select_plugin storage mapdb files memory
if [ "$plugin" = memory ]; then select_plugin consensus single; else select_plugin consensus zab single; fi
# An ensemble of one member needs nearly all classes of a standalone server, and those of members too. It serves without its ports for other members,
# so they may be taken.
if [ "$plugin" = zab ]; then
  echo 1 > "$work/data/myid"
  : > "$work/data/initialize"
  port=$((50000 + RANDOM % 10000))
  printf '%s\n' "server.1=127.0.0.1:$port:$((port + 1))" standaloneEnabled=false electionPortBindRetry=0 initLimit=10 syncLimit=5 >> "$work/zoo.cfg"
fi

# Java 25.0.3 does not validate the class path of an AOT cache (JDK-8377932), and would run the cached classes of a jar that has been replaced.
options="-Djava.class.path="
read_flags "$SERVER_JVMFLAGS ${JVMFLAGS:-}"
inspect_user_flags
for flag in "${all_user_flags[@]//[\"\']/}"; do
  case "$flag" in
    -XX:?Use*GC | -XX:+UnlockExperimentalVMOptions | -XX:?UseCompressed* | -XX:?UseCompactObjectHeaders | -XX:?CompactStrings) options+=" $flag" ;;
    -XX:ObjectAlignmentInBytes=*) options+=" $flag" ;;
  esac
done
# The programs below inherit only what they need to find Java and to read the names of files.
isolated=(env -i "ZOOCFGDIR=$work" "ZOOLIBDIR=$ZOOLIBDIR" "ZOOPLUGINDIR=$work/plugins" "ZOO_LOG_DIR=$work/logs" ZOO_CLASS_ARCHIVE=none)
for name in PATH HOME JAVA_HOME LD_LIBRARY_PATH TMPDIR LANG LC_CTYPE LC_ALL; do
  [ -z "${!name:-}" ] || isolated+=("$name=${!name}")
done
# The empty file hides conf/logback.xml from zkServer.sh, and the missing one makes the server use its built-in copy of the default.
: > "$work/logback.xml"
isolated+=("_JAVA_OPTIONS=-Dlogback.configurationFile=$new/intentionally-missing.xml")

: > "$work/output"
# The cache lists the methods that were compiled, so that a server compiles them early. At level 2 it has no profiles of them, which would make the
# optimized code of a busy server slower.
"${isolated[@]}" ZK_SERVER_HEAP=256 JVMFLAGS="$options -XX:TieredStopAtLevel=2 -XX:AOTMode=record -XX:AOTConfiguration=$new/recording" \
  "$ZOOBINDIR/zkServer.sh" start-foreground > "$work/output" 2>&1 &
server=$!
tenths=0
until grep -q 'ready: ' "$work/output"; do
  [ "$tenths" -lt 600 ] && kill -0 "$server" 2> /dev/null || fail "the server did not start:" "$work/output"
  sleep 0.1
  tenths=$((tenths + 1))
done
# A word is answered by most of what answers a client.
port="$(sed -n 's/.*ready: .*:\([0-9]*\)$/\1/p' "$work/output")"
{ exec 3<> "/dev/tcp/127.0.0.1/$port" && echo -n srvr >&3 && cat <&3 > /dev/null; } 2> /dev/null
exec 3>&-
# A restart reads a snapshot, and writing one loads most of the same classes. The server takes it while the clients below run.
request="$work/data/snapshot-request"
: > "$request"
# zkCli.sh and zkTool.sh each have an archive of their own, of typical commands with this server.
run_tool() {
  "${isolated[@]}" CLIENT_JVMFLAGS="$1" "$ZOOBINDIR/zkTool.sh" status --server "127.0.0.1:$port" "${@:2}" > /dev/null 2>&1
}
run_tool "-XX:DumpLoadedClassList=$new/tool"
run_tool "-XX:DumpLoadedClassList=$new/json" --json
"${isolated[@]}" CLIENT_JVMFLAGS="-XX:ArchiveClassesAtExit=$new/client-classes.jsa $quiet_class_archive" \
  "$ZOOBINDIR/zkCli.sh" -server "127.0.0.1:$port" get -s /zookeeper/config > /dev/null 2>&1
# The cache gets the classes that these requests load.
printf '%s\n' "create /archive" "set /archive data" "get /archive" "stat /archive" "ls /" "delete /archive" |
  "${isolated[@]}" "$ZOOBINDIR/zkCli.sh" -server "127.0.0.1:$port" > /dev/null 2>&1
for ((tenths = 0; tenths < 50; tenths++)); do
  [ -e "$request" ] || [ -e "$request.running" ] || break
  sleep 0.1
done
kill "$server"
wait "$server"

# Creates a cache from the recording, or exits. Arguments: the file, and the option for linking.
create_cache() {
  # Cached adapters are machine code for this processor, and would crash a server that runs an image on another one.
  local create="-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:AOTMode=create -XX:AOTConfiguration=$new/recording -XX:AOTCache=$1 $2"
  "${isolated[@]}" ZK_SERVER_HEAP=256 JVMFLAGS="$options $create" "$ZOOBINDIR/zkServer.sh" start-foreground > "$work/output" 2>&1 &&
    [ -f "$1" ] || fail "Java could not write $1" "$work/output"
}
# The linked cache is faster. The other one remains valid when an agent, JMX or a class path is added.
create_cache "$new/classes.jsa" -XX:-AOTClassLinking
[ -n "$foreign_path" ] || create_cache "$new/linked-classes.jsa" -XX:+AOTClassLinking
# Only a static CDS archive can hold picocli, whose class files have an old version. It cannot if a listed lambda, or its class, links it.
# The two lists number their classes differently, and the JDK's own class loaders need no numbers.
if ! sed -E '/^@.*(picocli\/|io\/zookit\/cli\/Main )| source: /d; s/ id: [0-9]+$//' "$new/tool" "$new/json" > "$new/tool.list" 2> /dev/null ||
  ! run_tool "-XX:+UseG1GC -Xshare:dump -XX:SharedClassListFile=$new/tool.list -XX:SharedArchiveFile=$new/tool-classes.jsa"; then
  rm -f "$new/tool-classes.jsa"
fi
rm -f "$class_archive_index" "$ZOOKEEPER_PREFIX"/{linked,client,tool}-classes.jsa
for file in "$new"/*classes.jsa; do
  sum="$(cksum < "$file")" && echo "[${file##*/}] $class_archive_origin: $sum;" || exit 1
done > "$new/index"
# Root may build them for a server of another user, and with a umask of its own. No archive is used until the new index lists it.
chmod a=r "$new"/* && mv -f "$new"/*classes.jsa "$ZOOKEEPER_PREFIX" && mv -f "$new/index" "$class_archive_index"
