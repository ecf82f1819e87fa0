#!/usr/bin/env bash
# Measures the built distribution beside Apache ZooKeeper: compare.sh --help. Needs a JDK 25, Maven and git, and nothing running.
# What is missing is built or downloaded first; tables go to standard output, progress to standard error.
# Startup times depend on the class archive, so run bin/zkArchive.sh after you move a distribution.
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)"
root="$(cd "$here/../../.." && pwd -P)"
if [ "${1:-}" = --availability ]; then
  exec "$root/assembly/tests/faults.sh" --compare "${@:2}"
fi
zookit="$root/assembly/target/zookit"
build=no
help=no
delays=no
words=()
heap=()
for word in "$@"; do
  case "$word" in
    --build) build=yes ;;
    --help | -h) help=yes ;;
    --delays) delays=yes ;;
    --latency)
      # A collection or a page fault of the driver would count as latency, so it gets a large, resident young generation.
      heap=(-Xms1g -Xmx1g -Xmn768m -XX:+AlwaysPreTouch)
      words+=("$word")
      ;;
    *) words+=("$word") ;;
  esac
done

maven() {
  mvn --quiet --batch-mode "$@" >&2
}

# True when a source of the driver is newer than its classes.
driver_is_old() {
  [ ! -f "$here/target/classes/module-info.class" ] || [ ! -f "$here/target/micro.classpath" ] \
    || [ -n "$(find "$here/src" -name '*.java' -newer "$here/target/classes/module-info.class" -print -quit)" ]
}

if driver_is_old; then
  echo "building the driver" >&2
  maven -f "$root/pom.xml" -Pmicro -pl :zookit-benchmarks -am test-compile
  touch "$here/target/classes/module-info.class"
fi
java="${JAVA_HOME:+$JAVA_HOME/bin/}java"
# The class path has the workloads that use Apache's client. They need JDK modules that the driver does not.
driver=("$java" ${heap[@]+"${heap[@]}"} -cp "$here/target/test-classes:$(cat "$here/target/micro.classpath")" --add-modules ALL-DEFAULT
  -Dslf4j.provider=org.slf4j.nop.NOPServiceProvider -Dslf4j.internal.verbosity=ERROR
  -p "$here/target/classes" -m io.zookit.benchmarks/io.zookit.benchmarks.Main)
if [ "$help" = yes ]; then
  exec "${driver[@]}" --help
fi
if [ "$build" = yes ] || [ ! -x "$zookit/bin/zkServer.sh" ]; then
  echo "building the distribution" >&2
  maven -f "$root/pom.xml" -pl assembly -am -DskipTests package
fi
if [ ! "$here/target/apache/lib" -nt "$here/apache/pom.xml" ]; then
  echo "getting Apache ZooKeeper" >&2
  rm -rf "$here/target/apache/lib"
  maven -f "$here/apache/pom.xml" dependency:copy-dependencies
fi
if [ "$delays" = yes ]; then
  controls="$here/target/delays"
  mkdir -p "$controls"
  cc -O2 -o "$controls/delayed-network" "$here/src/main/c/delayed-network.c"
  cc -O2 -shared -fPIC -o "$controls/slow-disk.so" "$root/assembly/tests/src/test/resources/io/zookit/assembly/fixture/slow-disk.c"
  driver=("$controls/delayed-network" "$controls/network" "${driver[@]}" --delays --delay-directory "$controls")
fi

echo "distribution: $zookit, built $(date -r "$zookit/lib" '+%F %T')" >&2
"$zookit/bin/zkServer.sh" version >&2
exec "${driver[@]}" \
  --zookit-home "$zookit" \
  --apache-class-path "$here/apache/conf:$here/target/apache/lib/*" \
  --directory "$here/target/servers" \
  ${words[@]+"${words[@]}"}
