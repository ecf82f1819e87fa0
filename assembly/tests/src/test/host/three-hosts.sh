#!/usr/bin/env bash
# Makes a guest act as the hosts zk1, zk2 and zk3 of an ensemble of Debian's ZooKeeper. zk1 has the packaged services. The others have copies,
# such as zookit2 and zookeeper2, whose names sshd substitutes in the commands for their addresses.
set -eu

for id in 2 3; do
  mkdir "/etc/zookeeper$id"
  cp -RL /etc/zookeeper/conf "/etc/zookeeper$id"
  install -d -o zookeeper -g zookeeper "/var/lib/zookeeper$id"
done
for id in 1 2 3; do
  name="zookeeper${id#1}"
  echo "$id" > "/var/lib/$name/myid"
  printf '%s\n' tickTime=4000 initLimit=30 syncLimit=15 consensus.zab.heartbeatTimeout=0 admin.enableServer=false \
    "dataDir=/var/lib/$name" clientPort=2181 "clientPortAddress=zk$id" server.{1=zk1,2=zk2,3=zk3}:2888:3888 > "/etc/$name/conf/zoo.cfg"
  echo "JAVA_OPTS='-Xmx200m -XX:TieredStopAtLevel=1' ZOOCFG=/etc/$name/conf/zoo.cfg" >> "/etc/$name/conf/environment"
done
dpkg --install /packages/zookeeperd_*.deb

for id in 2 3; do
  sed -E -e "s#(/etc/|NAME=|Provides: *)zookeeper#&$id#" -e 's/^(USER|GROUP)=.*/\1=zookeeper/' /etc/init.d/zookeeper > "/etc/init.d/zookeeper$id"
  chmod +x "/etc/init.d/zookeeper$id"
  sed -E "s#(/var/lib/|StateDirectory=)zookit#&$id#g" /lib/systemd/system/zookit.service > "/etc/systemd/system/zookit$id.service"
  cat >> /etc/ssh/sshd_config << END
Match LocalAddress 127.0.1.$id
  ForceCommand eval "\$(echo "\$SSH_ORIGINAL_COMMAND" | sed -E 's, zook(it|eeper)\$|/etc/zookeeper\\b,&$id,')"
END
done

useradd --create-home --password '*' deployer
echo 'deployer ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/deployer
mkdir -p ~/.ssh
ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
install -D -m 644 ~/.ssh/id_ed25519.pub ~deployer/.ssh/authorized_keys
printf '%s\n' 'User deployer' 'StrictHostKeyChecking accept-new' > ~/.ssh/config
systemctl daemon-reload
systemctl start ssh zookeeper zookeeper2 zookeeper3
