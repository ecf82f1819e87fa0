#!/usr/bin/env bash
# Usage: bash move-from-debian.sh
#
# Copies the configuration and the data of a migrated server out of the directories of Debian's ZooKeeper package, and starts Zookit on the copy.
# Run it as root, on one member at a time. It stops at the first error, and leaves ZooKeeper's files unchanged.
# See "Remove Debian's ZooKeeper" in docs/operate/migrating-from-apache.md.

# The comment above is the help text.
case "$#:${1:-}" in
  0:) ;;
  *:-h | *:--help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  *)
    echo "This script takes no arguments. See --help." >&2
    exit 2
    ;;
esac

set -ex

# Replaces the directory $1 with $2 in the files of /etc/zookit.
replace_path() {
  grep -rlI "$1" /etc/zookit | xargs -r sed -Ei "s#(^|\W)$1(\$|[^[:alnum:]._-])#\1$2\2#g"
}

# Copies the directory that the key $1 of zoo.cfg names to $2, if a purge or a reboot would delete it.
copy_directory() {
  old=$(grep "^\s*$1\b" /etc/zookit/zoo.cfg | sed -En '$s#^[^/]*(/(var/lib|var/log|tmp)/zookeeper)(/.*|\s*)$#\1#p')
  test -n "$old" || return 0
  cp -aLT "$old" "$2"
  replace_path "$old" "$2"
}

# The new data directories must be absent or empty.
test -z "$(find /var/lib/zookit/{data,log}/* -prune ! -name lost+found 2> /dev/null)"
systemctl stop zookeeper zookit
systemctl disable zookeeper
/opt/zookit/bin/zkServer.sh --config /etc/zookeeper/conf stop

mkdir -p /etc/zookit /var/lib/zookit/logs
chmod --reference /etc/zookeeper/conf /etc/zookit
cp -RL --remove-destination /etc/zookeeper/conf/. /etc/zookit
# This file overrides the JVM options of the file environment.
test ! -f /etc/default/zookeeper || { echo && cat /etc/default/zookeeper; } >> /etc/zookit/environment
rm -f /etc/zookit/{myid,log4j.properties,configuration.xsl}
copy_directory dataDir /var/lib/zookit/data
copy_directory dataLogDir /var/lib/zookit/log
replace_path /var/log/zookeeper /var/lib/zookit/logs
replace_path /etc/zookeeper/conf /etc/zookit
replace_path /etc/zookeeper/conf_example /etc/zookit
chown -R root:zookit /etc/zookit
chmod -R g+rX /etc/zookit
chown -R zookit:zookit /var/lib/zookit
sync

rm -f /etc/systemd/system/zookit.service.d/zookeeper.conf
systemctl daemon-reload
systemctl show -p User zookit | grep -x User=zookit
systemctl show -p Environment zookit | grep ZOOCFGDIR=/etc/zookit
runuser -u zookit -- /opt/zookit/bin/zkTool.sh --config /etc/zookit check-config
systemctl enable --now zookit
