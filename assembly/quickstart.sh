#!/usr/bin/env bash
# Usage: assembly/quickstart.sh
#
# Builds Zookit, installs it in run/zookit, and starts a server there. It needs JDK 25 or later, and Maven 3.10 or later.
#
# Run it again after a change of the sources: it then builds, updates the installation and restarts the server. The data, the configuration,
# and the files that you have added remain. If the sources are unchanged, it only starts the server, unless that is running.
#
# Exit codes: 0 the server is running, 1 failure, 2 invalid invocation.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi
set -euo pipefail

if [ $# -gt 0 ]; then
  sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "$0"
  case "$1" in -h | --help) exit 0 ;; *) exit 2 ;; esac
fi

root="$(CDPATH='' cd "$(dirname "$0")/.." && pwd -P)"
built="$root/assembly/target/zookit"
home="$root/run/zookit"
config="$home/conf/zoo.cfg"
checksum_file="$home/.sources-checksum"
lock_file="$root/run/quickstart.pid"

# These may be set for another server, which this script must not touch.
unset ZOOCFGDIR ZOOCFG ZOOPIDFILE ZOOLIBDIR ZOOPLUGINDIR ZOO_LOG_DIR ZOO_LOG_FILE ZOO_LOG4J_PROP ZOO_DATADIR_AUTOCREATE_DISABLE

fail() {
  echo "$*" >&2
  exit 1
}

# Calls a function of zkEnv.sh for the installation, which need not be complete. The subshell keeps its variables from reaching the server twice.
with_environment() (
  set +eu
  # shellcheck source=/dev/null
  ZOOBINDIR="$home/bin" needs_no_java=yes . "$root/assembly/src/main/bin/zkEnv.sh" >&2
  "$@"
)

create_config() {
  local sample="$home/conf/zoo_sample.cfg"
  [ -f "$sample" ] || sample="$root/conf/zoo_sample.cfg"
  mkdir -p "$home/conf"
  [ -e "$config" ] || sed 's/^\(# A standalone server\.\).*/\1/' "$sample" > "$config"
}

# A second run would build into the same directories, and could install the first one's incomplete output.
lock() {
  local other
  if ! (set -C && echo $$ > "$lock_file") 2> /dev/null; then
    other="$(cat "$lock_file")"
    if [ "$other" != $$ ] && kill -0 "$other" 2> /dev/null; then
      fail "This script is already running as process $other. Wait for it, or delete $lock_file if that is another program."
    fi
    echo $$ > "$lock_file"
  fi
  trap 'rm -f "$lock_file"' EXIT
}

pid_file() {
  echo "${ZOOPIDFILE:-$(property dataDir)/zookeeper_server.pid}"
}

has_process() {
  local pid
  pid="$(cat "$(with_environment pid_file)")" && kill -0 "$pid"
} 2> /dev/null

require_free_port() {
  if (exec 3<> "/dev/tcp/${address:-localhost}/$port") 2> /dev/null; then
    fail "Port $port is in use. Stop the process that listens there, or change clientPort in $config. Then run this script again."
  fi
}

sources_checksum() {
  cd "$root"
  find pom.xml .mvn assembly conf deploy docs modules plugins templates ./*.md LICENSE NOTICE -name target -prune -o -type f -exec cksum {} + |
    LC_ALL=C sort | cksum
}

# The default Java may be too old, and the one that runs the server may be reached through a link or a wrapper.
print_java_home() {
  find_java
  "$JAVA" -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p'
}

build() {
  type -P "${JAVA_HOME:+$JAVA_HOME/bin/}javac" > /dev/null ||
    fail "There is no JDK in ${JAVA_HOME:-the PATH}. Install JDK 25 or later, and set JAVA_HOME to its directory."
  local jdk
  jdk="$(with_environment print_java_home)"
  [ -x "$jdk/bin/javac" ] || fail "$jdk is not a JDK. Install JDK 25 or later, and set JAVA_HOME to its directory."
  type -P mvn > /dev/null || fail "There is no mvn in the PATH. Install Maven 3.10 or later."
  mkdir -p "$home/logs"
  local log="$home/logs/build.log" line
  echo "Building Zookit. The first build downloads its dependencies and takes a few minutes. Log: $log"
  # The profile "release" adds the source jars.
  if ! (cd "$root" && JAVA_HOME="$jdk" mvn --batch-mode package -pl assembly/repository -am -Prelease -Dmaven.javadoc.skip -Dmaven.test.skip) < /dev/null 2>&1 |
    tee "$log" | while IFS= read -r line; do
      [[ ! "$line" =~ Building\ (Zookit.*\[[0-9]+/[0-9]+\]) ]] || echo "  ${BASH_REMATCH[1]}"
    done; then
    grep -F -m 20 '[ERROR]' "$log" >&2 || tail -n 20 "$log" >&2
    fail "The build failed, and the installation was not changed. See $log"
  fi
}

# Copies a file or a directory into a directory, and keeps the other files there. It does not overwrite in place, because other processes may have
# the old jars open.
copy() {
  (cd "${1%/*}" && find "${1##*/}" ! -type d -print0) | (cd "$2" && xargs -0 rm -f)
  cp -R "$1" "$2"
}

