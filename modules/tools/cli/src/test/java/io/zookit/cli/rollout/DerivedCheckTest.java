package io.zookit.cli.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DerivedCheckTest {
    private static void assertDerived(String start, String check) {
        assertEquals(Optional.of(check), DerivedCheck.of(start), start);
    }

    @Test
    void theCheckKeepsTheHostUserEnvironmentAndFileOfTheScript() {
        assertDerived("zkServer.sh start", "zkTool.sh check-config --skip-data-size");
        assertDerived(
                "ssh -p 22 -oBatchMode=yes \"$ZK_HOST\" sudo -n -u zk env A=b /z/bin/zkServer.sh start /etc/zoo.cfg",
                "ssh -p 22 -oBatchMode=yes \"$ZK_HOST\" sudo -n -u zk env A=b /z/bin/zkTool.sh check-config --skip-data-size /etc/zoo.cfg");
        assertDerived(
                "ssh $ZK_HOST 'sudo /z/bin/zkServer.sh --config /etc/z start'",
                "ssh $ZK_HOST 'sudo /z/bin/zkTool.sh --config /etc/z check-config --skip-data-size'");
        assertDerived(
                "ssh $ZK_HOST \"/z/zkServer.sh start /etc/$ZK_PORT.cfg\"",
                "ssh $ZK_HOST \"/z/zkTool.sh check-config --skip-data-size /etc/$ZK_PORT.cfg\"");
        assertDerived(
                "ZOO_LOG_DIR=\"/my logs\" \"/my bin/zkServer.sh\" start \"$ZK_PORT/zoo.cfg\"",
                "ZOO_LOG_DIR=\"/my logs\" \"/my bin/zkTool.sh\" check-config --skip-data-size \"$ZK_PORT/zoo.cfg\"");
        assertDerived(
                "bin/zkServer.sh --config /etc/z start one.cfg",
                "bin/zkTool.sh --config /etc/z check-config --skip-data-size /etc/z/one.cfg");
    }

    @Test
    void theUnitsConfigurationIsCheckedWithoutItsData(@TempDir Path directory) throws Exception {
        String check = "host sudo /opt/zookit/bin/zkTool.sh --config %s check-config --config-only\n";
        for (String quote : List.of("", "'", "\"")) {
            String start = "ssh host " + quote + "sudo systemctl start zookit.service" + quote;
            String unit = "Environment=ZOOCFGDIR=" + directory + " JMXDISABLE=true";
            for (String members : List.of(" server.1=a:2888:3888", "dynamicConfigFile=members")) {
                Files.writeString(directory.resolve("zoo.cfg"), members);
                assertEquals(check.formatted(directory), remoteCheck(start, unit, true));
            }
            Files.writeString(directory.resolve("zoo.cfg"), "admin.serverPort=8080");
            String standalone = remoteCheck(start, unit, false);
            assertTrue(standalone.contains("standalone") && new CheckResult(2, standalone).isConclusive(), standalone);
            String unknown = remoteCheck(start, "Environment=", false);
            assertTrue(unknown.strip().endsWith("cannot read ZOOCFGDIR from the unit zookit"), unknown);
            assertFalse(new CheckResult(2, unknown).isConclusive());
        }
    }

    @Test
    void aUnitThatMaySelectAnotherFileIsNotChecked(@TempDir Path directory) throws Exception {
        Path heap = Files.writeString(directory.resolve("heap.env"), "ZK_SERVER_HEAP=500\n");
        Path overriding = Files.writeString(directory.resolve("zk.env"), "ZOOCFGDIR=/etc/zk\n");
        String unit = "Environment=ZOOCFGDIR=/etc/zk-1\nEnvironmentFiles=" + heap + " (ignore_errors=no)";
        for (String quote : List.of("", "'", "\"")) {
            String start = "ssh host " + quote + "sudo systemctl start zookit" + quote;
            assertTrue(remoteCheck(start, unit, true).contains("--config /etc/zk-1 check-config"));
            for (Path file : List.of(overriding, directory.resolve("missing.env"))) {
                String output = remoteCheck(start, unit + "\nEnvironmentFiles=" + file + " (ignore_errors=yes)", false);
                assertTrue(output.contains("EnvironmentFile " + file), output);
                assertFalse(new CheckResult(2, output).isConclusive());
            }
            assertEquals(
                    "the unit zookit sets ZOOCFG\n",
                    remoteCheck(start, "Environment=ZOOCFGDIR=/etc/zk ZOOCFG=one.cfg", false));
        }
    }

    /** Runs the derived check with a shell function in place of ssh, which prints the call of zkTool.sh, and returns the output. */
    private static String remoteCheck(String start, String unitEnvironment, boolean succeeds) throws Exception {
        String ssh = "sudo() { \"$@\"; }; systemctl() { echo '" + unitEnvironment + "'; }; "
                + "ssh() { case $* in *zkTool.sh*) echo \"$*\" ;; *) shift; eval \"$*\" ;; esac; }; ";
        Process shell = new ProcessBuilder(
                        "sh", "-c", ssh + DerivedCheck.of(start).orElseThrow())
                .redirectErrorStream(true)
                .start();
        assertEquals(succeeds, shell.waitFor() == 0);
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void aCommandThatMayHaveOtherEffectsIsNotRunEarly() {
        for (String start : List.of(
                "",
                "zkTool.sh convert files:/d mapdb:/d && zkServer.sh start",
                "ssh h 'convert.sh; zkServer.sh start'",
                "convert.sh\nzkServer.sh start",
                "A=$(convert.sh) zkServer.sh start",
                "zkServer.sh start > /var/log/zk",
                "ssh h docker run --name zookit image zkServer.sh start",
                "ssh h \"wrapper /bin/zkServer.sh start\"",
                "wrapper /bin/zkServer.sh start",
                "my-zkServer.sh start",
                "zkServer.sh start other.cfg",
                "systemctl start zookit@2")) {
            assertEquals(Optional.empty(), DerivedCheck.of(start), start);
        }
    }

    @Test
    void anUnusableJavaFailsTheCheckButAnUnreachableHostDoesNot() {
        assertTrue(new CheckResult(0, "a server would start\n").isConclusive());
        assertTrue(new CheckResult(1, "Error: Zookit needs Java 25 or later, but /usr/bin/java has version 21.0.1.\n")
                .isConclusive());
        assertTrue(new CheckResult(1, "Error occurred during initialization of VM\n").isConclusive());
        assertFalse(new CheckResult(255, "ssh: connect to host a port 22: Connection refused\n").isConclusive());
        assertFalse(new CheckResult(1, "sudo: a password is required\n").isConclusive());
    }
}
