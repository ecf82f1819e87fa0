#!/usr/bin/env bash
# Usage: zkPluginConfig.sh ZOO_CFG [INSTALLATION]
#
# Adds the plugin selection and the plugin settings of this distribution to a configuration file, and names the files that its server needs.
# They come from conf/zoo.cfg, or else from conf/zoo_sample.cfg. A key that ZOO_CFG, SERVER_JVMFLAGS or JVMFLAGS sets keeps its value.
# INSTALLATION is the directory of this distribution on the server's host, if it differs.
#
# Exit codes: 0 success, 1 failure, 2 invalid invocation.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

if [ $# -gt 2 ] || [ ! -f "${1:-}" ]; then
  sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
  case "${1:-}" in -h | --help) exit 0 ;; *) exit 2 ;; esac
fi
target_flags="${SERVER_JVMFLAGS:-} ${JVMFLAGS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
unset ZOOCFGDIR ZOOCFG SERVER_JVMFLAGS JVMFLAGS
ZOOBINDIR="$(CDPATH='' cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}" 2> /dev/null || echo "${BASH_SOURCE[0]}")")" && pwd -P)"
conf="${ZOOBINDIR%/*}/conf" source=zoo.cfg
[ -e "$conf/$source" ] || source=zoo_sample.cfg
for file in "$conf"/{"$source",zookeeper-env.sh,java.env}; do
  if [ -e "$file" ] && [ ! -r "$file" ]; then
    echo "Cannot read $file, which may select plugins. Run as a user with access to it: in an image, as user 1000 or with group 0 (--user UID:0 instead of ZOO_UID)." >&2
    exit 1
  fi
done
# shellcheck source=/dev/null
needs_no_java=yes . "$ZOOBINDIR/zkEnv.sh" >&2 || exit

# Fills properties with the server's system properties among the given options.
select_properties() {
  local flag user_flags=()
  read_flags "$1"
  properties=()
  for flag in "${user_flags[@]}"; do
    [[ "$flag" != -Dzookeeper.* ]] || properties+=("$flag")
  done
}
select_properties "${SERVER_JVMFLAGS:-} ${JVMFLAGS:-}"
distribution_properties=("${properties[@]}")
select_properties "$target_flags"

# The standard distribution has nothing to add, and needs no Java for that.
if [[ "${ZOOCFG:-}" == */zoo_sample.cfg && ${#distribution_properties[@]} -eq 0 ]] &&
  ! grep -qvE '^(#|$|[A-Za-z]+=|autopurge\.|4lw\.)' "${ZOOCFG:-}"; then
  exit 0
fi

# The options in these variables are for the server, and may print or take its ports.
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
find_java
use_utf8
exec "$JAVA" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xlog:disable "${properties[@]}" \
  -cp "${module_path:?}" io.zookit.server.distribution.PluginConfigMain "$ZOOKEEPER_PREFIX" "$1" "${2:-$ZOOKEEPER_PREFIX}" "${distribution_properties[@]}"
