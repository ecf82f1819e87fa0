#!/usr/bin/env bash
# Operates a running ensemble, and inspects stored data and configurations. See zkTool.sh --help and docs/reference/tools.md.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

script="${BASH_SOURCE[0]}"
while [ -L "$script" ]; do
  target="$(readlink "$script")"
  case "$target" in
    /*) script="$target" ;;
    *) script="$(dirname "$script")/$target" ;;
  esac
done
ZOOBINDIR="$(CDPATH= cd "$(dirname "$script")" && pwd -P)"

fits_heap=yes config_anywhere=yes inherited_server_flags="${SERVER_JVMFLAGS:-}"
. "$ZOOBINDIR/zkEnv.sh" || exit
use_utf8

if [ $# -eq 0 ]; then
  set -- --help
fi
configurations=()
for argument; do
  # A location of data has the form STORAGE:FILE.
  case "$argument" in *.cfg | *.conf | *.properties) configurations+=("${argument#*:}") ;; esac
done
[ "$1" != check-config ] || [ ${#configurations[@]} -gt 0 ] || configurations=("$ZOOCFG")
unread_environment=""
[ "$1" != check-config ] || add_debian_properties
[ "$1" = shadow ] || name_unread_environment "${configurations[@]}"
[ "$1" != check-config ] || require_settings
java_command=("$JAVA" --sun-misc-unsafe-memory-access=allow)
[ -z "$foreign_path" ] || java_command+=(--class-path "$foreign_path")
# Java prints its warnings on standard output, which may carry a backup.
[ "$1" != backup ] || java_command+=("-Xlog:all=off:stdout" "-Xlog:all=warning:stderr" "-XX:+DisplayVMOutputToStderr")
# check-config compares the data with the server's heap, so it runs with the same one. It needs the server's system properties, and not a client's.
is_memory_flag() {
  case "$1" in
    -Xmx* | -mx* | -XX:MaxHeapSize=* | -XX:MaxRAM* | -XX:MinRAM* | -XX:ErgoHeapSizeLimit=* | -XX:MaxDirectMemorySize=*) ;;
    -XX:?Use*GC | -XX:?UseCompressedOops | -XX:?UseContainerSupport | -XX:G1HeapRegionSize=*) ;;
    *) return 1 ;;
  esac
}
# Like read_flags, but replaces the name of a readable file of options with its options.
read_flags_and_files() {
  local flag file_flags expanded=()
  read_flags "$1"
  for flag in "${user_flags[@]}"; do
    read_option_file "$flag" || file_flags=("$flag")
    expanded+=("${file_flags[@]}")
  done
  user_flags=("${expanded[@]}")
}
reject_server() {
  echo "a server would not start: $1"
  exit 2
}
# Checks the output of an option for the JVM's own log. zkServer.sh creates ZOO_LOG_DIR and its parents, and Java creates no directory.
check_jvm_log() {
  local file="${1//\"/}" directory
  case "$file" in "" | stdout | stderr | \#*) return 0 ;; esac
  file="${file#file=}"
  directory="$(dirname "$file")"
  if [ -d "$directory" ]; then
    [ -w "$directory" ] || [ -w "$file" ] || reject_server "this user cannot write to $directory, the directory of Java's log $file"
  elif [[ "${ZOO_LOG_DIR:-$ZOOKEEPER_PREFIX/logs}/" != "$directory"/* ]]; then
    reject_server "$directory, the directory of Java's log $file, does not exist"
  fi
}
check_log_directory() {
  local existing="$ZOO_LOG_DIR"
  [ ! -d "$ZOO_LOG_DIR" ] || return 0
  until [ -e "$existing" ] || [ -L "$existing" ]; do
    existing="$(dirname "$existing")"
  done
  [ -d "$existing" ] && [ -w "$existing" ] || reject_server "this user cannot create ZOO_LOG_DIR=$ZOO_LOG_DIR"
}
# Returns whether an option would take a port, a file or the memory of a running server.
takes_server_resources() {
  case "$1" in
    -Dcom.sun.management.* | -javaagent:* | -agentlib:* | -agentpath:* | -Xrun* | -XX:+AlwaysPreTouch | -XX:+UseLargePages | -XX:AllocateHeapAt=*) ;;
    -Xlog* | -XX:+Log* | -XX:StartFlightRecording* | -XX:*PerfDataSave* | -XX:ArchiveClassesAtExit=* | -XX:DumpLoadedClassList=* | -XX:AOT*) ;;
    *) return 1 ;;
  esac
}
# Removes those options from user_flags, and the ones that would write into the tool's output.
drop_server_flags() {
  local flag kept=()
  for flag in "${user_flags[@]}"; do
    takes_server_resources "$flag" || [[ "$flag" == -verbose:* || "$flag" == -XX:+PrintGC* ]] || kept+=("$flag")
  done
  user_flags=("${kept[@]}")
}
# Replaces those options in user_flags with harmless ones that fail for the same reasons. An agent cannot be tried, because it may open any port.
adapt_flags_to_trial() {
  local flag kept=() file selection decorators settings jmx=-Dcom.sun.management.jmxremote
  for flag in "${user_flags[@]}"; do
    case "$flag" in
      -javaagent:* | -agentpath:*)
        file="${flag#*:}" file="${file%%=*}"
        [ -f "$file" ] && [ -r "$file" ] || reject_server "the agent $file does not exist, or this user cannot read it"
        ;;
      -Xloggc:*) check_jvm_log "${flag#*:}" ;;
      -Xlog:*)
        IFS=: read -r _ selection file decorators settings <<< "$flag"
        [ -z "$decorators$settings" ] || selection+=":/dev/null:$decorators:${settings:+$settings,}filecount=0"
        kept+=("-Xlog:$selection")
        check_jvm_log "$file"
        ;;
      -Dcom.sun.management.*)
        kept+=("$flag" "$jmx".{rmi,local}.port=0 "$jmx.host=127.0.0.1" "$jmx.local.only=true")
        [[ "$flag" != *.config.file=* ]] || flag="$jmx.port=$(property "${jmx#-D}.port" "${flag#*=}")"
        [[ "$flag" != "$jmx".port=[0-9]* ]] || kept+=("$jmx.port=0")
        ;;
      # ZGC occupies its initial heap at once. Its substitute conflicts with a second collector too.
      -XX:?UseZGC) kept+=(-XX:+UnlockExperimentalVMOptions "${flag/Z/Epsilon}") ;;
      *) takes_server_resources "$flag" || kept+=("$flag") ;;
    esac
  done
  user_flags=("${kept[@]}")
}
# Applies one of these two functions to the variables that Java reads itself.
filter_java_variables() {
  local name flag user_flags
  for name in ${JAVA_TOOL_OPTIONS:+JAVA_TOOL_OPTIONS} ${JDK_JAVA_OPTIONS:+JDK_JAVA_OPTIONS} ${_JAVA_OPTIONS:+_JAVA_OPTIONS}; do
    read_flags_and_files "${!name}"
    "$1"
    export "$name="
    for flag in "${user_flags[@]}"; do
      case "$flag" in *\'*[[:space:]]* | *[[:space:]]*\'*) flag="\"$flag\"" ;; *[[:space:]]*) flag="'$flag'" ;; esac
      export "$name=${!name} $flag"
    done
  done
}
# With --dry-run, Java creates the server's JVM and loads its main class, but does not run it.
check_server_options() (
  [ -z "${ZOO_LOG_DIR:-}" ] || check_log_directory
  build_jmx_flags 2> /dev/null
  read_flags_and_files "${jmx_flags[*]} $SERVER_JVMFLAGS ${JVMFLAGS:-}"
  inspect_user_flags
  add_default_heap "$default_heap"
  add_daemon_options
  adapt_flags_to_trial
  filter_java_variables adapt_flags_to_trial
  report="$("${java_command[@]}" --dry-run "${user_flags[@]}" -XX:ErrorFile=/dev/null --module-path "$module_path" --add-modules ALL-DEFAULT \
    -m io.zookit.launchers/org.apache.zookeeper.server.quorum.QuorumPeerMain 2>&1)" && return
  echo "$report"
  reject_server "Java rejects its options. Check SERVER_JVMFLAGS, JVMFLAGS, and the variables for the heap and JMX"
)
if [ "$1" = check-config ]; then
  check_server_options || exit
  filter_java_variables drop_server_flags
  flags=(${ZOO_DATADIR_AUTOCREATE_DISABLE:+-Dzookeeper.datadir.autocreate=false} ${unread_environment:+-Dzookit.unreadEnvironment=true})
  read_flags_and_files "$SERVER_JVMFLAGS"
  for flag in "${user_flags[@]}"; do
    if [[ "$flag" =~ ^$server_property ]] || is_memory_flag "$flag"; then flags+=("$flag"); fi
  done
  read_flags_and_files "${JVMFLAGS:-}"
else
  read_flags "$heap_option${CLIENT_JVMFLAGS:-}"
  flags=("${user_flags[@]}")
  read_flags "${JVMFLAGS:-}"
fi
drop_server_flags
user_flags=("${flags[@]}" "${user_flags[@]}")
inspect_user_flags
add_default_heap "$default_heap"
if [ "$1" = check-config ] && [ "${ZOO_FOOTPRINT:-}" = small ] && [ "$heap_megabytes" -lt 4000 ]; then
  add_small_heap_options serial
fi
[[ "$1" != check-config || "${all_user_flags[*]}" != *-XX:+UseZGC* ]] || user_flags+=(-Xms8m)
[ ! -t 1 ] || user_flags+=("-Dzookit.screen=true")
[ ! -t 2 ] || user_flags+=("-Dzookit.terminal=true")
modules=(--module-path "$module_path" --add-modules "ALL-DEFAULT,io.zookit.tls,io.zookit.sasl" --enable-native-access=io.zookit.kernel)
main=("${modules[@]}" -m io.zookit.cli/io.zookit.cli.Main)
# Returns whether the user's options set a class path, which use_class_path would replace, or refer to modules.
user_sets_paths() {
  local flag
  for flag in "${all_user_flags[@]}"; do
    case "$flag" in
      -cp | -classpath | --class-path* | -Djava.class.path=* | -p | --*module* | --add-*) return 0 ;;
    esac
  done
  return 1
}
use_class_path() {
  local first_jars zookit_jars other_jars jar classpath
  # zkArchive.sh builds this archive for a heap that is small enough for compressed references.
  [ "$heap_megabytes" -ge 32000 ] || add_class_archive -XX:SharedArchiveFile tool-classes.jsa
  # Java opens the jars in this order as it needs them, and all of them when it searches for a service. Those of other programs are left out.
  first_jars="" zookit_jars="" other_jars=""
  for jar in "${own_jars[@]}"; do
    case "${jar##*/}" in
      jline-* | zookit-export-* | zookit-gateway-* | zookit-launchers-* | zookit-recipes-* | zookit-shell-*) ;;
      zookit-cli-* | jackson-* | picocli-* | slf4j-api-*) first_jars+=":$jar" ;;
      zookit-*) zookit_jars+=":$jar" ;;
      *) other_jars+=":$jar" ;;
    esac
  done
  classpath="$first_jars$zookit_jars$other_jars${foreign_path:+:$foreign_path}"
  main=(-cp "${classpath#:}" io.zookit.cli.Main)
}
# A restore into a stopped server loads a storage plugin, and builds the whole tree.
command="$1"
[[ "$1" != restore || " $* " != *" --data"[=\ ]* ]] || command=convert
case "$command" in
  # These commands process little data, or spend their time in system calls and compression, so they are faster without the optimizing compiler
  # and a concurrent collector. The first ones load no plugins, so they can run from the class path, which spares Java the resolution of modules.
  status | session | owner | top | slow | move-leader | drain | roll | takeover | member | reload | settings | backup | restore | help | -h | --help)
    add_tool_options
    user_sets_paths || use_class_path
    ;;
  keys | plugin | resync | prepare-member | undelete | recover | export) add_tool_options ;;
  *) add_compiler_workaround ;;
esac
# The operator's commands must not inherit the heap and the options of this tool's configuration.
case "$1" in roll | takeover) SERVER_JVMFLAGS="$inherited_server_flags" ;; esac
# What a tool has to say it prints; the log of the parts it uses would only repeat it.
exec "${java_command[@]}" \
  "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider" \
  "-Dslf4j.internal.verbosity=ERROR" \
  "${user_flags[@]}" \
  "-Dzookit.plugins=$ZOOPLUGINDIR" \
  "-Dzookit.config=$ZOOCFG" \
  "${main[@]}" "$@"
