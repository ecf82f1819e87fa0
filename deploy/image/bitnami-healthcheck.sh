#!/usr/bin/env bash
# Exit code 0 when the server answers ruok on the port of ZOO_PORT_NUMBER within ZOO_HC_TIMEOUT seconds, as Bitnami's image has it: also while it
# reads its data, or waits for a leader. Its chart ends those that do not answer.
port="${ZOO_PORT_NUMBER:-2181}"
if [ "$port" != 0 ]; then
  answer="$(timeout "${ZOO_HC_TIMEOUT:-5}" bash -c 'exec 3<> "/dev/tcp/localhost/$0" && printf ruok >&3 && cat <&3' "$port" 2> /dev/null)"
  case "$answer" in
    *imok* | *"not in the whitelist"*) exit 0 ;;
  esac
fi
if [[ ! "${ZOO_TLS_CLIENT_ENABLE,,}" =~ ^(yes|true|1)$ ]]; then
  echo "no server responds on port $port" >&2
  exit 1
fi

# If zoo.cfg has only a TLS port, zkServer.sh connects to it with the server's certificate. Its exit code alone would also require a leader.
image="$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")"
. "$image/common.sh"
. "$image/zookeeper-env.sh"
copy="$(mktemp)" || exit 1
trap 'rm -f "$copy"' EXIT
trust_own_certificate "$config_file" > "$copy" || exit 1
answer="$(ZOOCFG="$copy" timeout "${ZOO_HC_TIMEOUT:-5}" "$image/../bin/zkServer.sh" status 2>&1)" && exit 0
[[ "$answer" != *"The server is running"* ]] || exit 0
echo "$answer" >&2
exit 1
