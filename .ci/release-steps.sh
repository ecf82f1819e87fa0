#!/usr/bin/env bash
# shellcheck disable=SC2016 # The shell of each step expands its command.
# The steps of .ci/release, which sources this file. No step depends on another.
#
#   step NAME TIME_LIMIT_MINUTES DESCRIPTION COMMAND PATHSPEC...
#
# The pathspecs select the step's tests, and any page that they read without having its path in docs as a string literal; see release-sources.sh.
# The command gets an even number in $SEED, which is derived from those sources.

# Runs once, before the first step that has to run.
build_command() {
  echo 'mvn install -DskipTests -Dfaults'
}

subjects="${subjects:?}"
architecture=modules/testing/architecture-tests
simulator=modules/testing/simulator/src

step static 30 "Formatting, linters, Error Prone, and the rules for the code and the manual" \
  'mvn verify -Ppremerge "-Dsurefire.includes=io/zookit/architecture/*Test" -Dzookit.includedITs=none; test ! -e target/omitted-linters.txt' .

for part in $(.ci/full --list); do
  limit=45 options="" sources=("$subjects/$part")
  case "$part" in
    modules) limit=75 options="--fail-at-end -pl '!$architecture'" sources=('modules/*/src/test/*' 'plugins/*/src/test/*' ":!$architecture") ;;
    simulator) sources=("$simulator") ;;
    host) limit=90 options='-Dzookit.powerCuts.count=5 -Dzookit.powerCuts.seed=$SEED' sources+=(CHANGELOG.md) ;;
    packaging) sources=(.) ;;
    scripts) sources+=(README.md docs/README.md) ;;
    security) sources+=("$subjects/fixture/SecureEnsemble.java") ;;
  esac
  step "$part" "$limit" "This part of the full tier" ".ci/full $part $options" "${sources[@]}"
done

step simulator-seeds 30 "30 million simulated steps with new seeds" \
  '.ci/test modules/testing/simulator SoakTest -Pfull -Dzookit.soak.seed=$SEED -Dzookit.soak.steps=30000000' "$simulator"

# A procedure mostly waits, so two run at a time.
in_pairs="$(echo -Djunit.jupiter.execution.parallel.{enabled=true,mode.default=concurrent,config.strategy=fixed,config.fixed.{parallelism,max-pool-size}=2})"
step membership-procedures 30 "Twelve new sequences that change the membership" \
  '.ci/test assembly/tests ProceduresIT#membership -Dzookit.procedures=$SEED-$((SEED + 11)) '"$in_pairs" "$subjects/procedures"
step migration-procedures 30 "Six new sequences that migrate a server" \
  '.ci/test assembly/tests ProceduresIT#migration -Dzookit.procedures=$SEED-$((SEED + 5)) '"$in_pairs" "$subjects/procedures"

# Odd seeds mix Zookit with ZooKeeper.
step mixed-schedules 15 "Four new fault schedules with ZooKeeper members" \
  'assembly/tests/faults.sh --jobs 2 $((SEED + 1)) $((SEED + 3)) $((SEED + 5)) $((SEED + 7))' "$subjects/faults"
step gateway-schedules 15 "Two new fault schedules with a gateway" \
  'assembly/tests/faults.sh --jobs 2 --gateway $SEED-$((SEED + 1))' "$subjects/faults"
step damage-schedules 15 "Two new fault schedules that damage files" \
  'assembly/tests/faults.sh --jobs 2 --damage $SEED-$((SEED + 1))' "$subjects/faults"

step endurance 30 "The sessions and elections of the one-hour endurance run, with fewer requests" \
  '.ci/test assembly/tests EnduranceIT#resourcesLevelOffWithShortSessions' "$subjects/limits"
step artifacts 30 "The archive, the Debian package and the classic distribution serve a client" \
  .ci/artifacts "$subjects/clients"
step speed 20 "Reads and writes are not slower than in the previous release" \
  '.ci/speed "$RELEASES"' .ci/speed
