#!/usr/bin/env bash
# Usage: zkServer.sh [--config DIR] {start|start-foreground|stop|version|restart|status|print-cmd} [CONFIG_FILE]
#
# Starts, stops or queries a server. Commands, environment variables, files and exit codes are those of Apache ZooKeeper's script of this name.
# CONFIG_FILE is a name in the configuration directory (default zoo.cfg) or a path. bin/zkEnv.sh lists the environment variables.
#
# start-foreground replaces the script with the Java process, so signals reach the server and the exit code is the server's:
# 0 normal shutdown, 1 failure (including machine and network failures), 2 invalid invocation or configuration, 3 unusable data directory.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

# The comment above is the help text.
for argument in "$@"; do
  case "$argument" in
    -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  esac
done

# A link to this script may stand anywhere: lib/ and plugins/ are found from where the script really is.
script="${BASH_SOURCE[0]}"
while [ -L "$script" ]; do
  target="$(readlink "$script")"
  case "$target" in
    /*) script="$target" ;;
    *) script="$(dirname "$script")/$target" ;;
  esac
done
case "$script" in
  */*) ZOOBINDIR="$(CDPATH= cd "${script%/*}/" && pwd -P)" ;;
  *) ZOOBINDIR="$(pwd -P)" ;;
esac

fits_heap=yes config_anywhere=yes
# A mistake in an environment file must not fail the probes of a running server.
. "$ZOOBINDIR/zkEnv.sh" || [ "${1:-}" = status ] || [ "${1:-}" = stop ] || exit 2
verb="${1:-}"
# Wrappers of ZooKeeper's script may pass further arguments, which it accepts.
[ $# -le 2 ] || echo "WARNING: these arguments have no effect: ${*:3}" >&2

if [ -n "${2:-}" ]; then
  case "$2" in
    */*) ZOOCFG="$2" ;;
    *) ZOOCFG="$ZOOCFGDIR/$2" ;;
  esac
fi

# These three functions use /proc where it exists, because a container may lack ps and lsof.
command_of() {
  if [ -d /proc/self ]; then tr '\0' ' ' < "/proc/$1/cmdline"; else ps -ww -o args= -p "$1"; fi
} 2> /dev/null

working_directory_of() {
  if [ -d /proc/self ]; then readlink "/proc/$1/cwd"; else lsof -a -d cwd -p "$1" -Fn | sed -n 's/^n//p'; fi
} 2> /dev/null

server_processes() {
  if [ -d /proc/self ]; then grep -la QuorumPeerMain /proc/[0-9]*/cmdline | cut -d / -f 3; else pgrep -f QuorumPeerMain; fi
} 2> /dev/null