# Moves the jars that the build no longer has out of a directory of the installation, because they would conflict with their new versions.
# Arguments: the directory of the build, and the jars.
set_aside_jars() {
  local jar target
  for jar in "${@:2}"; do
    [[ -f "$jar" && ! -e "$1/${jar##*/}" ]] || continue
    target="$home/replaced-jars/$(date +%Y%m%d-%H%M%S)/${jar#"$home"/}"
    mkdir -p "${target%/*}"
    mv "$jar" "$target"
    moved_jars=yes
  done
}

install_plugin() {
  set_aside_jars "$1" "$2/${1##*/}"/*.jar
  copy "$1" "$2"
}

install() {
  local source moved_jars=""
  rm -f "$checksum_file" "$home"/*classes.jsa
  mkdir -p "$home"/{lib,plugins,optional-plugins}
  set_aside_jars "$built/lib" "$home"/lib/zookit-*.jar
  for source in "$built"/* "$root"/assembly/repository/target/repository; do
    case "${source##*/}" in
      conf | plugins | logs | run | *.jsa*) ;;
      *) copy "$source" "$home" ;;
    esac
  done
  for source in "$built"/conf/zoo_*.cfg; do
    copy "$source" "$home/conf"
  done
  for source in "$built"/plugins/*; do
    install_plugin "$source" "$home/plugins"
  done
  for source in "$root"/assembly/repository/target/optional-plugins/*; do
    [ -e "$source" ] || continue
    install_plugin "$source" "$home/optional-plugins"
    [ ! -d "$home/plugins/${source##*/}" ] || install_plugin "$source" "$home/plugins"
  done
  [ -z "$moved_jars" ] || echo "Moved the jars that this build does not have to $home/replaced-jars."
  # The user may have edited these.
  [ -e "$home/conf/logback.xml" ] || cp "$built/conf/logback.xml" "$home/conf"
  [ -e "$home/examples" ] || cp -R "$root/assembly/repository/target/examples" "$home"
}

start() {
  local output deadline=$((SECONDS + 120))
  if output="$(bin/zkServer.sh start 2>&1)"; then
    echo "Started the server."
  elif [[ "$output" == *"already running"* ]]; then
    echo "The server is already running. After a change of zoo.cfg, run zkServer.sh restart."
  else
    fail "$output"
  fi
  until output="$(bin/zkServer.sh status 2>&1)"; do
    if ! has_process || [ "$SECONDS" -ge "$deadline" ]; then
      fail "$output"$'\n'"The server does not serve clients. See $home/logs"
    fi
    sleep 0.5
  done
}

print_next_steps() {
  echo "It listens on port ${port:-$(with_environment property secureClientPort)} of ${address:-all addresses}. Settings: $config"
  # The server also runs if the console's port is in use.
  { cat logs/*.out 2> /dev/null || true; } |
    sed -n -e 's/.* - \(Web console at .*\)/\1/p' -e 's/.* - Cannot serve admin commands; retrying\(.*\)/There is no console\1/p' | tail -n 1
  cat << END

Try next:
  cd $(printf %q "$home")
  export PATH="\$PWD/bin:\$PATH"
  zkCli.sh create /hello world
  zkCli.sh get /hello
  zkServer.sh stop
END
}

# A failed first run leaves $home, so "mv assembly/target/zookit run/zookit" moves the user's data into a subdirectory.
if [ ! -d "$home/bin" ] && [ -d "$home/zookit" ]; then
  fail "An installation was moved to $home/zookit instead of $home. Run this command, and then this script again:
  (cd $(printf %q "$root/run") && mv zookit unused && mv unused/zookit .)"
fi
# Maven handles Ctrl-C and exits with an error, which would otherwise be reported as a failed build.
trap 'fail "Interrupted. Run this script again to continue."' INT
create_config
lock
cd "$home"
port="$(with_environment property clientPort)"
address="$(with_environment property clientPortAddress)"
has_process || require_free_port
checksum="$(sources_checksum)"
if [ ! -f "$checksum_file" ] || [ "$(< "$checksum_file")" != "$checksum" ]; then
  build
  ! has_process || "$built/bin/zkServer.sh" --config "$home/conf" stop
  install
  echo "$checksum" > "$checksum_file"
fi
start
print_next_steps
