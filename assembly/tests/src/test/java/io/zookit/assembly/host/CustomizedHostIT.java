package io.zookit.assembly.host;

import static io.zookit.assembly.host.PackageScenario.MIGRATION;
import static io.zookit.assembly.host.PackageScenario.manual;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The package on a host that differs from Debian's defaults. */
@Timeout(3600)
class CustomizedHostIT {
    @Test
    void migratesAndStarts(@TempDir Path directory) throws Exception {
        try (PackageScenario host = new PackageScenario(directory)) {
            host.step("install", "install_package current");
            checkMigration(host);
            checkStartup(host);
        }
    }

    private static void checkMigration(PackageScenario host) throws Exception {
        host.step("Zookit is started by hand, with a separate log and a private configuration", """
                cd /etc/zookeeper/conf
                printf '%s\\n' '' dataDir=/var/lib/zookeeper 'dataLogDir = /var/log/zookeeper/' admin.enableServer=false preAllocSize=1024 >> zoo.cfg
                echo 1 > myid
                echo 'ZOO_CLASS_ARCHIVE=none UNRELATED=/mnt/var/lib/zookeeper:/var/log/zookeeper-gc' > java.env
                chgrp zookeeper . zoo.cfg
                chmod o= . zoo.cfg
                dpkg --install /packages/zookeeperd_*.deb
                client 'zk.create("/apache")'
                systemctl stop zookeeper
                runuser -u zookeeper -- /opt/zookit/bin/zkServer.sh --config /etc/zookeeper/conf start
                client 'zk.create("/apache/zookit")'
                mkdir -p /var/lib/zookit/log/lost+found
                """);
        host.step("the move keeps the log and the permissions", manual(MIGRATION, "move-from-debian.sh") + """
                fails pgrep -u zookeeper
                dpkg --purge zookeeperd zookeeper
                client 'zk.create("/apache/zookit/moved")'
                grep /mnt/var/lib/zookeeper:/var/log/zookeeper-gc /etc/zookit/java.env
                test "$(stat -c %a /etc/zookit /etc/zookit/zoo.cfg | xargs)" = '750 640'
                """);
    }

    private static void checkStartup(PackageScenario host) throws Exception {
        host.step("systemd-notify loses its messages, as it may before version 246", """
                printf '%s\\n' '#!/bin/sh' 'test "$1" != --no-block' > /usr/local/bin/systemd-notify
                chmod +x /usr/local/bin/systemd-notify
                systemctl restart zookit
                client 'zk.get("/apache/zookit/moved")'
                """);
        host.step("a drop-in forks, and another user has the directory of the reload socket", """
                systemctl stop zookit
                rm -rf /usr/local/bin/systemd-notify /tmp/zookit-zookit
                install -d -o nobody -m 777 /tmp/zookit-zookit
                override Type=forking TimeoutStartSec=300 ExecStart= 'ExecStart=/opt/zookit/bin/zkServer.sh start'
                systemctl start zookit
                client 'zk.get("/apache/zookit/moved")'
                eventually grep -r 'Cannot create the socket for local reloads' /var/lib/zookit/logs
                rmdir /tmp/zookit-zookit
                """);
        host.step("a name that does not resolve fails the start, which systemd repeats", """
                reset_service
                printf '%s\\n' server.{1=late,2=zk2,3=zk3}:2888:3888 clientPortAddress=late >> /etc/zookit/zoo.cfg
                install -d -o zookit /var/lib/zookit/data
                echo 1 > /var/lib/zookit/data/myid
                fails systemctl start zookit
                echo 127.0.1.1 late >> /etc/hosts
                eventually unit_has ActiveState active
                """);
    }
}
