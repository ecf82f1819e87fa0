package io.zookit.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.MembershipText;
import io.zookit.wire.Quorum;
import io.zookit.wire.ServerLine;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.flexible.QuorumHierarchical;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.apache.zookeeper.server.quorum.flexible.QuorumVerifier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the parser of server lines and the quorum rule with Apache's. All hosts are literals, because Apache resolves them. */
class MembershipComparisonTest {
    private static final String REJECTED = "rejected";
    private static final List<String> ROLES = List.of("", ":", ":observer", ":Participant", ":OBSERVER:", ":voter");

    @BeforeAll
    static void allowSeveralAddresses() {
        System.setProperty(QuorumPeer.CONFIG_KEY_MULTI_ADDRESS_ENABLED, "true");
    }

    @AfterAll
    static void restoreTheDefault() {
        System.clearProperty(QuorumPeer.CONFIG_KEY_MULTI_ADDRESS_ENABLED);
    }

    @Test
    void bothParsersAcceptAndWriteTheSameLines() {
        List<String> lines = List.of("0.0.0.0", "127.0.0.1", "[0:0:0:0:0:0:0:1]", "[0:0:0:0:0:0:0:1");
        lines = append(
                lines, List.of("", ":1", ":1:2", ":01:+2", ":0:65535", ":1:65536", ":-1:2", "::2", ":0x1:2", ":1:2:3"));
        lines = append(lines, ROLES);
        List<String> second = append(List.of("|127.0.0.2:3:4"), ROLES);
        second.addAll(List.of("", "|", "|127.0.0.2"));
        lines = append(lines, second);
        lines = append(
                lines,
                List.of(
                        "",
                        ";",
                        ";5",
                        ";5;",
                        ";127.0.0.1:5",
                        ";[0:0:0:0:0:0:0:0]:5",
                        ";x",
                        ";127.0.0.1:5:6",
                        ";70000"));
        int accepted = 0;
        for (String line : lines) {
            String expected = apache(line);
            assertEquals(expected, zookit(line), line);
            accepted += expected.equals(REJECTED) ? 0 : 1;
        }
        assertTrue(accepted > 1_000, accepted + " lines are valid");
    }

    private static List<String> append(List<String> prefixes, List<String> suffixes) {
        List<String> all = new ArrayList<>();
        prefixes.forEach(prefix -> suffixes.forEach(suffix -> all.add(prefix + suffix)));
        return all;
    }

    private static String apache(String line) {
        try {
            return "server.1=" + new QuorumPeer.QuorumServer(1, line);
        } catch (ConfigException | IllegalArgumentException invalid) {
            return REJECTED;
        }
    }

    private static String zookit(String line) {
        try {
            return ServerLine.parse(1, line).toString();
        } catch (MembershipFormatException invalid) {
            return REJECTED;
        }
    }

    @Test
    void bothRulesAcceptTheSameQuorums() throws Exception {
        for (int seed = 0; seed < 200; seed++) {
            MembershipText text = membership(new Random(seed), seed % 4 != 0);
            Properties lines = new Properties();
            lines.load(new StringReader(text.toString()));
            QuorumVerifier apache = text.groups().isEmpty() ? new QuorumMaj(lines) : new QuorumHierarchical(lines);
            MembershipText parsed = MembershipText.parse(apache.toString());
            Quorum quorum = Quorum.of(new TreeSet<>(parsed.servers().keySet()), parsed.groups(), parsed.weights());
            for (int mask = 0; mask < 1 << text.servers().size(); mask++) {
                int bits = mask;
                Set<Long> running = new HashSet<>(text.servers().keySet());
                running.removeIf(id -> (bits >> id.intValue() & 1) == 0);
                assertEquals(apache.containsQuorum(running), quorum.contains(running), "seed " + seed + ", " + running);
            }
        }
    }

    private static MembershipText membership(Random random, boolean grouped) {
        MembershipText text = new MembershipText(0, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        for (long id = random.nextInt(7); id >= 0; id--) {
            text.servers().put(id, ServerLine.parse(id, "127.0.0.1:1:2"));
            if (grouped) {
                text.groups()
                        .computeIfAbsent(random.nextLong(3), group -> new ArrayList<>())
                        .add(id);
                text.weights().put(id, random.nextLong(4));
            }
        }
        return text;
    }
}
