package io.zookit.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares how both servers interpret complete configuration files that use the constructs found in published ones. */
@Tag("slow")
class SettingFilesTest {
    /** The keys whose defaults differ intentionally (see docs/reference/compatibility.md). No test file sets them. */
    private static final Set<String> OTHER_DEFAULTS =
            Set.of("sslQuorumReloadCertFiles", "ssl.quorum.allowReverseDnsLookup");

    private static final String LIMITS = "tickTime=2000\ninitLimit=10\nsyncLimit=5\n";
    private static final String THREE =
            LIMITS + "server.1=127.0.0.1:2888:3888\nserver.2=zk2.invalid:2888:3888\nserver.3=zk3.invalid:2888:3888\n";

    @TempDir
    private Path directory;

    private final Map<String, FileDeviation> deviations = new TreeMap<>();

    /** Writes a file with its own data directory, in which the server id is 1. */
    private void file(String name, String lines) throws IOException {
        file(name, lines, StandardCharsets.UTF_8);
    }

    private void file(String name, String lines, Charset encoding) throws IOException {
        Path data = Files.createDirectories(directory.resolve("data").resolve(name));
        if (!lines.contains("# without a number")) {
            Files.writeString(data.resolve("myid"), "1\n");
        }
        Files.write(
                directory.resolve(name + ".cfg"),
                lines.replace("DATA", data.toString()).getBytes(encoding));
    }

    private void file(FileDeviation deviation, String name, String lines) throws IOException {
        file(name, lines);
        deviations.put(name + ".cfg", deviation);
    }

    private void writeServersAlone() throws IOException {
        file("plain", "tickTime=2000\ndataDir=DATA\nclientPort=2181\nmaxClientCnxns=0\nadmin.enableServer=false\n");
        file("no-data-directory", "tickTime=2000\nclientPort=2181\n");
        file("relative", "dataDir=./data\ndataLogDir=./data/logs\nclientPort=2181\n");
        file("never-filled-in", "tickTime=TICKTIME\ndataDir=DATADIR\nclientPort=CLIENTPORT\n");
        file(
                "indented",
                "  clientPort=2181\n\tautopurge.purgeInterval=24\n dataDir = DATA\nautopurge.snapRetainCount: 30\n");
        file("twice", "dataDir=/elsewhere\ntickTime=1000\nclientPort=2181\ndataDir=DATA\ntickTime=3000\n");
        file("without-limits", "dataDir=DATA\nclientPort=2181\nmaxClientCnxns=-1\nautopurge.purgeInterval=-1\n");
        file("unsafe", "dataDir=DATA\nclientPort=2181\nforceSync=no\nskipACL=yes\nleaderServes=no\n");
        file("other-words", "dataDir=DATA\nclientPort=2181\nforceSync=false\nskipACL=true\nextendedTypesEnabled=yes\n");
        file(
                "odd-numbers",
                "dataDir=DATA\nclientPort=2181\npreAllocSize=64M\nsnapCount=0x100\nglobalOutstandingLimit=many\n");
        file("quoted", "dataDir=\"DATA\"\nclientPort=2181\n");
        file("windows", "dataDir=D:\\zookeeper\\data\nclientPort=2181\n");
        file("placeholder", "dataDir=${base}/data\nclientPort=2181\n");
        file("remark-behind-path", "dataDir=DATA # snapshots\nclientPort=2181\n");
        file("remark-behind-number", "dataDir=DATA\nclientPort=2181 # for clients\n");
        file("no-break-blank", "dataDir=DATA\nclientPort=2181\u00a0\n");
        file("link", "../conf/zoo.cfg");
        file("umlauts", "dataDir=DATA/f\u00fcr\nclientPort=2181\r\n# \u00dcbrigens\r\n");
        file("chinese", "# \u6570\u636e\u76ee\u5f55\r\ndataDir=DATA\r\nclientPort=2181\r\n", Charset.forName("GBK"));
        file("timeouts", "dataDir=DATA\nclientPort=2181\ntickTime=2000\nminSessionTimeout=50000\n");
        file(
                FileDeviation.PROPERTIES_WITHOUT_PREFIX,
                "packets",
                "dataDir=DATA\nclientPort=2181\njute.maxbuffer=4194304\n");
        file("tls", "dataDir=DATA\nclientPort=2181\nsecureClientPort=2281\n");
        file("tls-alone", "dataDir=DATA\nsecureClientPort=2281\nsecureClientPortAddress=127.0.0.1\n");
        file("tls-without-port", "dataDir=DATA\nclientPort=2181\nsecureClientPortAddress=127.0.0.1\n");
        file("tls-between-servers", LIMITS + "dataDir=DATA\nclientPort=2181\nsslQuorum=true\n" + THREE);
        file(FileDeviation.MARKED_ENCODINGS, "mark", "\ufefftickTime=2000\ndataDir=DATA\nclientPort=2181\n");
    }

