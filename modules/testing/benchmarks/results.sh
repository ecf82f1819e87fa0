#!/usr/bin/env bash
# Usage: results.sh [SECTION...]
#
# Prints the tables of RESULTS.md, or only those of the named sections. All of them take up to two hours on two cores.
# It continues after a failure, and then exits with 1. Progress goes to standard error.
#
# Needs an otherwise idle Linux machine with 12 GB of memory, etcd on the PATH, and what compare.sh --delays needs; see METHOD.md.
set -euo pipefail
case "${1:-}" in
  -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "$0" ;;
esac
cd "$(dirname "$0")"

sections=(three-servers latency java-clients tls delays one-server large-values lone-requests digest-acls migrated-members frozen-leader availability
  capacity footprint large-trees tools test-server etcd gateway)
for name in "$@"; do
  if [[ " ${sections[*]} " != *" $name "* ]]; then
    echo "There is no section named $name. The sections are: ${sections[*]}" >&2
    exit 2
  fi
done
[ $# = 0 ] || sections=("$@")

# Keeps these columns of a table, which are numbered from 1.
columns() {
  cut -d'|' -f"1,$(for column in "$@"; do printf '%s,' $((column + 1)); done)20-" | sed '/./s/$/|/'
}

# The main tables already compare the CPU time.
without_cpu_time() {
  sed '/^|  | CPU /d'
}

# Joins the tables of both storage engines, and the four latencies of a workload.
latency() {
  ./compare.sh --latency --seconds 30 --warm-up 20 | tee >(cat >&2) | awk -F ' *[|] *' '
    $2 == "workload" { engine++ }
    $2 != "" { title = $2 }
    $3 ~ / us$/ {
      if (engine == 1 && $2 != "") titles[++rows] = title
      for (column = 4; column <= (engine == 1 ? 6 : 4); column++) {
        gsub(",", "", $column)
        key = title SUBSEP (column == 4 ? engine : column - 2)
        cells[key] = cells[key] ($2 == "" ? "/" : "") sprintf($column + 0 < 9950 ? "%.1f" : "%.0f", $column / 1000)
      }
    }
    END {
      print "| workload | figure | zookit | zookit-files | apache | apache-netty |\n|---|---|---:|---:|---:|---:|"
      for (row = 1; row <= rows; row++) {
        printf "| %s | ms |", titles[row]
        for (server = 1; server <= 4; server++) printf " %s |", cells[titles[row], server]
        print ""
      }
    }'
}

availability() {
  local rows=(
    "leader killed, 5 s" "all members killed, 1.5 s" "leader paused, 14 s" "leader silently partitioned, 14 s"
    "all members with stalled syncs, 14 s" "leader transferred, 1.5 s" "follower reconfigured, 5 s"
    "follower down and leader "{"killed, 1.5 s","paused, 14 s","silently partitioned, 5 s"}
    "all members with 80 ms of latency, 5 s"
  )
  ./compare.sh --availability --rounds 3 --jobs 2 --rows "^($(IFS='|' && echo "${rows[*]}"))\$"
}

capacity() {
  local options=(--capacity --servers "zookit,apache" --java -XX:TieredStopAtLevel=1 --results target/capacity.tsv)
  rm -f target/capacity.tsv
  ./compare.sh "${options[@]}" --heaps 256 --only znodes:1000000,watches-one:800000 >&2 &&
    ./compare.sh "${options[@]}" --heaps 1024 --only values:7200
}

# A workload has absolute figures in only one table, so the others keep their ratios.
measure() {
  case "$1" in
    three-servers)
      ./compare.sh --all --servers zookit,apache,apache-netty \
        --only get-100@3,set-100@3,set-100-1x1@3,sessions@3,curator-lock@3,cold-set-100@3,failover@3,restart@3
      ;;
    java-clients) ./compare.sh --all --servers zookit,apache --only curator-cache@3,shared-session@3,zookit-session@3 | without_cpu_time ;;
    tls)
      ./compare.sh --all --servers zookit,apache --only tls-get-100@3,tls-set-100@3,tls-set-100-1x1@3,tls-sessions@3,tls-curator-lock@3 |
        without_cpu_time
      ;;
    delays) ./compare.sh --delays | sed -E '/achieved (packet delay|fsync)/,+1d' ;;
    one-server) ./compare.sh --all --only get-100,set-100,watches,discovery ;;
    large-values)
      ./compare.sh --all --servers zookit,apache --warm-up 8 --only set-100k-4x4,get-100k-4x4,set-900k-4x2,get-900k-4x2 |
        columns 1 2 5 | without_cpu_time
      ;;
    lone-requests) ./compare.sh --all --servers zookit,apache --only cold-paused-get,cold-paused-set ;;
    digest-acls) ./compare.sh --all --servers zookit,apache --only get-100,digest-100 | columns 1 2 5 | without_cpu_time ;;
    migrated-members) ./compare.sh --all --servers zookit-files,zookit --only set-100@3,set-100-1x1@3 | columns 1 2 5 | without_cpu_time ;;
    frozen-leader) ./compare.sh --freeze --rounds 3 | grep '^|' | columns 1 3 ;;
    footprint) ./compare.sh --footprint --rounds 2 --seconds 30 | columns 1 2 3 4 5 6 ;;
    large-trees)
      ./compare.sh --large --znodes 5000000 --java -Xmx4g --servers zookit,apache --only restart:1,heap:1,crash:1 --seconds 10 | without_cpu_time
      ;;
    tools) ./compare.sh --tools --servers zookit --znodes 200000 ;;
    test-server) ./test-server.sh ;;
    etcd) ./compare.sh --etcd --servers zookit | columns 1 2 4 5 | without_cpu_time ;;
    gateway) ./compare.sh --all --servers zookit+gateway,zookit,apache --only get-100@3,set-100@3 | columns 1 2 6 7 ;;
    *) "$1" ;;
  esac
}

failed=()
for name in "${sections[@]}"; do
  echo "$(date +%T) Measuring $name" >&2
  printf '## %s\n\n' "$name"
  measure "$name" || failed+=("$name")
  echo
done
if [ "${#failed[@]}" -gt 0 ]; then
  echo "Failed: ${failed[*]}" >&2
  exit 1
fi
