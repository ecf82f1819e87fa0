#!/usr/bin/env bash
# Usage: deploy/image/build.sh DISTRIBUTION ARCHIVE [official | bitnami]
#
# Builds an image without a container engine: an OCI archive with one layer, made of Debian's packages and a distribution.
#
# The last argument selects the image's default entry point and user. The script needs mmdebstrap, which downloads the packages of Debian trixie, or of
# the release in DEBIAN_SUITE. It runs without root where user namespaces are enabled. podman load, docker load and skopeo read the archive.

# The comment above is the help text.
for argument in "$@"; do
  case "$argument" in
    -h | --help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  esac
done

set -euo pipefail

if [ $# -lt 2 ] || [ $# -gt 3 ]; then
  echo "Usage: $0 DISTRIBUTION ARCHIVE [official | bitnami]" >&2
  exit 2
fi
distribution="$(cd "$1" && pwd -P)"
archive="$2"
flavour="${3:-official}"
case "$flavour" in
  official)
    start='"Entrypoint":["/docker-entrypoint.sh"],"Cmd":["zkServer.sh","start-foreground"],"Volumes":{"/data":{},"/datalog":{},"/logs":{}}'
    environment='"ZOOCFGDIR=/conf","ZOO_CONF_DIR=/conf","ZOO_DATA_DIR=/data","ZOO_DATA_LOG_DIR=/datalog","ZOO_LOG_DIR=/logs"'
    ;;
  bitnami)
    start='"User":"1001","Entrypoint":["/entrypoint.sh"],"Cmd":["/run.sh"]'
    environment='"ZOOCFGDIR=/opt/bitnami/zookeeper/conf","ZOO_LOG_DIR=/opt/bitnami/zookeeper/logs"'
    ;;
  *)
    echo "$flavour: expected official or bitnami" >&2
    exit 2
    ;;
esac
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
# mmdebstrap may go on as another user.
chmod 0755 "$work"

type -p mmdebstrap > /dev/null || {
  echo "mmdebstrap is missing: install the package of this name, or build with deploy/Containerfile" >&2
  exit 1
}
export SOURCE_DATE_EPOCH="${SOURCE_DATE_EPOCH:-0}"

# mmdebstrap gives no file a later time than this. An archive of classes counts only for jars whose time is that which they had when it was
# made, so they get theirs before.
tar -C "$distribution" --exclude='./*classes.jsa' --mtime="@$SOURCE_DATE_EPOCH" -cf "$work/distribution.tar" .
# The hook's own shell fills in $1, the directory of the new root.
mmdebstrap --quiet --variant=essential \
  --include=openjdk-25-jre-headless,ca-certificates,netcat-openbsd,passwd,wget,procps \
  --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
  --essential-hook='mkdir -p "$1/usr/share/man/man1"' \
  --customize-hook='mkdir -p "$1/opt/zookit"' \
  --customize-hook="tar-in '$work/distribution.tar' /opt/zookit" \
  --customize-hook='chown -R 0:0 "$1/opt/zookit"' \
  --customize-hook='chroot "$1" /opt/zookit/image/install.sh' \
  "${DEBIAN_SUITE:-trixie}" "$work/layer.tar"

sha256() {
  sha256sum "$1" | cut -d ' ' -f 1
}

# Moves a file to the blobs of the image, and prints what refers to it: type, digest and size.
blob() {
  local digest size
  digest="$(sha256 "$2")"
  size="$(stat -c %s "$2")"
  mv "$2" "$work/image/blobs/sha256/$digest"
  echo "\"mediaType\":\"$1\",\"digest\":\"sha256:$digest\",\"size\":$size"
}

mkdir -p "$work/image/blobs/sha256"
created="$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y-%m-%dT%H:%M:%SZ)"
diff="$(sha256 "$work/layer.tar")"
gzip -n "$work/layer.tar"
layer="$(blob application/vnd.oci.image.layer.v1.tar+gzip "$work/layer.tar.gz")"
cat > "$work/config.json" << JSON
{"created":"$created","architecture":"$(dpkg --print-architecture)","os":"linux",
"config":{$start,"WorkingDir":"/opt/zookit",
"Env":["PATH=/opt/zookit/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin","USER=zookeeper","LANG=C.UTF-8",
"ZOO_LOG4J_PROP=INFO,CONSOLE",$environment],
"ExposedPorts":{"2181/tcp":{},"2888/tcp":{},"3888/tcp":{},"8080/tcp":{},"7000/tcp":{}}},
"rootfs":{"type":"layers","diff_ids":["sha256:$diff"]},
"history":[{"created":"$created","created_by":"deploy/image/build.sh"}]}
JSON
config="$(blob application/vnd.oci.image.config.v1+json "$work/config.json")"
cat > "$work/manifest.json" << JSON
{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":{$config},"layers":[{$layer}]}
JSON
manifest="$(blob application/vnd.oci.image.manifest.v1+json "$work/manifest.json")"
echo '{"imageLayoutVersion":"1.0.0"}' > "$work/image/oci-layout"
cat > "$work/image/index.json" << JSON
{"schemaVersion":2,"manifests":[{$manifest,"annotations":{"org.opencontainers.image.ref.name":"zookit:latest"}}]}
JSON
tar -C "$work/image" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner -cf "$archive" oci-layout index.json blobs
echo "$archive: load it with podman load -i or docker load -i"