    private void writeMembers() throws IOException {
        file("three", "dataDir=DATA\nclientPort=2181\n4lw.commands.whitelist=srvr, mntr\n" + THREE);
        file("three-without-a-number", "# without a number\ndataDir=DATA\nclientPort=2181\n" + THREE);
        file(
                "observer",
                "dataDir=DATA\nclientPort=2181\npeerType=observer\n" + THREE
                        + "server.4=zk4.invalid:2888:3888:observer\n");
        file("groups", "dataDir=DATA\nclientPort=2181\ngroup.1=1:2:3\nweight.1=1\nweight.3=2\n" + THREE);
        file("weights-alone", "dataDir=DATA\nclientPort=2181\nweight.1=3\n" + THREE);
        file("in-no-group", "dataDir=DATA\nclientPort=2181\ngroup.1=1:2\n" + THREE);
        file("one-line", "dataDir=DATA\nclientPort=2181\nserver.1=localhost:2888:3888\n");
        file("one-line-with-port", "dataDir=DATA\nserver.1=127.0.0.1:2888:3888;2181\n");
        file("one-line-narrower", "dataDir=DATA\nclientPort=2181\nserver.1=127.0.0.1:2888:3888;127.0.0.1:2181\n");
        file("one-line-other-port", "dataDir=DATA\nclientPort=2182\nserver.1=127.0.0.1:2888:3888;2181\n");
        file(
                "never-alone",
                LIMITS + "dataDir=DATA\nclientPort=2181\nstandaloneEnabled=false\nserver.1=127.0.0.1:2888:3888\n");
        file("address-without-port", "dataDir=DATA\nclientPortAddress=127.0.0.1\nserver.1=127.0.0.1:2888:3888;2181\n");
        file("empty-address", "dataDir=DATA\nclientPort=2181\nclientPortAddress=\n");
        file(
                "empty-address-and-line",
                "dataDir=DATA\nclientPort=2181\nclientPortAddress=\nserver.1=127.0.0.1:2888:3888;2181\n");
        file(
                "self-everywhere",
                LIMITS + "dataDir=DATA\nclientPort=2181\nserver.1=0.0.0.0:2888:3888\nserver.2=192.0.2.2:2888:3888\n");
        file(
                "ipv6",
                LIMITS
                        + "dataDir=DATA\nserver.1=[::]:2888:3888;2181\nserver.2=[2001:db8:0:0:0:0:0:2]:2888:3888;2181\n");
        file("no-limits", "dataDir=DATA\nclientPort=2181\nserver.1=127.0.0.1:1:2\nserver.2=127.0.0.1:3:4\n");
        file("half-a-line", LIMITS + "dataDir=DATA\nclientPort=2181\nserver.1=127.0.0.1\nserver.2=127.0.0.1:3:4\n");
        file("members-missing", "dataDir=DATA\ndynamicConfigFile=" + directory.resolve("none") + "\n");
        Path members =
                Files.writeString(directory.resolve("members"), "server.1=127.0.0.1:2888:3888:participant;2181\n");
        file("members-elsewhere", "dataDir=DATA\ndynamicConfigFile=" + members + "\n");
        file("members-in-both", "dataDir=DATA\nserver.1=127.0.0.1:2888:3888\ndynamicConfigFile=" + members + "\n");
        file(
                FileDeviation.BLANKS_BEHIND_SERVER_LINES,
                "blanks",
                "dataDir=DATA\nclientPort=2181\n" + THREE.replace("3888\n", "3888 \n"));
        file(
                FileDeviation.SEVERAL_ADDRESSES,
                "addresses",
                "dataDir=DATA\nclientPort=2181\nmultiAddress.enabled=true\nserver.1=127.0.0.1:1:2|127.0.0.2:1:2\n");
        file(
                FileDeviation.CLIENTS_OF_A_SERVER_ALONE,
                "line-without-a-number",
                "# without a number\ndataDir=DATA\nclientPort=2181\nserver.1=127.0.0.1:2888:3888;127.0.0.1:2181\n");
    }

    @Test
    void bothServersInterpretEachFileTheSame() throws Exception {
        writeServersAlone();
        writeMembers();
        List<SettingsComparison.Differing> differing = SettingsComparison.compare(directory).stream()
                .filter(each -> !OTHER_DEFAULTS.contains(each.key()))
                .toList();
        assertEquals(
                List.of(),
                differing.stream()
                        .filter(each -> !deviations.containsKey(each.file()))
                        .toList());
        Map<String, String> seen = new TreeMap<>();
        differing.forEach(each -> seen.put(each.file(), each.key()));
        assertEquals(deviations.keySet(), seen.keySet(), "a deviation that is none any more");
    }
}
