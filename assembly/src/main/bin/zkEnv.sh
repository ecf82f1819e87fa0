#!/usr/bin/env bash
# Sourced by the other scripts, which set ZOOBINDIR to their own directory first. It understands the environment of Apache
# ZooKeeper's scripts, so a deployment moves here without changing its units, images or wrappers.
#
#   --config DIR, ZOOCFGDIR    where the configuration lives (conf/ beside bin/, or ../etc/zookeeper)
#   ZOOCFG                     its file name (zoo.cfg; as long as there is none, zoo_sample.cfg)
#   ZOO_LOG_DIR                where log files go (logs/ beside bin/; logs/ in the data directory when that is read-only)
#   ZOO_LOG_FILE               the log's file name (zookeeper-<user>-server-<host>.log); with a path, its directory counts too
#   ZOO_LOG4J_PROP             level and targets: INFO,CONSOLE,ROLLINGFILE
#   JAVA_HOME                  the Java to use (otherwise that on the PATH; if older than 25, one in /usr/lib/jvm); runtime/ beside bin/ takes precedence
#   ZK_SERVER_HEAP             heap of the server in MB (1000, or less if the memory is too small for that); omit leaves it to Java
#   SERVER_JVMFLAGS, JVMFLAGS  further options for Java; a later one wins. One with a blank stands in quotes: -Dname='a value'
#   CLASSPATH                  more jars for logging, such as an encoder that logback.xml names; they may lie in lib/ too
#   ZOOLIBDIR, ZOOPLUGINDIR    lib/ and plugins/ when they are kept elsewhere
#   ZOO_CLASS_ARCHIVE          none: no archive of classes is used, and none is made after the first start
#   ZOO_FOOTPRINT              small: the server and the gateway use less memory, and have a lower peak throughput
# DIR/zookeeper-env.sh and DIR/java.env are read in this order, before the defaults are filled in. If one is invalid, the status is 2.

