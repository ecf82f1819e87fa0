#!/usr/bin/env bash
# Usage: test-server.sh
#
# Measures the first start of ZookitTestServer beside that of Curator's TestingServer, with one class path for both. Run "mvn package" first.
set -euo pipefail
case "${1:-}" in
  -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "$0" ;;
esac
cd "$(dirname "$0")"

if [ ! target/curator/lib -nt apache/pom.xml ]; then
  rm -rf target/curator/lib
  mvn --quiet --batch-mode -f apache/pom.xml -Pcurator dependency:copy-dependencies >&2
fi
export CLASSPATH="target/classes:apache/conf:target/curator/lib/*:../test-server/target/*"
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" io.zookit.benchmarks.TestServerTrial
