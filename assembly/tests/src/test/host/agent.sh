#!/usr/bin/env bash
# Runs in the guest, and executes the scripts that the class Guest submits through the shared directory.
mount -t hostfs none /share || exit
jobs=/share/.jobs

# Waiting on an idle pipe is much cheaper than starting sleep.
exec 3<> <(:)
for ((number = 1; ; number++)); do
  until [ -e "$jobs/$number.sh" ]; do
    read -r -t 0.1 -u 3
  done
  bash -e "$jobs/$number.sh" > "$jobs/$number.out" 2>&1 3>&-
  echo "$?" > "$jobs/$number.status"
done