# A relative pid file is below the directory in which the server was started. Changes to that directory, if exactly one daemon has been
# started with this configuration file.
enter_server_directory() {
  local pid directory file found=() pid_file="$ZOOPIDFILE"
  ! server_lives || return 0
  [ -z "$sample_datadir" ] || [ -n "${pid_file_given:-}" ] || pid_file=./run/data/zookeeper_server.pid
  [[ "$pid_file" != /* ]] || return 0
  for pid in $(server_processes); do
    directory="$(working_directory_of "$pid")"
    file="$(command_of "$pid")"
    file="${file##*QuorumPeerMain }"
    [[ "$file" == /* ]] || file="$directory/$file"
    if [ "${file% }" -ef "$ZOOCFG" ] && [ "$(cat "$directory/$pid_file" 2> /dev/null)" = "$pid" ]; then
      found+=("$directory")
    fi
  done
  if [ "${#found[@]}" -eq 1 ]; then
    [[ "$ZOOCFG" == /* ]] || ZOOCFG="$PWD/$ZOOCFG"
    [[ "$ZOOCFGDIR" == /* ]] || ZOOCFGDIR="$PWD/$ZOOCFGDIR"
    cd "${found[0]}" || exit 1
    ZOOPIDFILE="$pid_file"
  elif [ "${#found[@]}" -gt 1 ] || client_port_answers; then
    echo "A server is running, but $ZOOPIDFILE does not identify it. The working directory is $PWD." \
      "Stop the server as the user and in the directory that started it, or with Ctrl+C if it runs in the foreground." >&2
    exit 1
  fi
}

# Returns whether a process has been started with a configuration file for another data directory than the one that holds the pid file.
runs_other_configuration() {
  local file directory
  [ -z "${pid_file_given:-}" ] && [ -n "$ZOO_DATADIR" ] || return 1
  file="$(tr '\0' '\n' < "/proc/$1/cmdline" | tail -n 1)"
  case "$file" in /*) ;; *[!0-9]* | "") file="/proc/$1/cwd/$file" ;; *) return 0 ;; esac
  # No script starts a server with the arguments PORT DATADIR [TICKTIME].
  [ ! -d "$file" ] || [ "$file" -ef "/proc/$1/cwd" ] || return 0
  [ -f "$file" ] && [ ! "$file" -ef "$ZOOCFG" ] || return 1
  directory="$(property dataDir "$file")"
  case "$directory" in "") return 1 ;; /*) ;; *) directory="/proc/$1/cwd/$directory" ;; esac
  [ -d "$directory" ] && [ ! "$directory" -ef "$ZOO_DATADIR" ]
}

# True when the process in the pid file lives and, where that can be seen, is this server: after a crash or a reboot, another process or a thread may
# have its number. That of another user cannot be signalled, and lives all the same.
# The process may exit during these checks, so their errors are discarded.
server_lives() {
  local pid command main='io\.zookit\.server\.Main|org\.apache\.zookeeper\.server\.'
  [ -f "$ZOOPIDFILE" ] && pid="$(cat "$ZOOPIDFILE")" && [ -n "$pid" ] || return 1
  kill -0 "$pid" || [ -d "/proc/$pid" ] || [[ "$(LC_ALL=C && kill -0 "$pid" 2>&1)" == *"not permitted"* ]] || return 1
  if [ -r "/proc/$pid/cmdline" ]; then
    grep -qsx "Tgid:[[:space:]]*$pid" "/proc/$pid/status" && ! runs_other_configuration "$pid" || return 1
    command_of "$pid" | grep -qE "$main" ||
      # Apache ZooKeeper may have been started through a wrapper class or an argument file.
      [ -n "$(find "/proc/$pid/fd" -lname '*/version-2/log.*')" ]
  elif command="$(command_of "$pid")"; then
    [[ "$command" =~ $main ]] || lsof -p "$pid" -Fn | grep -q '/version-2/log\.'
  fi
} 2> /dev/null

# Exits if Apache ZooKeeper is writing this server's log. It takes no lock, and leaves no pid file if a service manager runs it in the foreground.
# The server would write to its directory before it found the port in use.
refuse_running_zookeeper() {
  local logs="${ZOO_DATALOGDIR:-$ZOO_DATADIR}/version-2" descriptor process
  [ -d "$logs" ] && client_port_answers || return 0
  for descriptor in $(find /proc/[0-9]*/fd -lname '*/version-2/log.*' 2> /dev/null); do
    process="${descriptor%/fd/*}"
    if [ "$(dirname "$(readlink "$descriptor")")" -ef "$logs" ] && ! grep -qa 'io\.zookit\.' "$process/cmdline"; then
      [ "$verb" = start-foreground ] || echo "FAILED TO START"
      echo "Process ${process#/proc/} has a log in $logs open, and port $port is in use. Stop that server first." >&2
      exit 1
    fi
  done
}

# The file of a daemon's standard output, and the directories for it and the pid file. Only a start creates anything.
prepare_directories() {
  # The class VolumeCheck has the same rule.
  if [ "$ZOO_DATADIR" = ./run/data ] && [ ! -d "$ZOO_DATADIR" ]; then
    [ "$verb" = start-foreground ] || echo "FAILED TO START"
    echo "dataDir=./run/data does not exist in $PWD, and the data may be in another working directory. Set dataDir to an absolute path in $ZOOCFG." >&2
    exit 3
  fi
  if [ -n "${ZOO_DATADIR_AUTOCREATE_DISABLE:-}" ]; then
    require_initialised "data" "$ZOO_DATADIR"
    if [ -n "$ZOO_DATALOGDIR" ]; then
      require_initialised "transaction log" "$ZOO_DATALOGDIR"
    fi
  fi
  if [ -n "$ZOO_DATADIR" ] || [ -n "${pid_file_given:-}" ]; then
    case "$ZOOPIDFILE" in */*) [ -d "${ZOOPIDFILE%/*}/" ] || mkdir -p "${ZOOPIDFILE%/*}/" ;; esac
  fi
  if [ -n "${log_directory_given:-}" ]; then
    mkdir -p "$ZOO_LOG_DIR" || exit 1
  elif ! mkdir -p "$ZOO_LOG_DIR" 2> /dev/null || [ ! -w "$ZOO_LOG_DIR" ]; then
    ZOO_LOG_DIR="${ZOO_DATADIR:-.}/logs"
    mkdir -p "$ZOO_LOG_DIR"
  fi
  case "$ZOO_LOG_FILE" in
    */*) mkdir -p "$ZOO_LOG_DIR/${ZOO_LOG_FILE%/*}" || exit 1 ;;
  esac
}

# A mistyped or unmounted directory shows as one without any storage in it.
require_initialised() {
  if [ -z "$(find "$2/" -mindepth 1 -maxdepth 1 -type d ! -name lost+found ! -name logs 2> /dev/null | head -n 1)" ]; then
    echo "ZooKeeper $1 directory is missing at $2. Fix the path, or start once without ZOO_DATADIR_AUTOCREATE_DISABLE to create it"
    exit 1
  fi
}

# Fills level, console and file from ZOO_LOG4J_PROP: a level and targets, in any case and with blanks. A server without any log is
# never what was meant, so the console stands in for targets that are unknown.
read_log_targets() {
  local wanted target
  wanted="${ZOO_LOG4J_PROP//[[:space:]]/}"
  case "$wanted" in *[a-z]*) wanted="$(tr '[:lower:]' '[:upper:]' <<< "$wanted")" ;; esac
  level="${wanted%%,*}"
  console=NONE
  file=NONE
  case "$level" in
    TRACE | DEBUG | INFO | WARN | ERROR | OFF | ALL) ;;
    *)
      echo "ZOO_LOG4J_PROP=$ZOO_LOG4J_PROP: $level is not a log level (TRACE, DEBUG, INFO, WARN, ERROR, OFF). Using INFO." >&2
      level=INFO
      ;;
  esac
  case "$wanted" in *,?*) wanted="${wanted#*,}" ;; *) wanted=CONSOLE,ROLLINGFILE ;; esac
  for target in ${wanted//,/ }; do
    case "$target" in
      CONSOLE) console=CONSOLE ;;
      ROLLINGFILE) file=ROLLINGFILE ;;
      *) echo "ZOO_LOG4J_PROP=$ZOO_LOG4J_PROP: $target is not a log target. Use CONSOLE or ROLLINGFILE." >&2 ;;
    esac
  done
  if [ "$console$file" = NONENONE ]; then
    console=CONSOLE
  fi
}

