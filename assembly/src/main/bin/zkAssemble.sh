#!/usr/bin/env bash
# Usage: zkAssemble.sh [--config DIR] [--runtime] LIST TARGET [PLUGIN...]
#
# Builds a distribution from this one with exactly the plugins in LIST, and checks that a server would start with them.
#
#   --config DIR   the files for conf/. By default, it has only logback.xml and the samples, which get the lines that select the plugins
#   --runtime      adds a Java runtime for this operating system and processor, built by jlink from the JDK in JAVA_HOME or the PATH
#
# LIST has one plugin per line, such as storage-mapdb; # starts a comment, and lists/ has examples. In a line of the form group:artifact:version,
# the artifact is the name. A line such as -history omits a part; optional-parts.txt lists the parts and their files. Each PLUGIN is a built Maven
# project or a directory with jars. The other plugins come from plugins/ or optional-plugins/ of this distribution. TARGET must not exist.
# TARGET.tar.gz is written beside it, and TARGET.zip if zip is installed. A failed run leaves nothing behind.
#
# Exit codes: 0 success, 1 failure, 2 invalid invocation or list.

if [ -n "${BASH_VERSION:-}" ]; then set +o posix; else exec bash "$0" "$@"; fi

previous=""
for argument in "$@"; do
  case "$argument" in
    --config=?*) ZOOCFGDIR="${argument#*=}" ;;
    -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  esac
  [ "$previous" != --config ] || ZOOCFGDIR="$argument"
  previous="$argument"
done

script="${BASH_SOURCE[0]}"
while [ -L "$script" ]; do
  target="$(readlink "$script")"
  case "$target" in
    /*) script="$target" ;;
    *) script="$(dirname "$script")/$target" ;;
  esac
done
ZOOBINDIR="$(CDPATH='' cd "$(dirname "$script")" && pwd -P)"

# zkEnv.sh would remove --config from the arguments.
assembler_arguments=("$@")
set --
# shellcheck source=/dev/null
. "$ZOOBINDIR/zkEnv.sh" || exit
use_utf8

# A plugin may need further modules of the JDK.
user_flags=() java_command=("$JAVA" --sun-misc-unsafe-memory-access=allow)
read_flags "${JVMFLAGS:-}"
for flag in "${user_flags[@]}"; do
  [[ "$flag" != --add-modules* && "$previous" != --add-modules ]] || java_command+=("$flag")
  previous="$flag"
done

exec "${java_command[@]}" -XX:TieredStopAtLevel=1 -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=ERROR \
  --module-path "${module_path:-$ZOOLIBDIR}" --add-modules ALL-DEFAULT,io.zookit.tls,io.zookit.sasl --enable-native-access=io.zookit.kernel \
  -m io.zookit.cli/io.zookit.cli.assembly.Main --home "$ZOOKEEPER_PREFIX" --home-config "$ZOOCFGDIR" "${assembler_arguments[@]}"
