package io.zookit.cli.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.common.ToolException;
import io.zookit.cli.data.ResyncTarget.Agreement;
import io.zookit.cli.data.ResyncTarget.Lines;
import io.zookit.config.Config;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Health;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.MembershipRules.Source;
import io.zookit.wire.MembershipText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResyncTargetTest {
    private static final String START = "Start the server. It copies the data from the leader.";

    @TempDir
    Path directory;

    private static String lines(String... hosts) {
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < hosts.length; index++) {
            text.append("server." + (index + 1) + "=" + hosts[index] + ":2888:3888\n");
        }
        return text.toString();
    }

    /** Returns the target for server 1. */
    private ResyncTarget target(String configured, String running, boolean isVerified) throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        String settings =
                "reconfigEnabled=true\ninitLimit=5\nsyncLimit=2\nclientPort=2181\nstandaloneEnabled=false\ndataDir="
                        + directory;
        Config config = Config.parse("zoo.cfg", configured + settings, Map.of());
        Lines kind = isVerified
                ? ResyncTarget.kindOf(EnsembleConfig.parse(running).orElseThrow(), config)
                : Lines.UNVERIFIED;
        return new ResyncTarget(config, MembershipText.parse(running), kind, 1, Set.of(), Agreement.CONFIRMED);
    }

    private List<String> nextSteps(String configured, String running, boolean isVerified) throws IOException {
        StringWriter out = new StringWriter();
        target(configured, running, isVerified).printNextSteps("zoo.cfg", new PrintWriter(out));
        return out.toString().lines().toList();
    }

    private static Member voterWithoutDigest(long id, String report) {
        return new Member(
                id,
                null,
                MemberState.SERVING,
                null,
                CertificateFault.NONE,
                true,
                false,
                true,
                null,
                false,
                MemberStatus.parse("state=serving\n" + report).orElseThrow());
    }

    @Test
    void aRefusalNamesTheSettingThatEachVoterNeedsForADigest() {
        EnsembleStatus status = new EnsembleStatus(
                0,
                Health.DEGRADED,
                "",
                null,
                null,
                0,
                List.of(),
                List.of(voterWithoutDigest(2, "id=2"), voterWithoutDigest(3, "id=3\nepoch=1")),
                List.of(),
                List.of());
        Config config = Config.parse("zoo.cfg", "clientPort=2181\ndataDir=" + directory, Map.of());
        String refusal = assertThrows(ToolException.class, () -> ResyncTarget.of(status, config))
                .getMessage();
        assertTrue(refusal.contains("server 2, which runs ZooKeeper, needs mntr in 4lw.commands.whitelist."), refusal);
        assertTrue(refusal.contains("server 3 needs digest.enabled=true."), refusal);
    }

    @Test
    void linesWithTheSameIdsButOtherHostsMustBeReplaced() throws IOException {
        assertEquals(
                List.of(
                        "The server.N entries in zoo.cfg do not match the ensemble. Replace them with these:",
                        "    server.1=a:2888:3888:participant",
                        "    server.2=0.0.0.0:2888:3888:participant",
                        "    server.3=c:2888:3888:participant",
                        "In server.2, replace 0.0.0.0 with the host of that server.",
                        START),
                nextSteps(lines("a", "x", "y"), lines("a", "0.0.0.0", "c"), true));
    }

    @Test
    void linesThatNameTheOtherVotersStay() throws IOException {
        String running = lines("a", "0.0.0.0", "c") + "server.4=d:2888:3888:observer";
        assertEquals(List.of(START), nextSteps(lines("localhost", "b", "c"), running, true));
    }

    @Test
    void aMembershipWithAVersionNeedsNoEdit() throws IOException {
        assertEquals(List.of(START), nextSteps(lines("a"), lines("a", "b", "c") + "version=100000000", true));
    }

    @Test
    void theLeadersWildcardAddressDoesNotReplaceTheLines() throws IOException {
        String version = "version=100000005";
        String wildcard = lines("a", "0.0.0.0", "c") + version;
        assertEquals(Source.STORED, sourceAfterResync(lines("a", "b", "c") + version));
        assertEquals(Source.PROVISIONAL_LINES, sourceAfterResync(wildcard));
        assertEquals(List.of(START), nextSteps(lines("a", "b", "c"), wildcard, true));
        assertTrue(nextSteps(lines("a"), wildcard, true)
                .contains("In server.2, replace 0.0.0.0 with the host of that server."));
    }

    private Source sourceAfterResync(String running) throws IOException {
        String configured = lines("a", "b", "c");
        String stored = target(configured, running, true).storedMembership("");
        return MembershipRules.source(
                1,
                true,
                MembershipText.parse(configured),
                MembershipText.parse(stored),
                MembershipRules.linesCommentIn(stored));
    }

    @Test
    void linesFromAnOldSnapshotAreNotRecommended() throws IOException {
        assertEquals(
                List.of(
                        "The server.N entries in zoo.cfg differ from /zookeeper/config, which may be outdated."
                                + " Compare them with those in the leader's configuration.",
                        START),
                nextSteps(lines("a", "b", "c"), lines("v", "w", "x", "y", "z"), false));
    }
}
