package io.zookit.assembly.host;

import static io.zookit.assembly.host.PackageScenario.MIGRATION;
import static io.zookit.assembly.host.PackageScenario.manual;

import io.zookit.assembly.fixture.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The life of the Debian package, with the commands of the manual. */
@Timeout(3600)
class PackageIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void replacesDebiansZooKeeperAndIsPurged() throws Exception {
        try (PackageScenario host = new PackageScenario(directory)) {
            host.step(
                    "install both packages",
                    """
                    apt install /share/current.deb
                    test -s /opt/zookit/classes.jsa
                    unit_has ActiveState inactive
                    dpkg --install /packages/zookeeperd_*.deb
                    client 'zk.create("/apache")'
                    runuser -u zookeeper -- zkTool.sh --config /etc/zookeeper/conf check-config --config-only
                    """,
                    "NOTE a reboot may delete",
                    "NOTE apt purge zookeeper would delete /etc/zookeeper/conf/zoo.cfg");
            host.step(
                    "switch the service",
                    manual(MIGRATION, "User=zookeeper") + manual(MIGRATION, "&& systemctl disable"));
            host.step("a restart keeps the data in /tmp", """
                    client 'zk.create("/apache/zookit")'
                    systemctl restart zookit
                    reports zk1 zookit
                    client 'zk.get("/apache/zookit")'
                    """);
            host.step("remove ZooKeeper", manual(MIGRATION, "move-from-debian.sh") + manual(MIGRATION, "apt purge"));
            host.guest().reboot();
            host.step("the data survives the purge and a reboot", """
                    test ! -e /tmp/zookeeper
                    fails id zookeeper
                    client 'zk.create("/apache/zookit/rebooted")'
                    unit_has User zookit
                    """);
            host.step("remove and purge", """
                    apt remove zookit
                    fails pgrep java
                    test -f /etc/zookit/zoo.cfg
                    apt purge zookit
                    test ! -e /etc/zookit/zoo.cfg
                    test -z "$(find /opt /etc/systemd /lib/systemd -path '*zookit*' ! -type d)"
                    """);
            host.step("a new installation finds the data", """
                    install_package current
                    systemctl start zookit
                    client 'zk.get("/apache/zookit/rebooted")'
                    """);
        }
    }

    @Test
    void upgradesThePreviousReleaseWithItsDataAndDropIns() throws Exception {
        try (PackageScenario host = new PackageScenario(directory)) {
            Files.copy(Release.previous().debianPackage(), host.guest().share().resolve("previous.deb"));
            host.step("a drop-in calls the script", """
                    install_package previous
                    override ExecStart= 'ExecStart=/opt/zookit/bin/zkServer.sh --config /etc/zookit start-foreground'
                    echo 4lw.commands.whitelist=srvr >> /etc/zookit/zoo.cfg
                    systemctl enable --now zookit
                    client 'zk.create("/old")'
                    old="$(systemctl show --value --property MainPID zookit)"
                    install_package current
                    reports zk1 standalone
                    fails unit_has MainPID "$old"
                    unit_has Type notify
                    unit_has UnitFileState enabled
                    grep whitelist /etc/zookit/zoo.cfg
                    client 'zk.get("/old")'
                    """);
            host.step("an upgrade fails if the server does not start", """
                    echo initLimit=never >> /etc/zookit/zoo.cfg
                    fails install_package current
                    unit_has ActiveState failed
                    cp /share/zoo.cfg /etc/zookit
                    dpkg --configure zookit
                    """);
            // The unit of releases up to 1.2.0 had a private /tmp, which the drop-in imitates.
            String inPrivateTmp = """
                    reset_service
                    install_package previous
                    sed -i 's|^dataDir=.*|dataDir=/tmp/zookeeper|' /etc/zookit/zoo.cfg
                    override PrivateTmp=yes
                    systemctl start zookit
                    client 'zk.create("/private")'
                    rm /etc/systemd/system/zookit.service.d/override.conf
                    old="$(systemctl show --value --property MainPID zookit)"
                    install_package current
                    """;
            host.step("the data is in the private /tmp", inPrivateTmp + """
                    fails unit_has MainPID "$old"
                    unit_has ActiveState active
                    client 'zk.get("/private")'
                    """, "a reboot may delete the data in");
            host.step(
                    "the host's /tmp has that directory too", """
                    systemctl stop zookit
                    rm -rf /tmp/zookeeper /tmp/zookit-data.*
                    mkdir /tmp/zookeeper
                    """ + inPrivateTmp + """
                    unit_has MainPID "$old"
                    client 'zk.create("/private/later")'
                    systemctl stop zookit
                    mv /tmp/zookit-data.*/tmp/zookeeper /var/lib/zookit/data
                    cp /share/zoo.cfg /etc/zookit
                    systemctl start zookit
                    client 'zk.get("/private/later")'
                    """, "the server was not restarted");
        }
    }

    @Test
    void runsTheSecureSetupAcrossAReboot() throws Exception {
        try (PackageScenario host = new PackageScenario(directory)) {
            host.step(
                    "set up a member",
                    """
                    install_package current
                    cd ~
                    zkSetup.sh ensemble zk1
                    cd ensemble/server-1
                    """ + manual("docs/operate/secure-setup.md", "useradd") + """
                    unit_has FragmentPath '(/usr)?/lib/.*'
                    cd ~
                    zkSetup.sh protect
                    """,
                    "/ is now read-only for applications");
            host.guest().reboot();
            host.step("the member serves after a reboot", """
                    eventually unit_has ActiveState active
                    source ~/ensemble/operator/env.sh
                    zkCli.sh getAcl / | grep -x ': r'
                    systemctl reload zookit
                    """);
        }
    }

    @Test
    void takesOverAnEnsembleThroughSshAndSystemctl() throws Exception {
        String takeover = manual(MIGRATION, "--stop-apache").strip() + " --yes --skip-data-size";
        String dropIn = manual(MIGRATION, "User=zookeeper");
        try (PackageScenario host = new PackageScenario(directory)) {
            host.step("start ZooKeeper", """
                    install_package current
                    bash /share/three-hosts.sh
                    for host in zk1 zk2 zk3; do eventually reports $host 'leader|follower'; done
                    client 'zk.create("/apache")'
                    """);
            host.step(
                    "check the members",
                    manual(MIGRATION, "--check-zookit"),
                    "would delete /var/lib/zookeeper,",
                    "Nothing was changed");
            host.step(
                    "an interrupted run has started a unit without the drop-in",
                    """
                    echo clientPortAddress=zk1 >> /etc/zookit/zoo.cfg
                    systemctl stop zookeeper
                    systemctl start zookit
                    for host in zk2 zk3; do eventually reports $host 'leader|follower'; done
                    fails %s
                    unit_has ActiveState inactive
                    reports zk1 follower
                    rm -r /var/lib/zookit/data
                    """.formatted(takeover),
                    "\na server would start standalone",
                    "No member was stopped");
            for (String suffix : new String[] {"", "2", "3"}) {
                host.step("add a drop-in", dropIn.replaceAll("/zook(it|eeper)", "$0" + suffix));
            }
            host.step(
                    "migrate",
                    takeover + "\nclient 'zk.create(\"/apache/zookit\")'",
                    "\na server would start with it",
                    "All members run Zookit");
            host.step("migrate back", takeover + """
                     --back
                    fails systemctl is-active zookit zookit2 zookit3
                    client 'zk.get("/apache/zookit")'
                    """, "All members run Apache ZooKeeper");
            host.step("move a member out of ZooKeeper's directories", manual(MIGRATION, "move-from-debian.sh") + """
                    client 'zk.create("/apache/zookit/moved")'
                    reports zk1 'zookit.*follower'
                    test ! -L /var/lib/zookit/data/myid
                    fails grep /zookeeper /etc/zookit/zoo.cfg
                    """);
        }
    }
}
