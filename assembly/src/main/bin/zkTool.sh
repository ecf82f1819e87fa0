#!/usr/bin/env bash
# Tools for stored data and configurations: zkTool.sh help. docs/reference/tools.md says what each is for. Stop the server first: a tool
# takes the same lock. zkTool.sh takeover exchanges the members of a running ensemble. Exit codes: 0 nothing wrong, 1 something found, 2 invocation or configuration, 3 data.

script="${BASH_SOURCE[0]}"
while [ -L "$script" ]; do
  target="$(readlink "$script")"
  case "$target" in
    /*) script="$target" ;;
    *) script="$(dirname "$script")/$target" ;;
  esac
done
ZOOBINDIR="$(CDPATH= cd "$(dirname "$script")" && pwd -P)"

. "$ZOOBINDIR/zkEnv.sh"
use_utf8

if [ $# -eq 0 ]; then
  set -- --help
elif [ "$*" = "help takeover" ]; then
  set -- takeover --help
fi
java_command=("$JAVA")
# Java prints its warnings on standard output, which may carry a backup.
[ "$1" != backup ] || java_command+=("-Xlog:all=off:stdout" "-Xlog:all=warning:stderr" "-XX:+DisplayVMOutputToStderr")
if [ "$JAVA_FEATURE_VERSION" -ge 22 ]; then
  java_command+=("--enable-native-access=io.zookit.kernel")
fi
if [ "$JAVA_FEATURE_VERSION" -ge 23 ]; then
  java_command+=("--sun-misc-unsafe-memory-access=allow")
fi
# What speaks to a server may do so by TLS. All others leave these two to the plugins, each of which has its own.
secure_modules=()
case "$1" in
  backup | restore | history | read | export | recover | undelete | top | session | owner | slow | status | move-leader | drain | member | reload | resync | purge | takeover | --cert* | --key* | --cacert*) secure_modules=(--add-modules "io.zookit.tls,io.zookit.sasl") ;;
  shadow) [ "${2:-}" != init ] || secure_modules=(--add-modules "io.zookit.tls,io.zookit.sasl") ;;
esac
# check-config compares the data with the server's heap, so it runs with the same one. It also needs the server's system properties.
server_properties=()
heap_flags=("-Xmx${ZK_SERVER_HEAP}m")
if [ "$1" = check-config ]; then
  read_flags "$SERVER_JVMFLAGS"
  for flag in "${user_flags[@]}"; do
    case "$flag" in
      -Xmx* | -XX:[+-]UseCompressedOops | -XX:G1HeapRegionSize=*) heap_flags+=("$flag") ;;
      -Dzookeeper.* | -Djute.* | -Dreadonlymode.* | -Dznode.* | -Djava.security.*) server_properties+=("$flag") ;;
    esac
  done
fi
read_flags "${CLIENT_JVMFLAGS:-} ${JVMFLAGS:-}"
[ ! -t 1 ] || user_flags+=("-Dzookit.screen=true")
[ ! -t 2 ] || user_flags+=("-Dzookit.terminal=true")
# These commands process little data, so they start faster without the optimizing compiler and a concurrent collector.
tool_flags=()
case "$1" in
  status | session | owner | top | slow | move-leader | drain | member | reload) default_tool_flags ;;
esac
main=io.zookit.cli/io.zookit.cli.Main
if [ "$1" = takeover ]; then
  main=io.zookit.takeover/io.zookit.takeover.Main
  shift
fi
# What a tool has to say it prints; the log of the parts it uses would only repeat it.
exec "${java_command[@]}" \
  "${heap_flags[@]}" \
  "${server_properties[@]}" \
  "${tool_flags[@]}" \
  "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider" \
  "-Dslf4j.internal.verbosity=ERROR" \
  "${user_flags[@]}" \
  "-Dzookit.plugins=$ZOOPLUGINDIR" \
  "-Dzookit.config=$ZOOCFG" \
  --module-path "$ZOOLIBDIR" \
  --add-modules ALL-DEFAULT \
  "${secure_modules[@]}" \
  -m "$main" "$@"
