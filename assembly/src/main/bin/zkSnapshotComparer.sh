#!/usr/bin/env bash
# Where two snapshot files differ in size: zkSnapshotComparer.sh -l FILE -r FILE -b BYTES -n ZNODES [-d] [-i]. Options and exit codes are
# those of Apache ZooKeeper's script of this name. A server may run.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}" 2> /dev/null || echo "${BASH_SOURCE[0]}")")/zkTool.sh" compare "$@"
