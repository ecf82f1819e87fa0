#!/usr/bin/env bash
# Usage: assembly/set-version.sh VERSION
#
# Sets Zookit's version in the POMs, the code, the Helm chart and the manual. It then lists the remaining mentions of the old version, which
# usually refer to that release. Needs git and Perl. See RELEASING.md.
set -euo pipefail
case "${1:-}" in
  -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "$0" ;;
esac
if [[ $# != 1 || ! "$1" =~ ^[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.]+)?$ ]]; then
  echo "Give one version, such as 3.4.5 or 3.5.0-SNAPSHOT. See --help." >&2
  exit 2
fi
cd "$(dirname "$0")/.."

NEW="$1"
OLD="$(sed -n 's|^    <version>\(.*\)</version>$|\1|p' pom.xml)"
export NEW OLD

# A library can have the same version, so each expression requires Zookit's name or a known place.
# shellcheck disable=SC2016 # Perl expands these variables.
git grep -zlF "$OLD" -- '*pom.xml' README.md docs deploy '*/ProductVersion.java' | xargs -0 perl -0pi -e '
  s{( <artifactId>zookit[a-z0-9-]*</artifactId> \s* <version> | <zookit\.version> | io\.zookit:[a-z0-9-]+: | zookit[-_]
    | image\.tag= | ^version:\  | ^appVersion:\ " | \.orElse\(" ) \Q$ENV{OLD}\E (?!\d)}{$1$ENV{NEW}}gmx'

echo "Changed the version from $OLD to $NEW."
git --no-pager grep -nwF "$OLD" -- ':!CHANGELOG.md' ':!*package-lock.json' || [ $? = 1 ]
