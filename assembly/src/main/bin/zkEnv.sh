#!/usr/bin/env bash
# Sourced by the other scripts, which set ZOOBINDIR to their own directory first. It understands the environment of Apache
# ZooKeeper's scripts, so a deployment moves here without changing its units, images or wrappers.
#
#   --config DIR, ZOOCFGDIR    where the configuration lives (conf/ beside bin/, or ../etc/zookeeper)
#   ZOOCFG                     its file name (zoo.cfg; as long as there is none, zoo_sample.cfg)
#   ZOO_LOG_DIR                where log files go (logs/ beside bin/; logs/ in the data directory when that is read-only)
#   ZOO_LOG_FILE               the log's file name (zookeeper-<user>-server-<host>.log); with a path, its directory counts too
#   ZOO_LOG4J_PROP             level and targets: INFO,CONSOLE,ROLLINGFILE
#   JAVA_HOME                  the Java to use (otherwise the first java on the PATH); a distribution with a runtime/ uses that
#   ZK_SERVER_HEAP             heap of the server in MB (1000)
#   SERVER_JVMFLAGS, JVMFLAGS  further options for Java; a later one wins. One with a blank stands in quotes: -Dname='a value'
#   CLASSPATH                  more jars for logging, such as an encoder that logback.xml names; they may lie in lib/ too
#   ZOOLIBDIR, ZOOPLUGINDIR    lib/ and plugins/ when they are kept elsewhere
#   ZOO_CLASS_ARCHIVE          none: no archive of classes is used, and none is made after the first start
# DIR/zookeeper-env.sh and DIR/java.env are read in this order, before the defaults are filled in.

# Another script may source this file to get JAVA and CLASSPATH, with ZOOBINDIR unset or relative.
case "${ZOOBINDIR:-}" in
  /*/bin | /bin) ;;
  *) ZOOBINDIR="$(CDPATH='' cd "${ZOOBINDIR:-$(dirname "${BASH_SOURCE[0]}")}" && pwd -P)" ;;
esac

# Each program that is started here takes a millisecond or two of the time of every start, so the shell does what it can by itself.
ZOOKEEPER_PREFIX="${ZOOBINDIR%/*}"
ZOOKEEPER_PREFIX="${ZOOKEEPER_PREFIX:-/}"

if [ $# -gt 1 ] && [ "$1" = "--config" ]; then
  ZOOCFGDIR="$2"
  shift 2
fi
if [ -z "${ZOOCFGDIR:-}" ]; then
  if [ -e "$ZOOKEEPER_PREFIX/conf" ]; then
    ZOOCFGDIR="$ZOOKEEPER_PREFIX/conf"
  else
    ZOOCFGDIR="$ZOOKEEPER_PREFIX/etc/zookeeper"
  fi
fi

# An editor of Windows ends lines with CR LF, and the CR would end each value. Not read in a function, where declare would mean another thing.
has_cr() {
  LC_ALL=C grep -q $'\r$' "$1"
}
if [ -f "$ZOOCFGDIR/zookeeper-env.sh" ]; then
  if has_cr "$ZOOCFGDIR/zookeeper-env.sh"; then
    eval "$(tr -d '\r' < "$ZOOCFGDIR/zookeeper-env.sh")"
  else
    . "$ZOOCFGDIR/zookeeper-env.sh"
  fi
fi
# An archive brings zoo_sample.cfg only: an image whose entry point writes zoo.cfg if there is none gets its own.
if [ -z "${ZOOCFG:-}" ] && [ ! -e "$ZOOCFGDIR/zoo.cfg" ] && [ -r "$ZOOCFGDIR/zoo_sample.cfg" ]; then
  ZOOCFG=zoo_sample.cfg
fi
case "${ZOOCFG:=zoo.cfg}" in
  /*) ;;
  *) ZOOCFG="$ZOOCFGDIR/$ZOOCFG" ;;
esac
if [ -f "$ZOOCFGDIR/java.env" ]; then
  if has_cr "$ZOOCFGDIR/java.env"; then
    eval "$(tr -d '\r' < "$ZOOCFGDIR/java.env")"
  else
    . "$ZOOCFGDIR/java.env"
  fi
fi

# The value of a key in a file of properties: the last one counts, as for the server. A byte-order mark and the zeros of UTF-16 are
# passed over, and a letter behind a backslash is what it is for the server.
property() {
  local LC_ALL=C file="${2:-$ZOOCFG}" line="" value=""
  [ -r "$file" ] || return 0
  IFS= read -r line < "$file"
  case "$line" in
    $'\xff\xfe'* | $'\xfe\xff'*) read_last_value "$1" <<< "$(tr -d '\000\376\377' < "$file")" ;;
    *) read_last_value "$1" < "$file" ;;
  esac
  case "$value" in
    *\\*)
      value="$(LC_ALL=C sed -e 's/\\\\/\\u005c/g' -e 's/\\\([^u]\)/\1/g' <<< "$value")"
      value="$(LC_ALL=C.UTF-8 printf %b "$value" 2> /dev/null)"
      ;;
  esac
  printf '%s\n' "$value"
}

# Fills value from the lines that come in, without white space around it.
read_last_value() {
  local line pattern="^[[:space:]]*$1[[:space:]]*[=:][[:space:]]*(.*)\$"
  while IFS= read -r line || [ -n "$line" ]; do
    if [[ "${line#$'\xef\xbb\xbf'}" =~ $pattern ]]; then
      value="${BASH_REMATCH[1]}"
    fi
  done
  value="${value%"${value##*[![:space:]]}"}"
}

if [ -x "$ZOOKEEPER_PREFIX/runtime/bin/java" ]; then
  JAVA="$ZOOKEEPER_PREFIX/runtime/bin/java"
elif [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; then
  JAVA="$JAVA_HOME/bin/java"
elif type -p java > /dev/null; then
  JAVA="$(type -p java)"
else
  echo "Error: JAVA_HOME is not set and java could not be found in PATH." >&2
  exit 1
fi

# Fills JAVA_FEATURE_VERSION and, if it is known, JAVA_RELEASE. The release file beside the real bin/java names the version without starting a JVM.
read_java_version() {
  local real="$JAVA" line
  if [ -L "$JAVA" ]; then
    real="$(readlink -f "$JAVA" 2> /dev/null || echo "$JAVA")"
  fi
  JAVA_FEATURE_VERSION=""
  JAVA_RELEASE=""
  if [ -r "${real%/*/*}/release" ]; then
    while IFS= read -r line; do
      case "$line" in
        'JAVA_VERSION="'*)
          line="${line#*\"}"
          JAVA_FEATURE_VERSION="${line%%[!0-9]*}"
          JAVA_RELEASE="${line%%[!0-9.]*}"
          ;;
      esac
    done < "${real%/*/*}/release"
  fi
  if [ -z "$JAVA_FEATURE_VERSION" ]; then
    JAVA_FEATURE_VERSION="$("$JAVA" -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p' | head -n 1)"
  fi
  JAVA_FEATURE_VERSION="${JAVA_FEATURE_VERSION:-0}"
}
read_java_version
if [ "$JAVA_FEATURE_VERSION" -lt 17 ]; then
  echo "Error: $JAVA is too old (or of unknown version): Java 17 or later is needed. Set JAVA_HOME." >&2
  exit 1
