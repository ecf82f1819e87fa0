#!/usr/bin/env bash
# Sourced by each step of a test of the package, in the guest.
export DEBIAN_FRONTEND=noninteractive PATH="$PATH:/opt/zookit/bin" JVMFLAGS=-XX:TieredStopAtLevel=1

# Installs the package "current" or "previous" without its class archive, which takes minutes in a guest.
install_package() {
  mkdir -p /opt/zookit
  echo 1 > /opt/zookit/classes.jsa.busy
  dpkg --install "/share/$1.deb"
}

# Unlike "!", this ends a script under "set -e".
fails() {
  if "$@"; then return 1; fi
}

eventually() {
  local deadline=$((SECONDS + 300))
  until "$@"; do
    ((SECONDS < deadline)) || return 1
    sleep 2
  done
}

# Arguments: a host, and a regular expression for its response to srvr.
reports() {
  local response=""
  { printf srvr >&3 && read -r -d '' -t 60 -u 3 response; } 3<> "/dev/tcp/$1/2181" || true
  [[ "$response" =~ $2 ]]
} 2> /dev/null

# Runs Python statements in which zk is a client of zk1.
client() {
  eventually reports zk1 Mode:
  python3 -c "from kazoo.client import KazooClient; zk = KazooClient('zk1', 40); zk.start(120)
$1
zk.stop()"
}

# Replaces the lines of the section Service in the test's drop-in.
override() {
  mkdir -p /etc/systemd/system/zookit.service.d
  printf '%s\n' '[Service]' "$@" > /etc/systemd/system/zookit.service.d/override.conf
  systemctl daemon-reload
}

unit_has() {
  [[ "$(systemctl show --value --property "$1" zookit)" =~ ^($2)$ ]]
}

# Searches the server's warnings and errors with the arguments of grep.
warned() {
  journalctl --sync
  journalctl --identifier zkServer.sh --priority warning --output cat | grep "$@"
}

# Stops the server, and restores the state after the installation.
reset_service() {
  systemctl stop zookit
  rm -rf /etc/systemd/system/zookit.service.d /etc/zookit/* /var/lib/zookit/*
  cp /share/zoo.cfg /etc/zookit
  systemctl daemon-reload
  journalctl --quiet --rotate --vacuum-size=1
}
