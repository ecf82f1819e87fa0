#!/usr/bin/env bash
# Usage: assembly/release.sh [--deploy ID::URL] [MAVEN_OPTION...]
#
# Builds the files of a release into target/release: the archives, the Debian package, the bill of materials and their checksums. Runs no tests.
# With --deploy, it also signs the checksums and the Maven artifacts, and deploys the latter. See RELEASING.md.

# The comment above is the help text.
for argument in "$@"; do
  case "$argument" in
    -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  esac
done

set -euo pipefail
cd "$(dirname "$0")/.."
release="$PWD/target/release"

# The archives must not depend on the settings of the user who builds them.
umask 022
export TZ=UTC

repository=""
build=(package)
if [ "${1:-}" = --deploy ]; then
  repository="${2:?--deploy needs a Maven repository as ID::URL}"
  shift 2
  # The example plugin has the group com.example, so it is not published.
  build=(deploy -Ppublish -pl '!plugins/example-auth-token' "-DaltDeploymentRepository=$repository" -DdeployAtEnd -Dmaven.install.skip)
fi

if ! grep -q '<developers>' pom.xml; then
  echo "The project's URL, developers and security contact are not set. Publishing needs them: see assembly/set-project-details.sh." >&2
  if [ -n "$repository" ]; then
    assembly/set-project-details.sh
    echo "Nothing was deployed. Run this command again after the commit." >&2
    exit 1
  fi
fi

if [ ! -e .git ]; then
  mvn --batch-mode clean "$@"
elif [ -n "$(git status --porcelain --untracked-files=no)" ]; then
  echo "Tracked files have changed. Commit them first, because a release records its commit." >&2
  exit 1
else
  # The build copies whole directories, so it runs on an export, which has no untracked or ignored files.
  sources="$(mktemp -d)"
  trap 'rm -rf "$sources"' EXIT
  git archive HEAD | tar -x -C "$sources"
  cd "$sources"
fi

# With -Dserver the reactor has only the modules of a distribution, so the bill of materials lists no test library.
mvn --batch-mode package cyclonedx:makeAggregateBom -Dserver "$@"
mvn --batch-mode "${build[@]}" -DskipTests -Prelease,packages "$@"

rm -rf "$release"
mkdir -p "$release"
cp assembly/target/zookit-*.{tar.gz,zip} assembly/target/zookit_*.deb target/zookit.cdx.json "$release"
cd "$release"
files=(*)
sha512sum -- "${files[@]}" > SHA512SUMS
if [ -n "$repository" ] && ! gpg ${MAVEN_GPG_PASSPHRASE:+--batch --pinentry-mode loopback --passphrase-fd 3} \
  --armor --detach-sign SHA512SUMS 3<<< "${MAVEN_GPG_PASSPHRASE:-}"; then
  echo "The Maven artifacts are deployed, but the checksums are not signed. Run: gpg --armor --detach-sign $PWD/SHA512SUMS" >&2
  exit 1
fi
echo "The release is in $PWD:"
printf '  %s\n' *
