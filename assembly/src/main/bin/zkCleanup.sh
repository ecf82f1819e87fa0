#!/usr/bin/env bash
# Usage: zkCleanup.sh [--config DIR] [[LOG_DIR] DATA_DIR] [-n COUNT]
#
# Deletes all but the newest COUNT valid snapshots (default and minimum 3), and the transaction logs that only the deleted ones need.
# Without directories it cleans those that zoo.cfg names. The server may be running.
# To have the server do this itself, set autopurge.snapRetainCount and autopurge.purgeInterval.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

# The comment above is the help text.
for argument in "$@"; do
  case "$argument" in
    -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  esac
done

script="${BASH_SOURCE[0]}"
while [ -L "$script" ]; do
  target="$(readlink "$script")"
  case "$target" in
    /*) script="$target" ;;
    *) script="$(dirname "$script")/$target" ;;
  esac
done
ZOOBINDIR="$(CDPATH= cd "$(dirname "$script")" && pwd -P)"

config_anywhere=yes
. "$ZOOBINDIR/zkEnv.sh" || exit

directories=()
options=()
while [ $# -gt 0 ]; do
  case "$1" in
    -n)
      options+=("${@:1:2}")
      [ $# -lt 2 ] || shift
      ;;
    -*) options+=("$1") ;;
    *)
      if [ ! -d "$1" ] || [ "${#directories[@]}" -eq 2 ]; then
        echo "Unexpected argument $1: expected [[LOG_DIR] DATA_DIR] [-n COUNT], with directories that exist" >&2
        exit 2
      fi
      directories+=("$1")
      ;;
  esac
  shift
done

# For the configured directories, zoo.cfg also supplies the storage engine and the directory that was not named.
data="$ZOOCFG"
find_data_directory
for directory in "${directories[@]}"; do
  if [ ! "$directory" -ef "$ZOO_DATADIR" ] && [ ! "$directory" -ef "$(property dataLogDir)" ]; then
    data="${directories[1]:+${directories[1]},}${directories[0]}"
  fi
done

exec "$ZOOBINDIR/zkTool.sh" --config "$ZOOCFGDIR" purge --quiet "$data" "${options[@]}"