# Another script may source this file to get JAVA and CLASSPATH, with ZOOBINDIR unset or relative. Its shell may be Bash 3.2 in POSIX mode,
# which has no process substitution.
case "${ZOOBINDIR:-}" in
  /*/bin | /bin) ;;
  *) ZOOBINDIR="$(CDPATH='' cd "${ZOOBINDIR:-$(dirname "${BASH_SOURCE[0]}")}" && pwd -P)" ;;
esac

# Each program that is started here takes a millisecond or two of the time of every start, so the shell does what it can by itself.
ZOOKEEPER_PREFIX="${ZOOBINDIR%/*}"
ZOOKEEPER_PREFIX="${ZOOKEEPER_PREFIX:-/}"

# A script whose program has the option --config FILE sets config_may_be_file.
if [ $# -gt 1 ] && [ "$1" = "--config" ] && { [ -d "$2" ] || [ -z "${config_may_be_file:-}" ]; }; then
  if [ ! -e "$2" ]; then
    echo "WARNING: --config $2: there is no such directory, so no settings are read from it." >&2
  elif [ ! -d "$2" ]; then
    echo "--config $2: expected the directory that contains zoo.cfg" >&2
    exit 2
  fi
  ZOOCFGDIR="$2"
  shift 2
fi
# A script that sets config_anywhere also accepts the option after its command. "zkTool.sh reload --config FILE" is another option.
if [ -n "${config_anywhere:-}" ]; then
  other_arguments=()
  while [ $# -gt 0 ] && [ "$1" != -- ]; do
    case "$1" in --config=?*) set -- --config "${1#*=}" "${@:2}" ;; esac
    if [ "$1" = --config ] && [ $# -gt 1 ] && { [ -d "$2" ] || [[ " ${other_arguments[*]} " != *" reload "* ]]; }; then
      if [ ! -d "$2" ]; then
        echo "--config $2: expected the directory that contains zoo.cfg" >&2
        exit 2
      fi
      ZOOCFGDIR="$2"
      # Like the command's other options, it takes precedence over the environment.
      unset ZK_SERVER
      shift
    else
      other_arguments+=("$1")
    fi
    shift
  done
  set -- "${other_arguments[@]}" "$@"
fi
if [ -z "${ZOOCFGDIR:-}" ]; then
  if [ -e "$ZOOKEEPER_PREFIX/conf" ]; then
    ZOOCFGDIR="$ZOOKEEPER_PREFIX/conf"
  else
    ZOOCFGDIR="$ZOOKEEPER_PREFIX/etc/zookeeper"
  fi
fi

# lost_settings is set if a server would lack settings that the user has written, and invalid_environment if a file is not a shell script.
lost_settings="" invalid_environment=""

reject_environment_file() {
  echo "Error: $environment_file $1" >&2
  lost_settings=yes invalid_environment=yes
}

# Fills original with the content of a file that a user has saved, and text with the same, but without the byte order mark of UTF-8 and with LF as
# the only line end. Fails for UTF-16, like the class TextFiles.
read_text() {
  local LC_ALL=C
  # read succeeds only if it finds a zero byte.
  if IFS= read -r -d '' original < "$1"; then return 1; fi
  text="${original#$'\xef\xbb\xbf'}"
  text="${text//$'\r\n'/$'\n'}"
  text="${text//$'\r'/$'\n'}"
}
not_text="is encoded in UTF-16, or is not text. Save it as UTF-8."

# Fills environment_commands with the commands that apply environment_file. Fails if there is no such file, or if it cannot be applied.
read_environment_file() {
  local LC_ALL=C original text report
  failed_commands=""
  [ -e "$environment_file" ] || [ -L "$environment_file" ] || return 1
  if [ -d "$environment_file" ] || [ ! -r "$environment_file" ]; then
    echo "WARNING: $environment_file is not a file that this user can read, so its settings have no effect." >&2
    lost_settings=yes
    return 1
  fi
  if ! read_text "$environment_file"; then
    reject_environment_file "$not_text"
    return 1
  fi
  if ! report="$(printf '%s\n' "$text" | LC_ALL=C bash -O extglob -n 2>&1)"; then
    # Further lines of the report quote the file, which may contain passwords.
    report="${report%%$'\n'*}"
    reject_environment_file "is not valid shell syntax: ${report#*: }"
    return 1
  fi
  # A sourced file can find its own directory in BASH_SOURCE.
  if [ "$text" = "$original" ]; then environment_commands='. "$environment_file"'; else environment_commands="$text"; fi
}

# Matches the start of a system property that configures a server, or the security of its JVM.
server_property='-D(zookeeper|jute|readonlymode|znode|javax?\.security|javax\.net\.ssl|jdk\.tls|com\.sun\.net\.ssl|sun\.security)\.'
# Matches those that zkServer.sh sets from variables.
log_property='-Dzookeeper\.(log\.|root\.logger)'

# Prints the names of the server's properties that appear in the input, and that neither a variable nor the argument sets. A service manager may
# have read the same file.
print_unset_properties() {
  local name options="${1:-} ${SERVER_JVMFLAGS:-} ${JVMFLAGS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
  for name in $(LC_ALL=C tr -d '\000' | LC_ALL=C sed -E "/^[[:space:]]*#|CLIENT_JVMFLAGS/d; s/[[:space:]]#[^\"']*\$//" |
    LC_ALL=C grep -aoE -- "${server_property}[[:alnum:]._-]*=" | sort -u); do
    [[ "$options" == *"$name"* || "$name" =~ ^$log_property ]] || printf ' %s' "${name%=}"
  done
}

# Adds a failed command of an environment file, given with its last argument, to failed_commands if it may have lost a setting. A mistake such as
# "NAME = VALUE" or a missing pair of quotes makes Bash run a word as a program, and continue.
on_environment_error() {
  local status=$? setting='^(export |declare -x |[A-Z_]*(JVMFLAGS|_OPTS|_OPTIONS)\+?=)'
  [ "$1" != "$environment_commands" ] || return 0
  case "$1" in
    # A file that has been read has the status of its last command.
    .\ * | source\ *) [ "$status" = 2 ] || [ ! -f "$2" ] || [ ! -r "$2" ] || return 0 ;;
    *) [[ "$status" == 12[67] || "$1" =~ $setting ]] || return 0 ;;
  esac
  failed_commands+="$1"$'\n'
}

# Sets lost_settings if a command of environment_file has failed, and a property of the server or the contents of another file are missing.
# Files with other failures are common, and ZooKeeper starts with them. The argument has further options that are in effect.
check_failed_commands() {
  local name values="" missing unverifiable='^(\.|source) |(JVMFLAGS|_OPTS|_OPTIONS).*(cat |[= "]@|VMOptionsFile)|^(export )?JMX(AUTH|SSL)'
  [ -n "$failed_commands" ] || return 0
  # A command may have used a variable that was set elsewhere.
  for name in $(LC_ALL=C grep -av CLIENT_JVMFLAGS <<< "$failed_commands" | LC_ALL=C grep -aoE '\$\{?[A-Za-z][A-Za-z0-9_]*'); do
    name="${name##*[\$\{]}"
    values+=" ${!name:-}"
  done
  missing="$(cat "$environment_file" - <<< $'\n'"$failed_commands$values" | print_unset_properties "$1")"
  if [ -n "$missing" ]; then
    echo "WARNING: $environment_file has a command that failed, and does not set$missing. Write each setting as NAME=\"VALUE\"." >&2
    lost_settings=yes
  elif LC_ALL=C grep -qaE "$unverifiable" <<< "$failed_commands"; then
    echo "WARNING: $environment_file has a command that failed, so a setting may be missing." >&2
    lost_settings=yes
  fi
}

find_config_file() {
  # An archive brings zoo_sample.cfg only: an image whose entry point writes zoo.cfg if there is none gets its own.
  if [ -z "${ZOOCFG:-}" ] && [ ! -e "$ZOOCFGDIR/zoo.cfg" ] && [ ! -L "$ZOOCFGDIR/zoo.cfg" ] && [ -r "$ZOOCFGDIR/zoo_sample.cfg" ]; then
    ZOOCFG=zoo_sample.cfg
  fi
  case "${ZOOCFG:=zoo.cfg}" in
    /*) ;;
    *) ZOOCFG="$ZOOCFGDIR/$ZOOCFG" ;;
  esac
}

# The files are not run in a function, where declare would be local.
for environment_name in zookeeper-env.sh java.env; do
  [ "$environment_name" != java.env ] || find_config_file
  environment_file="$ZOOCFGDIR/$environment_name"
  read_environment_file || continue
  callers_trap="$(trap -p ERR)"
  trap 'on_environment_error "$BASH_COMMAND" "$_"' ERR
  eval "$environment_commands"$'\n\n:'
  eval "${callers_trap:-trap - ERR}"
  check_failed_commands "${GATEWAY_JVMFLAGS:-}"
done

# Prints the JVM options that the given files set. Their other variables describe the installation of ZooKeeper, so a subshell runs them.
print_debian_options() (
  inherited="$SERVER_JVMFLAGS ${JVMFLAGS:-}" JAVA_OPTS="" SERVER_JVMFLAGS="" JVMFLAGS="" lost_settings=""
  trap 'on_environment_error "$BASH_COMMAND" "$_"' ERR
  for environment_file; do
    read_environment_file || continue
    eval "$environment_commands"$'\n\n:' >&2
    check_failed_commands "$JAVA_OPTS $inherited"
  done
  [ -z "$lost_settings" ] && printf %s "$JAVA_OPTS $SERVER_JVMFLAGS $JVMFLAGS"
)

# Adds the server's properties from the files of Debian's and Ubuntu's ZooKeeper package to SERVER_JVMFLAGS, with the lowest precedence.
add_debian_properties() {
  local files=("$ZOOCFGDIR/environment") options user_flags word properties=""
  [ -e "${files[0]}" ] || [ -L "${files[0]}" ] || return 0
  [ ! "$ZOOCFGDIR" -ef /etc/zookeeper/conf ] || files+=(/etc/default/zookeeper)
  # On the left of ||, the command would not run the ERR trap.
  options="$(print_debian_options "${files[@]}")"
  [ $? -eq 0 ] || lost_settings=yes
  read_flags "$options"
  for word in "${user_flags[@]}"; do
    [[ "$word" =~ ^$server_property && ! "$word" =~ ^$log_property ]] || continue
    case "$word" in *[[:space:]]*) properties+="'$word' " ;; *) properties+="$word " ;; esac
  done
  SERVER_JVMFLAGS="$properties$SERVER_JVMFLAGS"
}

have_same_text() {
  [ -r "$1" ] && [ -r "$2" ] && [ "$(< "$1")" = "$(< "$2")" ]
}

# Warns about the environment files beside the given configuration files that were not read. They are programs, so only those in the
# configuration directory are run. Sets unread_environment if it warns, and lost_settings if a property of the server is missing.
name_unread_environment() {
  local file directory name missing previous=""
  unread_environment=""
  for file; do
    case "$file" in */*) directory="${file%/*}" ;; *) directory=. ;; esac
    [ -f "$file" ] && [ "$directory" != "$previous" ] && [ ! "$directory" -ef "$ZOOCFGDIR" ] || continue
    previous="$directory"
    for name in zookeeper-env.sh java.env environment; do
      [ -f "$directory/$name" ] && ! have_same_text "$directory/$name" "$ZOOCFGDIR/$name" || continue
      missing=""
      [ ! -r "$directory/$name" ] || missing="$(print_unset_properties < "$directory/$name")"
      [ -n "$missing" ] || [ "$name" != environment ] || continue
      echo "WARNING: $directory/$name is not read, so its settings have no effect${missing:+, including$missing}." \
        "To read it, pass --config $directory as the first option, as a user with access to the file." >&2
      unread_environment=yes
      [ -z "$missing" ] || lost_settings=yes
    done
  done
}

