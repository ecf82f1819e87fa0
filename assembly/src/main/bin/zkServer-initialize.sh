#!/usr/bin/env bash
# Prepares the data directories of a server that has none yet, so that it may vote among other empty servers: writes myid, and the
# file initialize with the word "new", which the first start removes. Options and exit codes are those of Apache ZooKeeper's script of this name.
#
#   zkServer-initialize.sh [--configfile FILE] [--myid NUMBER] [--force]
#
# --force deletes the data that is there, of every storage engine, but no copy of it under another name. Exit codes: 0 done, 1 not done, also after -h (as in Apache's script), but not after --help.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

ZOOBINDIR="$(dirname "$(readlink -f "${BASH_SOURCE[0]}" 2> /dev/null || echo "${BASH_SOURCE[0]}")")"
arguments=("$@")
set --
. "$ZOOBINDIR/zkEnv.sh" || exit
set -- "${arguments[@]}"

usage() {
  echo "Usage: $0 [--configfile FILE (default $ZOOCFG)] [--myid NUMBER from 0 to 255] [--force] [-h | --help]"
  exit "${1:-1}"
}

refuse() {
  echo "$1"
  exit 1
}

myid=""
force=no
while [ $# -gt 0 ]; do
  case "$1" in
    --configfile | --myid) [ $# -gt 1 ] || usage ;;
  esac
  case "$1" in
    --configfile)
      ZOOCFG="$2"
      shift
      ;;
    --configfile=?*) ZOOCFG="${1#*=}" ;;
    --myid)
      myid="$2"
      shift
      ;;
    --myid=?*) myid="${1#*=}" ;;
    --force) force=yes ;;
    -h) usage ;;
    --help) usage 0 ;;
    *)
      echo "Unknown option: $1"
      usage
      ;;
  esac
  shift
done

# A name alone is one in the working directory; for zkServer.sh it would be one in the configuration directory.
case "$ZOOCFG" in
  */*) ;;
  *) ZOOCFG="./$ZOOCFG" ;;
esac
[ -r "$ZOOCFG" ] || refuse "Unable to find config file at $ZOOCFG"
create_sample_directory
data="$ZOO_DATADIR"
log="$(property dataLogDir)"
[ -n "$data" ] || refuse "Unable to determine dataDir from $ZOOCFG"
if [ -n "$myid" ]; then
  [[ "$myid" =~ ^[0-9]{1,3}$ && "$((10#$myid))" -le 255 ]] || refuse "--myid $myid: expected a number from 0 to 255"
fi

if [ "$force" = yes ]; then
  if "$ZOOBINDIR/zkServer.sh" status "$ZOOCFG" > /dev/null 2>&1; then
    refuse "A server is running on the port of $ZOOCFG: stop it first"
  fi
  bash "$ZOOBINDIR/zkFolders.sh" delete "$ZOOCFG" 2>&1 || exit 1
  echo "Force enabled, data/txnlog directories will be re-initialized"
else
  bash "$ZOOBINDIR/zkFolders.sh" prepare "$ZOOCFG" 2>&1 || exit 1
fi

# What root makes belongs to the owner of the directory it is in: the server runs as that user.
like_above() {
  [ "$(id -u)" != 0 ] || chown "$(ls -ldnL "$(dirname "$1")" | awk '{ print $3 ":" $4 }')" "$1"
}

for directory in "$data" ${log:+"$log"}; do
  if [ ! -d "$directory" ]; then
    mkdir -p "$directory" && like_above "$directory" || exit 1
  fi
  mkdir -p "$directory/version-2" && like_above "$directory/version-2" || exit 1
done
if [ -n "$myid" ]; then
  echo "Using myid of $myid"
  echo "$myid" > "$data/myid" && like_above "$data/myid" || exit 1
else
  echo "No myid provided, be sure to specify it in $data/myid if using non-standalone"
fi
echo new > "$data/initialize" && like_above "$data/initialize"
