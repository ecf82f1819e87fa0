package io.zookit.assembly.host;

import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The packaged units under systemd. */
@Timeout(3600)
class SystemdUnitIT {
    @Test
    void reportsStartupsAndFailures(@TempDir Path directory) throws Exception {
        Path disk = directory.resolve("data.img");
        try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
            file.setLength(1L << 30);
        }
        try (PackageScenario host = new PackageScenario(directory, disk)) {
            host.step("install", "install_package current");
            checkStartup(host);
            checkJournalAndHeapDumps(host);
            checkVolumes(host);
        }
    }

    private static void checkStartup(PackageScenario host) throws Exception {
        host.step("an invalid configuration fails the start", """
                echo initLimit=never >> /etc/zookit/zoo.cfg
                fails systemctl start zookit
                unit_has ActiveState failed
                warned initLimit
                """);
        host.step("a start outlasts its timeout, and needs no quorum", """
                reset_service
                printf '%s\\n' server.{1=zk1,2=zk2,3=zk3}:2888:3888 >> /etc/zookit/zoo.cfg
                install -d -o zookit /var/lib/zookit/data
                echo 1 > /var/lib/zookit/data/myid
                # The startup blocks until this pipe supplies the logging configuration.
                mkfifo /etc/zookit/appenders.xml
                echo '<configuration><include file="/etc/zookit/appenders.xml"/></configuration>' > /etc/zookit/logback.xml
                override TimeoutStartSec=30
                timeout 40 systemctl start zookit || test $? = 124
                unit_has SubState start
                echo '<included/>' | timeout 300 tee /etc/zookit/appenders.xml
                systemctl start zookit
                unit_has NRestarts 0
                reports zk1 'not currently serving'
                """);
        host.step("the gateway reports its startup", """
                echo 'GATEWAY_OPTIONS=--servers zk1:2181 --port 2182' > /etc/zookit/gateway.env
                systemctl start zookit-gateway
                : < /dev/tcp/127.0.0.1/2182
                systemctl stop zookit-gateway
                journalctl --sync
                journalctl --unit zookit-gateway --priority info..info | grep 'Gateway is ready'
                """);
    }

    private static void checkJournalAndHeapDumps(PackageScenario host) throws Exception {
        host.step("the journal has the priorities of a custom logback.xml", """
                reset_service
                echo noSuchKey=1 >> /etc/zookit/zoo.cfg
                sed 's/%d{ISO8601}/custom/' /opt/zookit/conf/logback.xml > /etc/zookit/logback.xml
                systemctl start zookit
                reports zk1 standalone
                warned '^custom.*WARN.*noSuchKey'
                fails warned -v WARN
                """);
        host.step("a restart loop leaves one heap dump", """
                client 'for i in range(40): zk.create("/large", bytes(1000000), sequence=True)'
                override Environment=ZK_SERVER_HEAP=32
                fails systemctl restart zookit
                eventually unit_has NRestarts '[2-9]'
                warned OutOfMemoryError
                test "$(find /var/lib/zookit -name '*.hprof*')" = /var/lib/zookit/zookit.hprof
                """);
    }

    private static void checkVolumes(PackageScenario host) throws Exception {
        host.step("the server does not start without a volume", """
                reset_service
                for volume in data log; do
                  echo "none /var/lib/zookit/$volume tmpfs noauto,size=invalid" > /etc/fstab
                  systemctl daemon-reload
                  systemctl start zookit 2>&1 | grep 'dependency job'
                done
                """);
        host.step("a full disk is reported once, and needs no restart", """
                : > /etc/fstab
                reset_service
                mkfs.ext4 -q -m 0 /dev/ubdb
                mount --mkdir /dev/ubdb /var/lib/zookit/data
                chown zookit /var/lib/zookit/data
                systemctl start zookit
                client 'for i in range(20): zk.create(f"/{i}")'
                fails fallocate --length 1G /var/lib/zookit/data/filler
                fails cp /dev/zero /var/lib/zookit/data/filler-2
                client 'zk.delete("/0")'
                eventually warned 'Cannot save a value'
                for i in {1..9}; do client "zk.delete('/$i')"; done
                test "$(warned -c 'Cannot save a value')" = 1
                fails warned -e 'restart the server' -e INFO
                rm /var/lib/zookit/data/filler*
                eventually client 'zk.create("/freed")'
                unit_has NRestarts 0
                """);
    }
}