# Exits if a server would lack settings, whose cause has been printed.
require_settings() {
  [ -n "$lost_settings" ] || return 0
  echo "Error: a server does not start without these settings, because they may be for its security." >&2
  exit 2
}

# The value of a key in a file of properties: the last one counts, and a letter behind a backslash is what it is for the server.
property() {
  local LC_ALL=C file="${2:-$ZOOCFG}" original="" text value
  [ -r "$file" ] && read_text "$file" || return 0
  value="$(printf '%s\n' "$text" | print_last_value "$1")"
  case "$value" in
    *\\*)
      value="$(LC_ALL=C sed -e 's/\\\\/\\u005c/g' -e 's/\\\([^u]\)/\1/g' <<< "$value")"
      value="$(decode_unicode_escapes "$value")"
      ;;
  esac
  printf '%s\n' "$value"
}

# Fills ZOO_DATADIR. The sample's ./run/data is in the installation, unless the working directory has one; the class ConfigFile has the same rule.
# In both cases, fills sample_datadir with the path in the installation.
find_data_directory() {
  local home original="" text
  if [ -f "$ZOOCFG" ] && [ -r "$ZOOCFG" ] && ! read_text "$ZOOCFG"; then
    echo "Error: $ZOOCFG $not_text" >&2
    exit 2
  fi
  ZOO_DATADIR="$(property dataDir)" sample_datadir=""
  [ "$ZOO_DATADIR" = ./run/data ] && home="$(CDPATH='' cd "$(dirname "$ZOOCFG")/.." && pwd)" && [ -f "$home/bin/zkServer.sh" ] || return 0
  sample_datadir="$home/run/data"
  [ -e "$ZOO_DATADIR" ] || [ ! -d "$sample_datadir" ] || ZOO_DATADIR="$sample_datadir"
}