fi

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
  if [ -n "$wanted" ] && is_utf8 C.UTF-8; then
    export LC_ALL=C.UTF-8
  fi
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

# Fills tool_flags with the default options of a short-lived JVM. They precede user_flags, so that the user's options take precedence. Java
# refuses to start with two collectors, so none is selected if the user's options select one or may do so through a file.
default_tool_flags() {
  local flag variables
  tool_flags=(-XX:TieredStopAtLevel=1 -Dslf4j.internal.verbosity=ERROR)
  read -r -d '' -a variables <<< "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" || true
  for flag in "${user_flags[@]}" "${variables[@]}"; do
    case "$flag" in
      *-XX:?Use*GC* | *-XX:+AggressiveHeap* | @* | *-XX:Flags=* | *-XX:VMOptionsFile=*) return 0 ;;
    esac
  done
  tool_flags+=(-XX:+UseSerialGC)
}

ZOOLIBDIR="${ZOOLIBDIR:-$ZOOKEEPER_PREFIX/lib}"
ZOOPLUGINDIR="${ZOOPLUGINDIR:-$ZOOKEEPER_PREFIX/plugins}"
ZOO_LOG4J_PROP="${ZOO_LOG4J_PROP:-INFO,CONSOLE,ROLLINGFILE}"
ZK_SERVER_HEAP="${ZK_SERVER_HEAP:-1000}"
SERVER_JVMFLAGS="-Xmx${ZK_SERVER_HEAP}m ${SERVER_JVMFLAGS:-}"
export SERVER_JVMFLAGS

# The last line of the server's archive, which names the jars that it was built from. The JVM accepts an archive from a copy of the jars, but its
# classes then keep their old location, and sealed packages fail to load.
class_archive_trailer="archive of $ZOOLIBDIR and $ZOOPLUGINDIR"
is_class_archive_from_here() {
  tail -c 8192 "$ZOOKEEPER_PREFIX/classes.jsa" 2> /dev/null | LC_ALL=C grep -qaxF "$class_archive_trailer"
}

# Returns whether the server's class data sharing archive should be used. A JVM that rejects the archive does not fall back to the JDK's own,
# so an archive is skipped if it is older than a jar, or if its header names another Java release.
use_class_archive() {
  local archive="$ZOOKEEPER_PREFIX/classes.jsa" jar
  [ -f "$archive" ] && [ "${ZOO_CLASS_ARCHIVE:-}" != none ] || return 1
  for jar in "$ZOOLIBDIR"/*.jar; do
    [ ! "$jar" -nt "$archive" ] || return 1
  done
  is_class_archive_from_here && LC_ALL=C grep -qaF "VM ($JAVA_RELEASE" "$archive" 2> /dev/null
}

# The server runs from its module path, and uses the caller's CLASSPATH only for logging. The new CLASSPATH is for scripts that source this file
# and then run one of ZooKeeper's main classes. It is not exported, so that it does not reach the server.
ZOO_LOGGING_CLASSPATH="${CLASSPATH:-}"
ZOO_LOGGING_CLASSPATH="${ZOO_LOGGING_CLASSPATH#"$ZOOCFGDIR:$ZOOLIBDIR/*"}"
ZOO_LOGGING_CLASSPATH="${ZOO_LOGGING_CLASSPATH#:}"
unset CLASSPATH
CLASSPATH="$ZOOCFGDIR:$ZOOLIBDIR/*${ZOO_LOGGING_CLASSPATH:+:$ZOO_LOGGING_CLASSPATH}"
