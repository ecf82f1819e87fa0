#!/usr/bin/env bash
# Internal. zkServer-initialize.sh and the entry points of the images use the server's own code to learn what its directories hold.
#
#   zkFolders.sh prepare ZOO_CFG                     fails if there is data
#   zkFolders.sh delete ZOO_CFG                      deletes the data of all storage engines
#   zkFolders.sh restore-log ZOO_CFG                 creates the empty directory of a lost log
#   zkFolders.sh has-data DATADIR DATALOGDIR         prints true or false
#   zkFolders.sh log-directory DATADIR DATALOGDIR    prints dataDir or dataLogDir, whichever has the log

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

if [ $# -lt 2 ]; then
  sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "$0"
  [ "${1:-}" = --help ]
  exit
fi
ZOOBINDIR="$(dirname "$(readlink -f "${BASH_SOURCE[0]}" 2> /dev/null || echo "${BASH_SOURCE[0]}")")"
# shellcheck source=/dev/null
. "$ZOOBINDIR/zkEnv.sh" >&2 || exit

# The options in these variables are for the server, and may print or take its ports.
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
exec "$JAVA" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xlog:disable \
  -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=ERROR \
  --module-path "${module_path:?}" --add-modules ALL-DEFAULT -m io.zookit.server/io.zookit.server.FoldersMain "$ZOOPLUGINDIR" "$@"