# Before a start, creates the sample's data directory in the installation. If an earlier release has left one in the working directory or in bin/,
# links to that instead.
create_sample_directory() {
  local earlier
  find_data_directory
  [ -n "$sample_datadir" ] && [ ! -e "$sample_datadir" ] || return 0
  mkdir -p "${sample_datadir%/*}" 2> /dev/null && [ -w "${sample_datadir%/*}" ] || return 0
  # A link remains if its directory was deleted.
  [ ! -L "$sample_datadir" ] || rm "$sample_datadir"
  for earlier in "$PWD" "${sample_datadir%/run/data}/bin"; do
    [ ! -d "$earlier/run/data" ] || [ -e "$sample_datadir" ] || ln -s "$earlier/run/data" "$sample_datadir"
  done
  mkdir -p "$sample_datadir"
  find_data_directory
}

# Prints a text with its \uXXXX escapes as UTF-8. printf can do that only from Bash 4.2, and only in a UTF-8 locale.
decode_unicode_escapes() {
  local rest="$1" pattern='^([^\\]*)\\u([0-9a-fA-F]{4})(.*)$' code high=0 bytes
  while [[ "$rest" =~ $pattern ]]; do
    printf %s "${BASH_REMATCH[1]}"
    code=$((16#${BASH_REMATCH[2]})) rest="${BASH_REMATCH[3]}"
    if ((code < 0x80)); then
      bytes=("$code")
    elif ((code < 0x800)); then
      bytes=($((0xc0 | code >> 6)) $((0x80 | code & 63)))
    elif ((code < 0xd800 || code > 0xdfff)); then
      bytes=($((0xe0 | code >> 12)) $((0x80 | code >> 6 & 63)) $((0x80 | code & 63)))
    elif ((code < 0xdc00)); then
      high=$((0x10000 + (code & 1023) * 1024))
      continue
    else
      code=$((high | code & 1023))
      bytes=($((0xf0 | code >> 18)) $((0x80 | code >> 12 & 63)) $((0x80 | code >> 6 & 63)) $((0x80 | code & 63)))
    fi
    printf %b "$(printf '\\x%02x' "${bytes[@]}")"
  done
  printf %s "$rest"
}

# Prints the last value of a key in the lines that come in, without white space around it.
print_last_value() {
  local line next value="" pattern="^[[:space:]]*$1([[:space:]]*[=:]|[[:space:]]|\$)[[:space:]]*(.*)\$"
  local comment='^[[:space:]]*[#!]' continued='(^|[^\\])(\\\\)*\\$'
  while IFS= read -r line; do
    while [[ "$line" =~ $continued && ! "$line" =~ $comment ]]; do
      IFS= read -r next || true
      line="${line%\\*}${next#"${next%%[![:space:]]*}"}"
    done
    if [[ "$line" =~ $pattern ]]; then
      value="${BASH_REMATCH[2]}"
    fi
  done
  printf %s "${value%"${value##*[![:space:]]}"}"
}

# Fills java_release with the version of the given java program, and returns whether it is 25 or later. The release file beside the real
# bin/java names the version without starting a JVM.
is_supported_java() {
  local real="$1" line
  [ ! -L "$1" ] || real="$(readlink -f "$1" 2> /dev/null || echo "$1")"
  java_release=""
  if [ -r "${real%/*/*}/release" ]; then
    while IFS= read -r line; do
      case "$line" in 'JAVA_VERSION="'*) java_release="${line#*\"}" ;; esac
    done < "${real%/*/*}/release"
  fi
  [ -n "$java_release" ] || java_release="$("$1" -version 2>&1 | sed -n 's/.* version "//p' | head -n 1)"
  java_release="${java_release%%[!0-9.]*}"
  [ "0${java_release%%.*}" -ge 25 ]
}

# Fills JAVA with the first supported one of runtime/, JAVA_HOME, the PATH and the packages in the given directory, or exits. On a host that
# ZooKeeper or other programs share, JAVA_HOME and the PATH may have to keep an older Java.
find_java() {
  local found="" skipped_home=""
  for JAVA in "$ZOOKEEPER_PREFIX/runtime/bin/java" ${JAVA_HOME:+"$JAVA_HOME/bin/java"} java "${1:-/usr/lib/jvm}"/*/bin/java; do
    [ "$JAVA" != java ] || JAVA="$(type -p java)" || continue
    [ -x "$JAVA" ] || continue
    if is_supported_java "$JAVA"; then
      [ -z "$skipped_home" ] || echo "WARNING: JAVA_HOME=$JAVA_HOME is not Java 25 or later. Using $JAVA instead." >&2
      return 0
    fi
    [ -z "${JAVA_HOME:-}" ] || [ "$JAVA" != "$JAVA_HOME/bin/java" ] || skipped_home=yes
    found="${found:-$JAVA has ${java_release:+version }${java_release:-an unknown version}}"
  done
  echo "Error: Zookit needs Java 25 or later, but ${found:-there is none in JAVA_HOME or the PATH}. Install Java 25, and set JAVA_HOME to its directory." >&2
  exit 1
}
# A script that only reads the settings of a ZooKeeper server sets needs_no_java.
[ -n "${needs_no_java:-}" ] || find_java

# Java reads arguments by the locale of the process. Under cron, and in most containers, that is C, which has ASCII alone, and one that a login has brought
# along may not exist on this machine: then names and data would arrive without their other letters. For the scripts that take such arguments.
use_utf8() {
  local name wanted=""
  case "${LC_ALL:-${LC_CTYPE:-${LANG:-C}}}" in
    C | POSIX) wanted=yes ;;
  esac
  for name in "${LC_ALL:-${LC_CTYPE:-}}" "${LC_ALL:-${LANG:-}}"; do
    case "$name" in
      *[Uu][Tt][Ff]*) is_utf8 "$name" || wanted=yes ;;
    esac
  done
  # CentOS 7 and older versions of macOS lack the first.
  for name in C.UTF-8 en_US.UTF-8; do
    if [ -n "$wanted" ] && is_utf8 "$name"; then
      export LC_ALL="$name"
      return
    fi
  done
}

# Whether a locale exists here, and takes two bytes for one letter. The shell says on standard error when there is none of that name, and keeps the
# one before.
is_utf8() {
  local LC_ALL=C letter=$'\303\244'
  LC_ALL="$1"
  [ "${#letter}" -eq 1 ]
} 2> /dev/null

# Fills user_flags with the options in the arguments, split at white space; a star in one is no file name. Quotes keep blanks together
# where an option or its value begins. Quotes without a blank between them are part of the option, as they are for Apache's scripts.
read_flags() {
  local text="$*" flag="" char rest quoted i
  user_flags=()
  for ((i = 0; i < ${#text}; i++)); do
    char="${text:i:1}"
    case "$char" in
      [[:space:]])
        [ -z "$flag" ] || user_flags+=("$flag")
        flag=""
        continue
        ;;
      [\"\'])
        rest="${text:i+1}"
        quoted="${rest%%"$char"*}"
        case "$flag" in
          "" | *[=:])
            if [ "$quoted" != "$rest" ]; then
              case "$quoted" in
                *[[:space:]]*) flag="$flag$quoted" ;;
                *) flag="$flag$char$quoted$char" ;;
              esac
              i=$((i + ${#quoted} + 1))
              continue
            fi
            ;;
        esac
        ;;
    esac
    flag="$flag$char"
  done
  [ -z "$flag" ] || user_flags+=("$flag")
}

# Fills file_flags with the options in the file that the given option names. Fails for any other option, and if the file cannot be read.
read_option_file() {
  local file prefix="" user_flags
  case "$1" in
    @*) file="${1#@}" ;;
    -XX:VMOptionsFile=*) file="${1#*=}" ;;
    -XX:Flags=*) file="${1#*=}" prefix="-XX:" ;;
    *) return 1 ;;
  esac
  [ -f "$file" ] && [ -r "$file" ] || return 1
  # Java removes comments, and both kinds of quotes.
  read_flags "$(sed -E "s/(^|[[:space:]])#.*//; s/(^|[[:space:]=])'([^'\"]*)'/\\1\"\\2\"/g" "$file")"
  file_flags=("${user_flags[@]//\"/}")
  file_flags=("${file_flags[@]/#/$prefix}")
}

# Examines user_flags and the variables that Java reads itself. Fills all_user_flags with all those options, and heap_megabytes with the maximum
# heap, or with 0 if it is unknown. Sets user_initial_heap, user_selects_collector and user_tunes_collector if the options do that.
inspect_user_flags() {
  local flag file_flags heap=""
  user_initial_heap=""
  user_selects_collector=""
  user_tunes_collector=""
  heap_megabytes=0
  # Java applies them in this order.
  read -r -d '' -a all_user_flags <<< "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${user_flags[*]} ${_JAVA_OPTIONS:-}" || true
  for flag in "${all_user_flags[@]}"; do
    flag="${flag//[\"\']/}"
    ! read_option_file "$flag" || all_user_flags+=("${file_flags[@]}")
    case "$flag" in
      -Xmx* | -mx*) heap="${flag#*mx}" ;;
      -XX:MaxHeapSize=*) heap="${flag#*=}" ;;
      -Xms* | -ms* | -XX:InitialHeapSize=* | -XX:MinHeapSize=* | -XX:InitialRAM*) user_initial_heap=yes ;;
      -XX:+UseG1GC) user_selects_collector=yes ;;
      # A file of options may configure the collector too.
      -XX:?Use*GC | -XX:?AggressiveHeap | -Xgc* | @* | -XX:Flags=* | -XX:VMOptionsFile=*) user_selects_collector=yes user_tunes_collector=yes ;;
      -Xmn* | -XX:*NewSize* | -XX:NewRatio=* | -XX:*GCPause* | -XX:*Tenur* | -XX:G1* | -XX:*HeapOccupancy*) user_tunes_collector=yes ;;
    esac
  done
  [[ "$heap" =~ ^([0-9]+)([kKmMgGtT]?)$ ]] || return 0
  heap_megabytes=$((10#${BASH_REMATCH[1]}))
  case "${BASH_REMATCH[2]}" in
    "") heap_megabytes=$((heap_megabytes >> 20)) ;;
    [kK]) heap_megabytes=$((heap_megabytes >> 10)) ;;
    [gG]) heap_megabytes=$((heap_megabytes << 10)) ;;
    [tT]) heap_megabytes=$((heap_megabytes << 20)) ;;
  esac
}

