#!/usr/bin/env bash
# Usage: build-image.sh CACHE_DIRECTORY
#
# Prints the path of the guests' root disk as its last line, after building the disk if the cache lacks it. The disk has this machine's release of
# Debian, from this machine's package sources. Its default Java is Debian's, which runs ZooKeeper. The JDK in JAVA_HOME is installed beside it as
# /usr/lib/jvm/java-25, because Debian 12 has no Java 25. Needs root.
set -euo pipefail
here="$(cd "$(dirname "$0")" && pwd)"
mkdir -p "$1"
cd "$1"
exec 9> lock
flock 9

fingerprint="$(dpkg-query --show user-mode-linux | cat - "${JAVA_HOME:?}/release" "$here/build-image.sh" "$here/agent.sh" | sha256sum)"
image="$PWD/${fingerprint:0:12}.img"
if [ -f "$image" ]; then
  echo "$image"
  exit
fi

rm -rf --one-file-system tree ./*.img
packages=(dbus default-jre-headless dmsetup e2fsprogs iproute2 kmod openssh-server procps python3-kazoo sudo systemd-sysv zookeeper)
release="$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)"
# shellcheck disable=SC2016 # apt expands these fields.
apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) main' 'Origin: Debian' 'Identifier: Packages' | sort -u |
  mmdebstrap --variant=apt --include="${packages[*]}" "$release" tree -

mkdir -p tree/java/{DEBIAN,usr/lib/jvm/java-25}
tar -C "$JAVA_HOME" --dereference --exclude=src.zip -c bin conf lib release | tar -C tree/java/usr/lib/jvm/java-25 --no-same-owner -x
printf '%s\n' 'Package: test-java' 'Version: 25' 'Architecture: all' 'Provides: java25-runtime-headless' 'Maintainer: Zookit maintainers' \
  'Description: the JDK that runs the tests' > tree/java/DEBIAN/control
dpkg-deb -Znone --build tree/java tree/java.deb
chroot tree dpkg --install /java.deb
rm -r tree/java tree/java.deb

# Installing this package would start ZooKeeper in every guest.
mkdir tree/packages tree/share
(cd tree/packages && apt-get download zookeeperd)
cp -aT /usr/lib/uml/modules tree/usr/lib/modules
echo zk1 > tree/etc/hostname
printf '%s\n' '127.0.0.1 localhost' '127.0.1.1 zk1' '127.0.1.2 zk2' '127.0.1.3 zk3' > tree/etc/hosts
rm -f tree/etc/resolv.conf

install "$here/agent.sh" tree/usr/local/sbin/test-agent
cat > tree/etc/systemd/system/test-agent.service << 'END'
[Service]
User=root
ExecStart=/usr/local/sbin/test-agent

[Install]
WantedBy=multi-user.target
END
chroot tree systemctl enable test-agent
chroot tree systemctl disable ssh
# These only take time.
chroot tree systemctl mask e2scrub_reap.service getty.target ldconfig.service systemd-logind.service systemd-random-seed.service timers.target

mkfs.ext4 -q -d tree incomplete.img 4G
rm -rf --one-file-system tree
mv incomplete.img "$image"
echo "$image"
