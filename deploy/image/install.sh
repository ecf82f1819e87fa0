#!/usr/bin/env bash
# Usage: install.sh
#
# Makes an image of a root file system with the distribution in /opt/zookit: the user, directories and entry points that deployments of
# ZooKeeper's official image and of Bitnami's expect. Run as root inside it, by deploy/Containerfile or build.sh.

# The comment above is the help text.
case "$#:${1:-}" in
  0:) ;;
  *:-h | *:--help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  *)
    echo "This script takes no arguments. See --help." >&2
    exit 2
    ;;
esac

set -euo pipefail

groupadd --gid 1000 zookeeper
useradd --uid 1000 --gid 1000 --no-create-home --home-dir /data --shell /usr/sbin/nologin zookeeper

# Also the group 0 may write: a user that has only a number belongs to it.
for directory in /conf /data /datalog /logs /bitnami/zookeeper /opt/bitnami/zookeeper/conf /opt/bitnami/zookeeper/logs; do
  install --directory --owner=1000 --group=0 --mode=0775 "$directory"
done
# Private files are only for the server: the user 1000, or any user with the group 0.
find /opt/zookit/conf -maxdepth 0 ! -perm -o=x -exec chmod -R o= {} +
chmod a+rx /opt/zookit/conf
chmod a+r /opt/zookit/conf/logback.xml
find /opt/zookit/conf ! -perm -o=r -exec chown 1000:0 {} + -exec chmod ug=rX {} +
cp /opt/zookit/conf/logback.xml /opt/zookit/image/zookeeper-env.sh /conf/
cp /opt/zookit/conf/logback.xml /opt/zookit/image/zookeeper-env.sh /opt/bitnami/zookeeper/conf/
ln -s /opt/zookit/image/docker-entrypoint.sh /docker-entrypoint.sh

scripts=/opt/bitnami/scripts/zookeeper
mkdir -p "$scripts"
for name in entrypoint run healthcheck; do
  ln -s "/opt/zookit/image/bitnami-$name.sh" "$scripts/$name.sh"
done
ln -s "$scripts/entrypoint.sh" /entrypoint.sh
ln -s "$scripts/run.sh" /run.sh
ln -s /opt/zookit/bin /opt/bitnami/zookeeper/bin

# Shortens starts. Without it they only take longer.
ZOOCFGDIR=/opt/zookit/conf /opt/zookit/bin/zkArchive.sh || echo "no class archive was created, so this image starts more slowly" >&2