# Fills logback with the configuration of the log, and says what in the files that people bring along does not count.
find_log_configuration() {
  local line number=0
  logback="$ZOOCFGDIR/logback.xml"
  if [ ! -f "$logback" ]; then
    logback="$ZOOKEEPER_PREFIX/conf/logback.xml"
    if [ -f "$ZOOCFGDIR/log4j.properties" ]; then
      echo "$ZOOCFGDIR/log4j.properties has no effect: logging is configured by logback.xml in the same directory" >&2
    fi
  fi
  [ -r "$logback" ] || return 0
  while IFS= read -r line || [ -n "$line" ]; do
    number=$((number + 1))
    case "$line" in
      # The audit log has the name of Apache's.
      *zookeeper.audit*) ;;
      *'<logger'*'name="org.apache.zookeeper'*)
        echo "$logback:$number has no effect: the names of this server's loggers begin with io.zookit" >&2
        return
        ;;
    esac
  done < "$logback"
}

# Fills server_path with the jars of lib/ that a server consists of, and logging_path with those that are only there for logging: what did
# not come with the distribution, and CLASSPATH. What only tools and programs need stays out, for Java looks into each jar before it begins.
find_jars() {
  local jar
  server_path=""
  logging_path="$ZOO_LOGGING_CLASSPATH"
  # ZooKeeper has the configuration directory on its class path, so logback.xml may load resources from there.
  if [ -r "$logback" ] && [[ "$(< "$logback") ${SERVER_JVMFLAGS} ${JVMFLAGS:-}" =~ resource[[:space:]]*=|logback\.configurationFile ]]; then
    logging_path="${logging_path:+$logging_path:}$ZOOCFGDIR"
  fi
  [ -z "$foreign_path" ] || logging_path="${logging_path:+$logging_path:}$foreign_path"
  for jar in "${own_jars[@]}"; do
    case "${jar##*/}" in
      jline-* | picocli-* | zookit-backup-* | zookit-cli-* | zookit-client-* | zookit-export-* | zookit-gateway-* | zookit-recipes-* | zookit-relay-* | zookit-sasl-* | zookit-shell-* | zookit-tls-*) ;;
      *) server_path="${server_path:+$server_path:}$jar" ;;
    esac
  done
}

