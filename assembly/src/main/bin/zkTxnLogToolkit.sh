#!/usr/bin/env bash
# One file of the log as text, cut at a zxid or with repaired checksums: zkTxnLogToolkit.sh [-dhrvyc] [-z ZXID] FILE. Options, output and
# exit codes are those of Apache ZooKeeper's script of this name. A server may run.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}" 2> /dev/null || echo "${BASH_SOURCE[0]}")")/zkTool.sh" log "$@"
