#!/usr/bin/env bash
# Installs the missing programs that the linters and tests need. Source it: it extends PATH, and sets OLD_BASH and POSTGRES_BIN.

if [ "$(id -u)" != 0 ]; then
  echo "Run this as root: some tests switch users and create network namespaces. Other users can run mvn verify -Ppremerge or .ci/full." >&2
  exit 1
fi

packages=()
command -v chromium chromium-browser google-chrome > /dev/null || packages+=(chromium)
echo '#include <stdio.h>' | cc -E - > /dev/null 2>&1 || packages+=(gcc libc6-dev)
[ -e /usr/share/i18n/charmaps/GBK.gz ] || packages+=(locales)
for program_and_package in faketime:faketime ip:iproute2 lsof:lsof npx:npm openssl:openssl ps:procps \
  rclone:rclone rsync:rsync script:bsdutils setpriv:util-linux shellcheck:shellcheck strace:strace; do
  command -v "${program_and_package%:*}" > /dev/null || packages+=("${program_and_package#*:}")
done
if [ "${#packages[@]}" -gt 0 ]; then
  echo "Installing ${packages[*]}"
  apt-get update -qq || echo "Cannot update all package lists; trying the existing ones" >&2
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${packages[@]}" > /dev/null
fi

tools="${XDG_CACHE_HOME:-${HOME:-/root}/.cache}/zookit-ci"

# Installs a package that Debian lacks into $tools/PROGRAM. Arguments: the program, the conda-forge package.
install_from_conda_forge() {
  [ ! -x "$tools/$1/bin/$1" ] || return 0
  if ! command -v micromamba > /dev/null; then
    echo "Cannot install $2: micromamba is not on the PATH. Install either of them." >&2
    exit 1
  fi
  echo "Installing $2"
  micromamba create --yes --quiet --prefix "$tools/$1" --channel conda-forge "$2"
}

if ! command -v helm > /dev/null; then
  install_from_conda_forge helm kubernetes-helm=4.2.0
  export PATH="$PATH:$tools/helm/bin"
fi

if ! command -v actionlint > /dev/null; then
  install_from_conda_forge actionlint actionlint=1.7.12
  export PATH="$PATH:$tools/actionlint/bin"
fi

# Only the part "plugins" of the full tier needs Gradle. .ci/release has no part, and installs it.
if [ "${part-plugins}" = plugins ] && ! command -v gradle > /dev/null; then
  install_from_conda_forge gradle gradle=9.3.1
  export PATH="$PATH:$tools/gradle/bin"
fi

# PostgreSQL refuses to run as root, and its user cannot read root's home directory. Debian's package would start a service.
if [ -z "${POSTGRES_BIN:-}" ]; then
  tools=/var/cache/zookit-ci install_from_conda_forge postgres postgresql=18.6
  export POSTGRES_BIN=/var/cache/zookit-ci/postgres/bin
fi

if [ -z "${OLD_BASH:-}" ]; then
  install_from_conda_forge bash bash=4.4.18
  export OLD_BASH="$tools/bash/bin/bash"
fi