# Adds collector options to java_command, unless the user's options configure the collector.
add_heap_options() {
  if [ "$heap_megabytes" -ge 4000 ]; then
    [ -n "$user_tunes_collector" ] || add_large_heap_options
  elif [ "${ZOO_FOOTPRINT:-}" = small ]; then
    add_small_heap_options serial
  else
    add_small_heap_options
  fi
}

add_large_heap_options() {
  local modes=""
  # A pause copies the new znodes in the young generation, which by default takes at least 5% of the heap.
  java_command+=("-XX:+UseG1GC" "-XX:MaxNewSize=96m")
  # Old regions are collected in small steps. Marking starts late, so that it does not slow down a restart.
  java_command+=("-XX:MaxGCPauseMillis=30" "-XX:G1MixedGCCountTarget=64" "-XX:InitiatingHeapOccupancyPercent=60")
  # A heap that starts small is marked again and again while the snapshot loads. Java limits this size to the maximum heap.
  [ -n "$user_initial_heap" ] || java_command+=("-XX:InitialRAMPercentage=75")
  # Huge pages save most page faults and TLB misses. Java warns if the kernel has them disabled.
  [ ! -r /sys/kernel/mm/transparent_hugepage/enabled ] || read -r modes < /sys/kernel/mm/transparent_hugepage/enabled
  case "$modes" in
    *"[madvise]"* | *"[always]"*) user_sets UseLargePages || add_default_options -XX:+UseTransparentHugePages ;;
  esac
}

# Adds an AOT cache of zkArchive.sh to java_command. The JVM validates it further, and runs without it if it does not match.
add_aot_cache() {
  local archives='AOT|Shared(Archive|ClassList)File|DumpLoadedClassList|ArchiveClassesAtExit|RecordDynamicDumpInfo'
  local agents='-javaagent|-agent(lib|path)|-Xrun|-Dcom\.sun\.management|-XX:StartFlightRecording'
  local modules='--(add-|patch-module|limit-modules|upgrade-module-path|enable-native-access)|-Xbootclasspath|-Djava\.system\.class\.loader'
  # Java refuses to start with an AOT cache and an option for another archive, or if the old generation is too small for the cache's objects.
  [[ ! "${all_user_flags[*]}" =~ -Xshare:|-Xmn|-XX:[+-]?($archives|(Max)?NewSize) ]] || return 0
  # A cache of linked classes requires the default modules and an empty class path. Agents and JMX add modules.
  if starts_jmx || [[ -n "$logging_path" || "${all_user_flags[*]}" =~ $agents|$modules ]] || ! add_class_archive -XX:AOTCache linked-classes.jsa; then
    add_class_archive -XX:AOTCache classes.jsa || return 0
  fi
  # Java 25 postpones the optimization of methods that were not hot in the recorded run. Later releases do not have these options.
  if [ "${java_release%%.*}" = 25 ]; then
    java_command+=(-XX:+UnlockDiagnosticVMOptions)
    add_default_options -XX:Tier{0,2}ProfileDelayFactor=1
  fi
}