# Returns whether the user's options set the -XX option of this name. Call after inspect_user_flags.
user_sets() {
  [[ " ${all_user_flags[*]} " == *-XX:"$1"=* || " ${all_user_flags[*]} " == *-XX:[+-]"$1"[!A-Za-z]* ]]
}

# Adds -XX options to java_command, except those that the user sets: the command line would override JAVA_TOOL_OPTIONS and JDK_JAVA_OPTIONS.
add_default_options() {
  local option name
  for option in "$@"; do
    name="${option#-XX:}"
    name="${name#[+-]}"
    user_sets "${name%%=*}" || java_command+=("$option")
  done
}

# Adds the default heap to java_command, unless the user's options size the heap. The argument is its size in MB, which the JVM reduces to a share
# of the container's or the machine's memory. The smaller share applies below 312 MB. "omit" adds nothing. Call after inspect_user_flags.
add_default_heap() {
  if [ "$1" != omit ] && [ "$heap_megabytes" -eq 0 ] && ! user_sets MaxRAMPercentage; then
    add_default_options "-XX:ErgoHeapSizeLimit=${1}m" -XX:MaxRAMPercentage=50 -XX:MinRAMPercentage=40
    heap_megabytes="$1"
  fi
}

# Returns whether the variables ask for JMX at the server's startup. Tools of the same user on this machine (jconsole, jcmd) switch JMX on
# themselves; to have it ready for them would cost a tenth of the time of a start.
starts_jmx() {
  [ "${JMXDISABLE:-false}" = false ] && { [ -n "${JMXPORT:-}" ] || [ "${JMXLOCALONLY:-true}" != true ]; }
}

