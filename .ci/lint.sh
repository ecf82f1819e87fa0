#!/usr/bin/env bash
# Lints the tracked shell scripts, the GitHub workflow and the JavaScript. Needs git, ShellCheck, actionlint and Node.js.
set -euo pipefail
cd "$(dirname "$0")/.."

# A script has the suffix .sh, or names a shell in its first line.
{
  git ls-files '*.sh'
  git grep -InE '^#!.*[/ ](ba|da)?sh( |$)' | awk -F: '$2 == 1 { print $1 }'
} | sort -u | grep -vxFf .ci/shellcheck-exempt.txt | tr '\n' '\0' | xargs -0 shellcheck

actionlint

# Each biome.json selects the files.
for directory in plugins/console site; do
  (cd "$directory" && git ls-files -z | xargs -0 npx --yes @biomejs/biome@2.6.11 lint --error-on-warnings --files-ignore-unknown=true)
done