# Fills java_command with everything but the redirections.
build_java_command() {
  local level console file logback server_path logging_path user_flags
  read_log_targets
  find_log_configuration
  find_jars

  read_flags "$SERVER_JVMFLAGS ${JVMFLAGS:-}"

  java_command=("$JAVA")
  if [ -n "${ZOO_DATADIR_AUTOCREATE_DISABLE:-}" ]; then
    java_command+=("-Dzookeeper.datadir.autocreate=false")
  fi
  java_command+=(
    "-Dzookeeper.log.dir=$ZOO_LOG_DIR"
    "-Dzookeeper.log.file=$ZOO_LOG_FILE"
    "-Dzookeeper.root.logger=$ZOO_LOG4J_PROP"
    "-Dzookit.log.level=$level"
    "-Dzookit.log.console=$console"
    "-Dzookit.log.rolling=$file"
    "-Dlogback.configurationFile=$logback"
    "-XX:+HeapDumpOnOutOfMemoryError"
    "-XX:OnOutOfMemoryError=kill -9 %p"
  )
  inspect_user_flags
  # Java does not overwrite a heap dump, so with a fixed name the restarts of a service manager leave only the first.
  [ "$verb" != start-foreground ] || add_default_options -XX:HeapDumpPath=zookit.hprof
  add_default_heap "$default_heap"
  add_daemon_options
  # After the startup, the heap does not shrink, because clients would wait for the page faults when it grows again.
  add_default_options -XX:MaxHeapFreeRatio=100
  add_heap_options
  add_aot_cache
  # Libraries in plugins use native code and sun.misc.Unsafe, about which Java would warn. The kernel passes native access on to the plugins.
  java_command+=(--enable-native-access=io.zookit.kernel --sun-misc-unsafe-memory-access=allow)
  if [ -n "$logging_path" ]; then
    # Logback finds the classes by their names; the provider is named so that another one on this path does not take its place.
    java_command+=(
      "-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider"
      "-Dslf4j.internal.verbosity=WARN"
      --class-path "$logging_path"
      --add-reads "ch.qos.logback.core=ALL-UNNAMED"
      --add-reads "ch.qos.logback.classic=ALL-UNNAMED"
    )
  fi
  java_command+=(
    "${jmx_flags[@]}"
    "${user_flags[@]}"
    "-Dzookit.plugins=$ZOOPLUGINDIR"
    --module-path "$server_path"
    # Plugin layers see only those JDK modules that the first layer has resolved: all but the JDK's internals and what is still
    # incubating, about which Java would warn at every start.
    --add-modules ALL-DEFAULT
    # By this name ps, pgrep and jps find a ZooKeeper server.
    -m io.zookit.launchers/org.apache.zookeeper.server.quorum.QuorumPeerMain
  )
}

# One start at a time: a second one would write its own number over that of the first, and remove the pid file when it fails.
claim_start() {
  local claim="$ZOOPIDFILE.start" other
  if ! (set -C && echo $$ > "$claim") 2> /dev/null; then
    other="$(cat "$claim" 2> /dev/null)"
    if [ -n "$other" ] && kill -0 "$other" 2> /dev/null; then
      echo "another start is in progress as process $other."
      exit 1
    fi
    # Left by a start that was killed. Where it cannot be written, the pid file cannot either, and that is said.
    { echo $$ > "$claim"; } 2> /dev/null || return 0
  fi
  trap 'rm -f "$ZOOPIDFILE.start"' EXIT
}

start() {
  echo -n "Starting zookeeper ... "
  if [ ! -r "$ZOOCFG" ]; then
    echo "FAILED TO START"
    echo "$ZOOCFG cannot be read: specify another file, or copy a sample from $ZOOKEEPER_PREFIX/conf" >&2
    exit 1
  fi
  prepare_directories
  claim_start
  if server_lives; then
    echo "already running as process $(cat "$ZOOPIDFILE")."
    exit 1
  fi
  refuse_running_zookeeper
  build_java_command
  local output="$ZOO_LOG_DIR/${ZOO_LOG_FILE%.log}.out" pid port_taken=no
  client_port_answers && port_taken=yes
  (
    # A service manager expects one daemon, so the archive is built by a child of the server. Ignoring SIGCHLD keeps it from becoming a zombie.
    if [ "${ZOO_CLASS_ARCHIVE:-}" != none ] && [ -w "$ZOOKEEPER_PREFIX" ]; then
      { needs_class_archives && build_class_archives; } > /dev/null 2>&1 &
      trap '' CHLD
    fi
    # The server stays in the caller's process group, which receives Ctrl-C. Bash ignores SIGINT for a background command, but not after exec.
    trap '' INT
    exec nohup "${java_command[@]}" "$ZOOCFG"
  ) > "$output" 2>&1 < /dev/null &
  pid=$!
  if ! echo -n "$pid" > "$ZOOPIDFILE"; then
    kill "$pid"
    echo "FAILED TO WRITE PID"
    exit 1
  fi
  if stays_alive "$pid" "$port_taken"; then
    echo "STARTED"
  else
    rm -f "$ZOOPIDFILE"
    echo "FAILED TO START"
    # The cause follows the routine messages of the startup.
    grep -avE '^[0-9].* (TRACE|DEBUG|INFO) +\[' "$output" | tail -n 20 >&2
    echo "See $output for the complete output." >&2
    exit 1
  fi
}

