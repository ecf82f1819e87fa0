#!/usr/bin/env bash
# The steps of .ci/release, which sources this file with a new seed for each commit. No step depends on another.
#
#   step NAME TIME_LIMIT_MINUTES SEEDS DESCRIPTION COMMAND...

seed="${seed:?}"
releases="${tools:-}/releases"
options=(--batch-mode --no-transfer-progress -Dzookit.releases="$releases")
# A procedure mostly waits, so two run at a time.
parallel=-Djunit.jupiter.execution.parallel
in_pairs=("$parallel".{enabled=true,mode.default=concurrent,config.strategy=fixed,config.fixed.{parallelism,max-pool-size}=2})

step premerge 60 fixed "The quick and pre-merge tiers, with the rolling upgrade and back" \
  .ci/run
step modules 45 fixed "The modules' tests with the tag full: sweeps, Lincheck, model checking and mutants" \
  mvn verify -Pfull -pl '!assembly/tests' -Dgroups=full --fail-at-end "${options[@]}"
for subject in upgrades migration security ensemble faults; do
  step "$subject" 30 fixed "The tests of this subject that the pre-merge tier omits" \
    .ci/full "$subject" -Dzookit.excludedTags=premerge,soak "${options[@]}"
done

step simulator 30 "from $seed" "30 million simulated steps" \
  .ci/test modules/testing/simulator SoakTest -Pfull -Dzookit.soak.seed="$seed" -Dzookit.soak.steps=30000000 "${options[@]}"

step procedures 30 fixed "The fixed sequences of operators' steps" \
  .ci/test assembly/tests 'ProceduresIT#membership+migration' "${in_pairs[@]}" "${options[@]}"
step membership-procedures 30 "$seed-$((seed + 11))" "Twelve new sequences that change the membership" \
  .ci/test assembly/tests 'ProceduresIT#membership' -Dzookit.procedures="$seed-$((seed + 11))" "${in_pairs[@]}" "${options[@]}"
step migration-procedures 30 "$seed-$((seed + 5))" "Six new sequences that migrate a server" \
  .ci/test assembly/tests 'ProceduresIT#migration' -Dzookit.procedures="$seed-$((seed + 5))" "${in_pairs[@]}" "${options[@]}"

# The seed is even, and odd seeds mix Zookit with ZooKeeper.
step mixed-schedules 15 "odd, $((seed + 1))-$((seed + 7))" "Four new fault schedules with ZooKeeper members" \
  assembly/tests/faults.sh --build --jobs 2 $((seed + 1)) $((seed + 3)) $((seed + 5)) $((seed + 7))
step gateway-schedules 15 "$((seed + 8))-$((seed + 9))" "Two new fault schedules with a gateway" \
  assembly/tests/faults.sh --build --jobs 2 --gateway "$((seed + 8))-$((seed + 9))"
step damage-schedules 15 "$((seed + 10))-$((seed + 11))" "Two new fault schedules that damage files" \
  assembly/tests/faults.sh --build --jobs 2 --damage "$((seed + 10))-$((seed + 11))"

step host 60 "$seed" "The Debian package in a guest, and five power cuts in each scenario" \
  .ci/full host '-Dzookit.includedITs=**/PackageIT,**/PowerCutIT' -Dzookit.powerCuts.count=5 -Dzookit.powerCuts.seed="$seed" "${options[@]}"
step endurance 30 fixed "The sessions and elections of the one-hour endurance run, with fewer requests" \
  .ci/test assembly/tests 'EnduranceIT#resourcesLevelOffWithShortSessions' "${options[@]}"

step artifacts 20 none "The archive, the Debian package and the classic distribution serve a client" \
  .ci/artifacts "${options[@]}"
step speed 20 none "Reads and writes beside the previous release; its log has the ratios" \
  .ci/speed "$releases"
