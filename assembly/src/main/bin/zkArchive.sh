#!/usr/bin/env bash
# Usage: zkArchive.sh [--config DIR]
#
# Builds the class archives, which shorten startup: the server's ahead-of-time (AOT) caches, and a class data sharing (CDS)
# archive for each of zkCli.sh and zkTool.sh. "zkServer.sh start" runs this script after the first start of a distribution and after Java or
# the jars have changed; run it yourself if the server is started in another way. It records a server with a standard storage engine, a
# temporary data directory and a free loopback port. A new archive replaces the old one once it is complete, and is used as long as it matches.
#
# The recorded server has no class path. It loads your plugins with their settings, except those for storage, consensus, metrics and management.
# No archive is built if the installation is read-only or has no standard storage or consensus plugin, if its path contains a space, or with
# ZOO_CLASS_ARCHIVE=none.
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

set -uo pipefail

script="$(readlink -f "${BASH_SOURCE[0]}" 2> /dev/null || echo "${BASH_SOURCE[0]}")"
ZOOBINDIR="$(CDPATH= cd "$(dirname "$script")" && pwd -P)"
set +u
config_anywhere=yes
. "$ZOOBINDIR/zkEnv.sh" || exit
set -u
if [ $# -gt 0 ]; then
  echo "Unexpected argument $1. Usage: zkArchive.sh [--config DIR]" >&2
  exit 2
fi

archive="$ZOOKEEPER_PREFIX/classes.jsa"
case "$archive" in
  *[[:space:]]*)
    echo "no archive: Java cannot create a class archive in a path that contains a space: $ZOOKEEPER_PREFIX" >&2
    exit 1
    ;;
esac
# One process at a time: the file has its number, and counts as long as that process lives.
busy="$archive.busy"
if ! (set -C && echo $$ > "$busy") 2> /dev/null; then
  if kill -0 "$(cat "$busy" 2> /dev/null)" 2> /dev/null; then
    exit 0
  fi
  if ! echo $$ 2> /dev/null > "$busy"; then
    echo "no archive: $ZOOKEEPER_PREFIX cannot be written to" >&2
    exit 1
  fi
fi
work="$(mktemp -d)"
new="$archive.new"
clean_up() {
  # The recorded server is a background job, so it ignores Ctrl+C. After SIGTERM, it would still write its recording.
  { kill -9 $(jobs -pr) && wait; } 2> /dev/null
  rm -rf "$work" "$new" "$new".* "$busy" "$ZOOKEEPER_PREFIX"/{client,tool,linked}-classes.jsa.new
}
trap clean_up EXIT
original="" text=""
if ! read_text "$ZOOCFG"; then
  echo "no archive: $ZOOCFG $not_text" >&2
  exit 1
fi
# Ports and data are not those of a server that may be running, and it speaks to no other server.
printf '%s\n' "$text" | LC_ALL=C sed -E '/^[[:space:]]*(dataDir|dataLogDir|clientPort|clientPortAddress|secureClientPort|secureClientPortAddress|dynamicConfigFile|(server|group|weight)\.[0-9]+|peerType|standaloneEnabled|reconfigEnabled|electionPortBindRetry|sslQuorum|portUnification|quorum[A-Za-z.]+|admin\.[A-Za-z]+|metricsProvider\.[A-Za-z]+)[[:space:]=:]/d' \
  > "$work/zoo.cfg"
printf '\n%s\n' "dataDir=$work/data" "dataLogDir=$work/data" "clientPort=0" "clientPortAddress=127.0.0.1" "admin.enableServer=false" >> "$work/zoo.cfg"
# Other plugins may write to places that their settings name. These lines override both earlier ones and system properties.
for storage in "$(property 'plugin\.storage')" mapdb files memory; do
  [[ "$storage" =~ ^(files|mapdb|memory)$ && -d "$ZOOPLUGINDIR/storage-$storage" ]] && break
