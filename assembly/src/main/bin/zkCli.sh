#!/usr/bin/env bash
# The command line for clients, with the options, commands and exit codes of Apache ZooKeeper's script of this name.
#
#   zkCli.sh [-server HOST:PORT[,HOST:PORT]...[/PATH]] [-timeout MILLISECONDS] [-r] [-waitforconnection] [-client-configuration FILE] [command]
#
# TLS and SASL are set in CLIENT_JVMFLAGS, or in that file: docs/reference/key-stores.md.
#
# Without a command it reads lines from standard input; help lists the commands. Exit codes: 0 done, 1 failed, 127 there is no such command.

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
ZOOBINDIR="$(CDPATH= cd "$(dirname "$script")" && pwd -P)"

. "$ZOOBINDIR/zkEnv.sh" || exit 1
use_utf8

# From the class path: java would take -server after a module's name for an option of its own.
select_jars zookit-launchers zookit-shell zookit-client zookit-config zookit-relay zookit-subtree zookit-tree zookit-model zookit-wire zookit-tls zookit-sasl zookit-spi slf4j-api picocli \
  jline-reader jline-terminal jline-native zookit-export zookit-json jackson-core
read_flags "${CLIENT_JVMFLAGS:-} ${JVMFLAGS:-}"
inspect_user_flags
java_command=("$JAVA" -Dslf4j.internal.verbosity=ERROR)
add_tool_options
add_class_archive -XX:SharedArchiveFile client-classes.jsa
[ "${ZK_CLIENT_HEAP:-}" = omit ] || java_command+=("-Xmx${ZK_CLIENT_HEAP:-256}m")
# With a person in front of it: lines are edited and completed, and much is deleted only after a question.
! { [ -t 0 ] && [ -t 1 ]; } || java_command+=("-Dzookit.prompt=true")
# Control characters in data are escaped only for a terminal.
if [ -t 1 ]; then java_command+=("-Dzookit.screen=true"); else java_command+=("-Dzookit.screen=false"); fi
if [ -t 2 ]; then java_command+=("-Dzookit.terminal=true"); else java_command+=("-Dzookit.terminal=false"); fi
# JLine calls native code for the terminal.
java_command+=("--enable-native-access=ALL-UNNAMED")
exec "${java_command[@]}" "${user_flags[@]}" "-Dzookit.config=$ZOOCFG" -cp "$classpath" org.apache.zookeeper.ZooKeeperMain "$@"