# JMX as asked for by JMXDISABLE, JMXLOCALONLY, JMXPORT, JMXAUTH, JMXSSL and JMXHOSTNAME.
build_jmx_flags() {
  jmx_flags=()
  starts_jmx || return 0
  jmx_flags+=("-Dcom.sun.management.jmxremote")
  if [ -z "${JMXPORT:-}" ]; then
    jmx_flags+=("-Dcom.sun.management.jmxremote.local.only=$JMXLOCALONLY")
    return
  fi
  echo "ZooKeeper remote JMX Port set to $JMXPORT, authenticate ${JMXAUTH:-false}, ssl ${JMXSSL:-false}" >&2
  jmx_flags+=(
    "-Dcom.sun.management.jmxremote.port=$JMXPORT"
    "-Dcom.sun.management.jmxremote.authenticate=${JMXAUTH:-false}"
    "-Dcom.sun.management.jmxremote.ssl=${JMXSSL:-false}"
  )
  if [ -n "${JMXHOSTNAME:-}" ]; then
    jmx_flags+=("-Djava.rmi.server.hostname=$JMXHOSTNAME")
  fi
}

# Exits if ZOO_FOOTPRINT has an unknown value.
check_footprint() {
  case "${ZOO_FOOTPRINT:-default}" in
    default | small) ;;
    *)
      echo "ZOO_FOOTPRINT=$ZOO_FOOTPRINT is not valid. Use small or default." >&2
      exit 2
      ;;
  esac
}

