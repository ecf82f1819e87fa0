#!/usr/bin/env bash
# The server, for deployments that were made for Bitnami's image: bitnami-entrypoint.sh has prepared everything.
image="$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")"
# shellcheck source=/dev/null
. "$image/common.sh"

# Called by a wrapper command that runs as root. The entry point switches to the server's user.
! must_leave_root || exec "$image/bitnami-entrypoint.sh" "$image/bitnami-run.sh" "$@"
exec "$image/../bin/zkServer.sh" start-foreground "$@"
