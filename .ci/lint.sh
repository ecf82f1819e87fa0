#!/usr/bin/env bash
# Lints the tracked shell scripts, the GitHub workflow and the JavaScript, with ShellCheck, actionlint and Node.js. A missing program is
# recorded in target/omitted-linters.txt, which the pre-merge tier prints at its end and .ci/run refuses.
set -euo pipefail
cd "$(dirname "$0")/.."

omitted=target/omitted-linters.txt
mkdir -p target
rm -f "$omitted"

# Arguments: the program, the files that it checks.
is_installed() {
  command -v "$1" > /dev/null && return
  echo "Did not lint $2: $1 is not installed." | tee -a "$omitted"
  return 1
}

if [ ! -e .git ]; then
  echo "Did not run the linters: they need a git clone." | tee -a "$omitted"
  exit
fi

if is_installed shellcheck "the shell scripts"; then
  # A script has the suffix .sh, or names a shell in its first line.
  {
    git ls-files '*.sh'
    git grep -InE '^#!.*[/ ](ba|da)?sh( |$)' | awk -F: '$2 == 1 { print $1 }'
  } | sort -u | grep -vxFf .ci/shellcheck-exempt.txt | tr '\n' '\0' | xargs -0 shellcheck
fi

if is_installed actionlint "the GitHub workflow"; then
  actionlint
fi

if is_installed npx "the JavaScript"; then
  # Each biome.json selects the files.
  for directory in plugins/console site; do
    (cd "$directory" && git ls-files -z | xargs -0 npx --yes @biomejs/biome@2.6.13 lint --error-on-warnings --files-ignore-unknown=true)
  done
fi