# Returns whether the class archives are missing for this path, damaged, or older than Java or a jar.
needs_class_archives() {
  local archive java
  for archive in "$ZOOKEEPER_PREFIX"/{,linked-,client-,tool-}classes.jsa; do
    [ ! -e "$archive" ] || is_class_archive_valid "$archive" || return 0
  done
  java="$(readlink -f "$JAVA" 2> /dev/null || echo "$JAVA")"
  [ ! -f "$ZOOKEEPER_PREFIX/classes.jsa" ] || [ -n "$(find "$java" "$ZOOLIBDIR" -cnewer "$class_archive_index" | head -n 1)" ]
}

# Waits until the start has succeeded, and then builds the archives at the lowest priority.
build_class_archives() {
  trap '' HUP
  while [ -e "$ZOOPIDFILE.start" ] && kill -0 $$; do
    sleep 0.2
  done
  ! server_lives || exec nice -n 19 "$ZOOBINDIR/zkArchive.sh" --config "$ZOOCFGDIR"
}

# True when the process lives on for a second and then until its port answers, or for ten seconds: a wrong configuration shows
# within that time, and a long recovery is no failure. A port that answered before the start (second argument) proves nothing.
stays_alive() {
  local tenths=0
  while [ "$tenths" -lt 100 ]; do
    sleep 0.1
    kill -0 "$1" 2> /dev/null || return 1
    tenths=$((tenths + 1))
    if [ "$tenths" -ge 10 ] && [ "$2" = no ] && client_port_answers; then
      return 0
    fi
  done
  return 0
}

client_port_answers() {
  find_client_port && (exec 3<> "/dev/tcp/$address/$port") 2> /dev/null
}

stop() {
  enter_server_directory
  echo -n "Stopping zookeeper ... "
  if [ ! -f "$ZOOPIDFILE" ]; then
    # Where a user may not look, each file seems to be missing.
    local above="$ZOOPIDFILE"
    while [ ! -d "$above" ]; do
      above="$(dirname "$above")"
    done
    if [ ! -x "$above" ]; then
      echo "this user has no permission to search $above for $ZOOPIDFILE"
      return 1
    fi
    if [[ ! -r "$ZOOCFG" || -n "$lost_settings" ]] && [ -z "${pid_file_given:-}" ]; then
      echo "FAILED TO STOP"
      return 1
    fi
    echo "no zookeeper to stop (could not find file $ZOOPIDFILE)"
    return 0
  elif [ ! -r "$ZOOPIDFILE" ]; then
    echo "this user has no permission to read $ZOOPIDFILE"
    return 1
  fi
  local tenths=0
  if server_lives && ! kill "$(cat "$ZOOPIDFILE")" 2> /dev/null && server_lives; then
    echo "process $(cat "$ZOOPIDFILE") cannot be stopped by this user"
    return 1
  fi
  while server_lives; do
    if [ "$tenths" -ge 600 ]; then
      echo "process $(cat "$ZOOPIDFILE") did not exit within 60 seconds"
      return 1
    fi
    sleep 0.1
    tenths=$((tenths + 1))
  done
  rm -f "$ZOOPIDFILE"
  echo "STOPPED"
}

# Finds a port that shows that the start has succeeded. Fills address and port from clientPort, else from this server's entry (server.N=...;[address:]port[;[address:]securePort]) here or in the dynamic
# file, else from secureClientPort.
find_client_port() {
  local line myid
  address="$(property clientPortAddress)"
  port="$(property clientPort)"
  if [ -z "$port" ]; then
    myid="$(head -n 1 "$ZOO_DATADIR/myid" 2> /dev/null | LC_ALL=C tr -cd '0-9')"
    line="$(property "server\.${myid:-none}")"
    case "$line" in *\;*) ;; *) line="$(property "server\.${myid:-none}" "$(property dynamicConfigFile)")" ;; esac
    case "$line" in
      *\;*)
        line="${line#*;}"
        case "$line" in \;*) line="${line#;}" address="$(property secureClientPortAddress)" ;; esac
        line="${line%%;*}"
        port="${line##*:}"
        if [ "$line" != "$port" ]; then
          address="${line%:*}"
        fi
        ;;
    esac
  fi
  if [ -z "$port" ]; then
    port="$(property secureClientPort)"
    address="$(property secureClientPortAddress)"
  fi
  address="${address#\[}"
  address="${address%\]}"
  address="${address:-localhost}"
  [ -n "$port" ]
}

