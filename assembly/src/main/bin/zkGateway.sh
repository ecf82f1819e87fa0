#!/usr/bin/env bash
# Runs a session gateway in the foreground: zkGateway.sh --help. GATEWAY_JVMFLAGS holds additional JVM options.

# Under "sh SCRIPT", the shell is Bash in POSIX mode, or not Bash at all.
if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

script="${BASH_SOURCE[0]}"
while [ -L "$script" ]; do
  target="$(readlink "$script")"
  case "$target" in
    /*) script="$target" ;;
    *) script="$(dirname "$script")/$target" ;;
  esac
done
ZOOBINDIR="$(CDPATH='' cd "$(dirname "$script")" && pwd -P)"

# shellcheck source=/dev/null
config_may_be_file=yes . "$ZOOBINDIR/zkEnv.sh" || exit
require_settings
use_utf8

# A restarted member may have a new address, so names are cached only briefly.
java_command=("$JAVA" -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=0)
java_command+=(--enable-native-access=io.zookit.kernel --sun-misc-unsafe-memory-access=allow)
if [ -n "${foreign_path:-}" ]; then
  java_command+=(--class-path "$foreign_path" -Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider -Dslf4j.internal.verbosity=WARN)
fi
user_flags=()
heap_megabytes=0
read_flags "${GATEWAY_JVMFLAGS:-}"
inspect_user_flags
add_default_heap 256
add_daemon_options
# The pauses of the serial collector grow with the heap.
if [ "$heap_megabytes" -le 256 ] && [ "$heap_megabytes" -gt 0 ]; then
  add_small_heap_options serial
else
  add_small_heap_options
fi
exec "${java_command[@]}" \
  "-Dlogback.configurationFile=$ZOOKEEPER_PREFIX/conf/logback.xml" \
  "${user_flags[@]}" \
  "-Dzookit.plugins=$ZOOPLUGINDIR" \
  --module-path "${module_path:?}" \
  --add-modules ALL-DEFAULT,io.zookit.tls \
  -m io.zookit.gateway/io.zookit.gateway.Main "$@"