done
printf '%s\n' "plugin.storage=$storage" plugin.storageWrappers= plugin.metrics= plugin.management= >> "$work/zoo.cfg"
# An ensemble of one member needs nearly all classes of a standalone server, and those of members too. It serves without its ports for other members,
# so they may be taken. Plugins that were chosen for a standalone server need not work in an ensemble.
may_be_member() {
  [ -d "$ZOOPLUGINDIR/consensus-zab" ] || return 1
  # Members that are named in another form than those taken out above would take this server for one of them.
  local named
  named="$({ cat "$work/zoo.cfg" && echo "$SERVER_JVMFLAGS ${JVMFLAGS:-}"; } |
    LC_ALL=C grep -aciE '^[^#]*(server\.[0-9]|dynamicConfigFile)')"
  [ "$named" = 0 ] || return 1
  [ -n "$(property 'server\.[0-9]+')$(property dynamicConfigFile)" ] || [ -z "$(property 'plugin\.consensus')$(property 'plugin\.storage')" ]
}
consensus=single
if may_be_member; then
  consensus=zab
  mkdir "$work/data"
  echo 1 > "$work/data/myid"
  : > "$work/data/initialize"
  member_port=$((50000 + RANDOM % 10000))
  printf '%s\n' "server.1=127.0.0.1:$member_port:$((member_port + 1))" standaloneEnabled=false electionPortBindRetry=0 initLimit=10 syncLimit=5 \
    >> "$work/zoo.cfg"
fi
if [ ! -d "$ZOOPLUGINDIR/storage-$storage" ] || [ ! -d "$ZOOPLUGINDIR/consensus-$consensus" ]; then
  echo "no archive: $ZOOPLUGINDIR lacks a standard storage or consensus plugin" >&2
  exit 1
fi
echo "plugin.consensus=$consensus" >> "$work/zoo.cfg"

# The options of the server, but for those that would take its memory a second time, its ports or the files of its logs.
read_flags "$SERVER_JVMFLAGS ${JVMFLAGS:-}"
inspect_user_flags
links_classes=yes
accepts_linked_classes || links_classes=no
JVMFLAGS=""
for flag in "${user_flags[@]}"; do
  case "$flag" in
    -javaagent* | -agent* | -Xlog* | -Xm* | *HeapSize=* | *NewSize=* | *RAMPercentage=* | *PreTouch | *FlightRecording* | -Dcom.sun.management.*) ;;
    -Xshare:* | -XX:SharedArchiveFile=* | -XX:AOT* | -Dlogback.configurationFile=*) ;;
    *[[:space:]]*\'*) JVMFLAGS="$JVMFLAGS \"$flag\"" ;;
    *[[:space:]]*) JVMFLAGS="$JVMFLAGS '$flag'" ;;
    *) JVMFLAGS="$JVMFLAGS $flag" ;;
  esac
done
# Java 25.0.3 does not validate the class path of an AOT cache (JDK-8377932), and would run the cached classes of a jar that has been replaced.
JVMFLAGS="$JVMFLAGS -Djava.class.path="

rm -f "$new" "$new".*
: > "$work/output"
# What the files of the configuration directory say has been read above. The temporary directory has none of them, so nothing of this is
# taken back.
export JVMFLAGS SERVER_JVMFLAGS="" ZK_SERVER_HEAP=256
export ZOO_LOG_DIR="$work/logs" ZOO_LOG_FILE=archive.log ZOO_LOG4J_PROP=INFO,CONSOLE,ROLLINGFILE ZOO_CLASS_ARCHIVE=none JMXDISABLE=true
export ZOOLIBDIR ZOOPLUGINDIR
[ -z "${JAVA_HOME:-}" ] || export JAVA_HOME
unset ZOO_FOOTPRINT ZOO_DATADIR_AUTOCREATE_DISABLE ZOO_NOEXEC ZOOPIDFILE
# The cache lists the methods that were compiled, so that a server compiles them early. At level 2 it has no profiles of them, which would make the
# optimized code of a busy server slower.
JVMFLAGS="$JVMFLAGS -XX:TieredStopAtLevel=2 -XX:AOTMode=record -XX:AOTConfiguration=$new.recording" \
  "$ZOOBINDIR/zkServer.sh" --config "$work" start-foreground "$work/zoo.cfg" > "$work/output" 2>&1 &
server=$!
tenths=0
until grep -q 'ready: ' "$work/output"; do
  if [ "$tenths" -ge 600 ] || ! kill -0 "$server" 2> /dev/null; then
    kill "$server" 2> /dev/null
    echo "no archive, because the server did not start:" >&2
    tail -n 20 "$work/output" >&2
    exit 1
  fi
  sleep 0.1
  tenths=$((tenths + 1))
