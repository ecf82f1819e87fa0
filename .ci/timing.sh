#!/usr/bin/env bash
# Measures the phases of .ci/run, which sources this file.

phase_names=()
phase_starts=()

# Ends the current phase, and starts the one of this name.
start_phase() {
  phase_names+=("$1")
  phase_starts+=("$SECONDS")
}

# Arguments: seconds, label.
print_time() {
  printf '%4d:%02d  %s\n' $(($1 / 60)) $(($1 % 60)) "$2"
}

# Prints the time of each phase, and the slowest classes in the reports of Surefire and Failsafe below the working directory.
print_times() {
  local index seconds class
  printf '\nTime of each phase, in minutes and seconds:\n'
  for index in "${!phase_names[@]}"; do
    print_time $((${phase_starts[index + 1]:-$SECONDS} - phase_starts[index])) "${phase_names[index]}"
  done
  print_time "$SECONDS" total

  printf '\nSlowest test classes, of which several run at a time:\n'
  find . -path '*/target/*-reports/TEST-*.xml' -exec sed -sn '/^<testsuite /s/.* name="\([^"]*\)" time="\([0-9]*\).*/\2 \1/p' {} + |
    sort -rn | sed -n 1,20p |
    # A signal can call this function while the caller has changed IFS.
    while IFS=' ' read -r seconds class; do
      print_time "$seconds" "$class"
    done
}