# The optimizing compiler can read null or zero from a field that has a value (JDK-8385993). Adds the option that prevents this to java_command,
# if this Java has it. With -Xinternalversion, Java only parses its options. Call after inspect_user_flags.
add_compiler_workaround() {
  local options=(-XX:+UnlockDiagnosticVMOptions -XX:-ReduceAllocationMerges)
  if JAVA_TOOL_OPTIONS="" JDK_JAVA_OPTIONS="" _JAVA_OPTIONS="" "$JAVA" "${options[@]}" -Xinternalversion > /dev/null 2>&1 < /dev/null; then
    user_sets ReduceAllocationMerges || java_command+=("${options[@]}")
  fi
}

# Adds the default options of a long-running JVM to java_command. Call after inspect_user_flags.
add_daemon_options() {
  check_footprint
  if [ "${ZOO_FOOTPRINT:-}" = small ] && [[ "${all_user_flags[*]}" != *-XX:-TieredCompilation* ]]; then
    # Only the fast compiler runs.
    add_default_options -XX:TieredStopAtLevel=1
  fi
  # By default the optimizing compiler inlines most of the request path into each of its callers. With less inlining it needs less CPU time,
  # so a process reaches full speed sooner.
  add_default_options @JIT_OPTIONS@
  add_compiler_workaround
  # Netty's sampling of buffers to find leaks is for tests. Its events for Flight Recorder would delay every startup.
  local property
  for property in -Dio.netty.leakDetection.level=disabled -Dio.netty.jfr.enabled=false; do
    [[ "${all_user_flags[*]}" == *"${property%=*}="* ]] || java_command+=("$property")
  done
  # glibc keeps the memory that the JIT compiler has freed.
  [[ "$OSTYPE" != linux-gnu* ]] || add_default_options -XX:TrimNativeHeapInterval=30000
  # Two of the JVM's threads would wake five times a second to look for unused monitors and handles. A later Java may lack these options.
  if [ "${java_release%%.*}" = 25 ]; then
    java_command+=(-XX:+UnlockDiagnosticVMOptions)
    add_default_options -XX:AsyncDeflationInterval=10000 -XX:ServiceThreadCleanupInterval=10000
  fi
}

# Adds options to java_command that let the heap start small and grow with the load. By default it starts at 1/64 of the machine's memory,
# and garbage soon makes most of that resident. The argument "serial" asks for the collector that needs the least memory of its own.
add_small_heap_options() {
  local initial=32
  [ -z "$user_tunes_collector" ] || return 0
  if [ "${1:-}" = serial ] && [ -z "$user_selects_collector" ]; then
    java_command+=(-XX:+UseSerialGC)
    initial=8
  elif [ "${java_release%%.*}" = 25 ] && [ "$heap_megabytes" -gt 0 ] && [ "$heap_megabytes" -lt 4000 ]; then
    # G1's refinement thread wakes 20 times a second, also in an idle process. Without it, the writing threads refine the cards that would
    # prolong a pause, of which such a heap has few. Java 26 refines in another way.
    add_default_options -XX:G1ConcRefinementThreads=0
  fi
  if [ -z "$user_initial_heap" ] && [ "$heap_megabytes" -gt "$initial" ] && ! user_sets AlwaysPreTouch; then
    # The smaller minimum lets a server release the heap that its startup has needed.
    java_command+=("-XX:InitialHeapSize=${initial}m")
    add_default_options -XX:MinHeapSize=8m
  fi
}

# Adds the default options of a short-lived JVM to java_command. Java refuses to start with two collectors, so none is selected if the user's
# options select one or may do so through a file. Call after inspect_user_flags.
add_tool_options() {
  add_default_options -XX:TieredStopAtLevel=1
  [[ "${all_user_flags[*]}" != *Tiered* ]] || add_compiler_workaround
  [ -n "$user_selects_collector" ] || java_command+=(-XX:+UseSerialGC)
}

ZOOLIBDIR="${ZOOLIBDIR:-$ZOOKEEPER_PREFIX/lib}"
ZOOPLUGINDIR="${ZOOPLUGINDIR:-$ZOOKEEPER_PREFIX/plugins}"
ZOO_LOG4J_PROP="${ZOO_LOG4J_PROP:-INFO,CONSOLE,ROLLINGFILE}"
# Only the image's entry point for Bitnami's variables has another default.
ZOO_DEFAULT_HEAP="${ZOO_DEFAULT_HEAP:-1000}"
# A script that calls add_default_heap sets fits_heap. Any other gets the fixed default, as in ZooKeeper.
[ -n "${fits_heap:-}" ] || ZK_SERVER_HEAP="${ZK_SERVER_HEAP:-$ZOO_DEFAULT_HEAP}"
default_heap="$ZOO_DEFAULT_HEAP" heap_option="${ZK_SERVER_HEAP:+-Xmx${ZK_SERVER_HEAP}m }"
[ "${ZK_SERVER_HEAP:-}" != omit ] || default_heap=omit heap_option=""
SERVER_JVMFLAGS="$heap_option${SERVER_JVMFLAGS:-}"
export SERVER_JVMFLAGS

