#!/usr/bin/env bash
# Runs the fault suite on the built distribution: faults.sh --help. Maven runs only if the suite or the distribution must be built.
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)"
root="$(cd "$here/../.." && pwd -P)"
zookit="$root/assembly/target/zookit"
libraries="$here/target/faults.classpath"
build=no
words=()
for word in "$@"; do
  case "$word" in
    --build) build=yes ;;
    *) words+=("$word") ;;
  esac
done

if [ "$build" = yes ] || [ ! -f "$libraries" ] || [ ! -x "$zookit/bin/zkServer.sh" ] \
  || [ -n "$(find "$here/src/test/java" "$here/src/test/resources" -newer "$libraries" -print -quit)" ]; then
  echo "Building the distribution and the suite" >&2
  mvn --quiet --batch-mode -f "$root/pom.xml" -pl assembly/tests -am -DskipTests -Dfaults package >&2
  touch "$libraries"
fi

exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
  -cp "$here/target/test-classes:$(cat "$libraries")" \
  -Dzookit.distribution="$zookit" -Dzookit.faults.directory="$here/target/faults" \
  io.zookit.assembly.faults.FaultSuiteMain ${words[@]+"${words[@]}"}