status() {
  local classpath user_flags java_command=("$JAVA" -XX:-UsePerfData -Dslf4j.internal.verbosity=ERROR)
  select_jars zookit-launchers zookit-config zookit-wire zookit-model zookit-member-status zookit-client zookit-tls zookit-spi slf4j-api zookit-json jackson-core
  # These variables also hold the server's heap, agents and JMX port, so only the properties for TLS are taken from them.
  local flag properties=()
  read_flags "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${JVMFLAGS:-} ${_JAVA_OPTIONS:-}"
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  for flag in "${user_flags[@]}"; do
    case "$flag" in -Dzookeeper.* | -Djavax.net.* | -Djava.security.* | -Djava.net.*) properties+=("$flag") ;; esac
  done
  read_flags "${CLIENT_JVMFLAGS:-}"
  inspect_user_flags
  add_tool_options
  "${java_command[@]}" "${user_flags[@]}" "${properties[@]}" -cp "$classpath" io.zookit.launchers.ServerStatusMain "$ZOOCFG"
}

print_command() {
  build_java_command
  local word
  for word in "${java_command[@]}" "$ZOOCFG"; do
    printf '%q ' "$word"
  done
  printf '> %q 2>&1 < /dev/null\n' "$ZOO_LOG_DIR/${ZOO_LOG_FILE%.log}.out"
}

case "$verb" in
  *start* | print-cmd)
    add_debian_properties
    name_unread_environment "$ZOOCFG"
    require_settings
    build_jmx_flags
    ;;
esac
case "$verb" in
  stop | restart | status)
    [ -r "$ZOOCFG" ] || echo "$ZOOCFG cannot be read, so the server cannot be identified" >&2
    ;;
esac
# A restart first has to find the running server, which an earlier release may have started in any directory.
case "$verb" in
  start | start-foreground) create_sample_directory ;;
  *) find_data_directory ;;
esac
ZOO_DATALOGDIR="$(property dataLogDir)"
if [ -z "${ZOOPIDFILE:-}" ]; then
  # The memory storage engine needs no dataDir.
  ZOOPIDFILE="${ZOO_DATADIR:-.}/zookeeper_server.pid"
else
  pid_file_given=yes
fi
case "${ZOO_LOG_FILE:-}" in
  /*)
    ZOO_LOG_DIR="$(dirname "$ZOO_LOG_FILE")"
    ZOO_LOG_FILE="${ZOO_LOG_FILE##*/}"
    ;;
esac
if [ -z "${ZOO_LOG_DIR:-}" ]; then
  ZOO_LOG_DIR="$ZOOKEEPER_PREFIX/logs"
else
  log_directory_given=yes
fi
ZOO_LOG_FILE="${ZOO_LOG_FILE:-zookeeper-${USER:-$(id -un)}-server-$HOSTNAME.log}"

case "$verb:$ZOOCFG" in
  *start*:*/zoo_sample.cfg)
    echo "The sample configuration is used: copy it to $(dirname "$ZOOCFG")/zoo.cfg to customize it." >&2
    ;;
esac
case "$verb" in start | stop | restart | status | print-cmd) echo "Using config: $ZOOCFG" >&2 ;; esac
case "$verb" in
  start)
    start
    ;;
  start-foreground)
    # The systemd unit logs a line without a priority as a warning.
    if [ -n "${JOURNAL_STREAM:-}" ] && [ "$JOURNAL_STREAM" = "$(stat -L -c %d:%i "/proc/$$/fd/2")" ]; then
      printf '<6>' >&2
    fi
    echo "Using config: $ZOOCFG" >&2
    prepare_directories
    refuse_running_zookeeper
    build_java_command
    if [ -n "${ZOO_NOEXEC:-}" ]; then
      "${java_command[@]}" "$ZOOCFG"
    else
      exec "${java_command[@]}" "$ZOOCFG"
    fi
    ;;
  stop)
    stop
    ;;
  restart)
    check_footprint
    stop || exit
    create_sample_directory
    [ -n "${pid_file_given:-}" ] || ZOOPIDFILE="${ZOO_DATADIR:-.}/zookeeper_server.pid"
    start
    ;;
  status)
    status
    ;;
  version)
    "$JAVA" -XX:TieredStopAtLevel=1 --module-path "$module_path" -m io.zookit.server/io.zookit.server.Main --version
    ;;
  print-cmd)
    print_command
    ;;
  *)
    # As with Apache's script this is no failure.
    echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd}" >&2
    ;;
esac