# Fills own_jars and module_path with the distribution's jars in lib/, and foreign_path with those that the user has added. These need not be
# valid modules. Of several versions of a bundled library, only the newest is used. The class DistributionJars has the same rules.
find_libraries() {
  local jar name versions newest
  own_jars=() module_path="" foreign_path=""
  for jar in "$ZOOLIBDIR"/*.jar; do
    name="${jar##*/}"
    # Jackson 2 has other packages than the bundled Jackson 3, so a user's library can need both.
    [[ "$name" == jackson-core-[!3]* ]] || name="${name%%-[0-9]*}"
    case "$name" in
      zookit-*) ;;
      disruptor | jackson-core | jline-native | jline-reader | jline-terminal | jline-terminal-jni | logback-classic | logback-core | picocli | slf4j-api)
        versions=("$ZOOLIBDIR/$name"-[0-9]*.jar)
        [ "$name" != jackson-core ] || versions=("$ZOOLIBDIR/$name"-3*.jar)
        if [ "${#versions[@]}" -gt 1 ]; then
          newest="$(printf '%s\n' "${versions[@]}" | sed "s/.*$name-//" | LC_ALL=C sort -t . -k 1,1n -k 2,2n -k 3,3n | tail -n 1)"
          [ "${jar##*/}" = "$name-$newest" ] || continue
        fi
        ;;
      *)
        foreign_path="${foreign_path:+$foreign_path:}$jar"
        continue
        ;;
    esac
    own_jars+=("$jar")
    module_path="${module_path:+$module_path:}$jar"
  done
}
find_libraries

# Fills classpath with those of own_jars whose names start with one of the arguments, in the order of the arguments.
select_jars() {
  local prefix jar
  classpath=""
  for prefix; do
    for jar in "${own_jars[@]}"; do
      case "$jar" in "$ZOOLIBDIR/$prefix"-*) classpath="${classpath:+$classpath:}$jar" ;; esac
    done
  done
}

# A text file with the origin and the checksum of each class archive. The patterns that exclude the archives from a copy match its name too.
class_archive_index="$ZOOKEEPER_PREFIX/index-of-classes.jsa"
# The JVM accepts an archive from a copy of the jars, but its classes then keep their old location, and sealed packages fail to load.
class_archive_origin="archive of $ZOOLIBDIR for Java ${java_release:-}"
# Java would log each reason for ignoring an archive on standard output.
quiet_class_archive='-Xlog:cds*=off,aot*=off'

# Returns whether the given archive is the one that zkArchive.sh has built for this installation and Java. A damaged archive crashes Java.
# -XX:+VerifySharedSpaces is ten times slower than cksum, and Java still exits if the damage is among the objects of a linked cache.
is_class_archive_valid() {
  local index entry="[${1##*/}] $class_archive_origin:"
  [ -r "$1" ] && [ -r "$class_archive_index" ] || return 1
  read -r -d '' index < "$class_archive_index"
  [[ "$index" == *"$entry"* ]] || return 1
  [[ "$index" != *"$entry $(cksum < "$1");"* ]] || return 0
  echo "WARNING: $1 is damaged, so it is not used. zkArchive.sh or \"zkServer.sh start\" rebuilds it." >&2
  return 1
}

# Adds a class archive to java_command, or fails. Arguments: the option, and the file's name. A JVM that rejects an archive does not fall back
# to the JDK's own, so an archive is also skipped if it is older than a jar.
add_class_archive() {
  local archive="$ZOOKEEPER_PREFIX/$2" jar
  [ "${ZOO_CLASS_ARCHIVE:-}" != none ] || return 1
  for jar in "$ZOOLIBDIR"/*.jar; do
    [ ! "$jar" -nt "$archive" ] || return 1
  done
  is_class_archive_valid "$archive" && java_command+=("$1=$archive" "$quiet_class_archive")
}

# The server runs from its module path, and uses the caller's CLASSPATH only for logging. The new CLASSPATH is for scripts that source this file
# and then run one of ZooKeeper's main classes. It is not exported, so that it does not reach the server.
# A foreign jar may have classes of the same names, so the own jars precede it.
own_classpath="$ZOOCFGDIR:${foreign_path:+$module_path:}$ZOOLIBDIR/*"
ZOO_LOGGING_CLASSPATH="${CLASSPATH:-}"
ZOO_LOGGING_CLASSPATH="${ZOO_LOGGING_CLASSPATH#"$own_classpath"}"
ZOO_LOGGING_CLASSPATH="${ZOO_LOGGING_CLASSPATH#:}"
unset CLASSPATH
CLASSPATH="$own_classpath${ZOO_LOGGING_CLASSPATH:+:$ZOO_LOGGING_CLASSPATH}"

[ -z "$invalid_environment" ] || return 2