done
# A word is answered by most of what answers a client.
port="$(sed -n 's/.*ready: .*:\([0-9]*\)$/\1/p' "$work/output")"
{ exec 3<> "/dev/tcp/127.0.0.1/$port" && echo -n srvr >&3 && cat <&3 > /dev/null; } 2> /dev/null
exec 3>&-
# A restart reads a snapshot, and writing one loads most of the same classes. The server takes it while the clients below run.
request="$work/data/snapshot-request"
[ ! -d "$work/data" ] || : > "$request"
# zkCli.sh and zkTool.sh each have an archive of their own, of typical commands with this server.
client="$ZOOKEEPER_PREFIX/client-classes.jsa"
tool="$ZOOKEEPER_PREFIX/tool-classes.jsa"
linked="$ZOOKEEPER_PREFIX/linked-classes.jsa"
rm -f "$client.new" "$tool.new" "$linked.new"
run_tool() {
  JVMFLAGS="" CLIENT_JVMFLAGS="$1" "$ZOOBINDIR/zkTool.sh" --config "$work" status --server "127.0.0.1:$port" "${@:2}" > /dev/null 2>&1
}
run_tool "-XX:DumpLoadedClassList=$new.tool"
run_tool "-XX:DumpLoadedClassList=$new.json" --json
JVMFLAGS="" CLIENT_JVMFLAGS="-XX:ArchiveClassesAtExit=$client.new $quiet_class_archive" \
  "$ZOOBINDIR/zkCli.sh" --config "$work" -server "127.0.0.1:$port" get -s /zookeeper/config > /dev/null 2>&1
# The cache gets the classes that these requests load.
printf '%s\n' "create /archive" "set /archive data" "get /archive" "stat /archive" "ls /" "delete /archive" |
  JVMFLAGS="" "$ZOOBINDIR/zkCli.sh" --config "$work" -server "127.0.0.1:$port" > /dev/null 2>&1
for ((tenths = 0; tenths < 50; tenths++)); do
  [ -e "$request" ] || [ -e "$request.running" ] || break
  sleep 0.1
done
kill "$server"
wait "$server"

# Creates a cache from the recording, or exits. Arguments: the file, and the option for linking.
create_cache() {
  # Cached adapters are machine code for this processor, and would crash a server that runs an image on another one.
  local options="-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:AOTMode=create -XX:AOTConfiguration=$new.recording -XX:AOTCache=$1 $2"
  if ! JVMFLAGS="$JVMFLAGS $options" "$ZOOBINDIR/zkServer.sh" --config "$work" start-foreground "$work/zoo.cfg" > "$work/output" 2>&1 ||
    [ ! -f "$1" ]; then
    echo "no archive: Java could not write $1" >&2
    tail -n 20 "$work/output" >&2
    exit 1
  fi
}
# The linked cache is faster. The other one remains valid when an agent, JMX or a class path is added.
create_cache "$new" -XX:-AOTClassLinking
[ "$links_classes" = no ] || create_cache "$linked.new" -XX:+AOTClassLinking
# Only a static CDS archive can hold picocli, whose class files have an old version. It cannot if a listed lambda, or its class, links it.
# The two lists number their classes differently, and the JDK's own class loaders need no numbers.
if ! sed -E '/^@.*(picocli\/|io\/zookit\/cli\/Main )| source: /d; s/ id: [0-9]+$//' "$new.tool" "$new.json" > "$new.tool.list" 2> /dev/null ||
  ! run_tool "-XX:+UseG1GC -Xshare:dump -XX:SharedClassListFile=$new.tool.list -XX:SharedArchiveFile=$tool.new"; then
  rm -f "$tool.new"
fi
# The scripts treat these two as current if classes.jsa is.
rm -f "$tool" "$linked"
chmod u+w "$new"
printf '\n%s\n' "$class_archive_trailer" >> "$new"
# Root may make it for a server of another user, and with a umask of its own.
chmod a=r "$new"
# Java trusts what is in it, so all of it is on the disk before it counts.
sync "$new" 2> /dev/null || sync
mv -f "$new" "$archive"
# Without these, the programs only start more slowly.
for file in "$client" "$tool" "$linked"; do
  [ ! -f "$file.new" ] || { chmod a+r "$file.new" && { sync "$file.new" 2> /dev/null || sync; } && mv -f "$file.new" "$file"; }
done
