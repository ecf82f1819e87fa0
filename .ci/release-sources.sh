#!/usr/bin/env bash
# Determines the tracked files that a step of .ci/release reads. That script sources this file.

subjects=assembly/tests/src/test/java/io/zookit/assembly

# Prints the files that a step reads only if it selects them. Every step reads all other files.
list_optional_files() {
  local directory
  # The pages of the templates are resources of zkTool.sh.
  git ls-files '*.md' docs/images site .github .ci/release-steps.sh ':!templates'
  for directory in "$subjects"/*/; do
    git grep -qw "io.zookit.assembly.$(basename "$directory")" -- assembly/tests ":!$directory" ':!*.md' || git ls-files "$directory"
  done
}

# Prints the files that the pathspecs match, and the pages of docs whose paths are string literals in those files.
list_selected_files() {
  git ls-files -- "$@"
  git grep -IohE '"(\.\./)*docs/[^"]+\.md"' -- "$@" | sed 's|^"[./]*||; s|"$||' || [ $? = 1 ]
}

# Prints the files that a step with these pathspecs does not read.
list_unread_files() {
  comm -23 <(list_optional_files | sort -u) <(list_selected_files "$@" | sort -u)
}

# Prints the hash of a step's command and of the files that it reads. Arguments: the command, the unread files.
hash_step() {
  local unread=("${@:2}")
  { echo "$1" && git ls-files --stage -- . "${unread[@]/#/:!}"; } | git hash-object --stdin
}

# Leaves only the other files in a clone, so that a test fails if it reads a page that the hash omits. Java sources stay, because the tests
# would be compiled again. Arguments: the clone, the unread files.
hide_files() {
  local unread=("${@:2}")
  printf '%s\n' '/*' "${unread[@]/#/!/}" '*.java' | git -C "$1" sparse-checkout set --no-cone --stdin
}
