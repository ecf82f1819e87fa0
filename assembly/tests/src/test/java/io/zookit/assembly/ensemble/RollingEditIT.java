package io.zookit.assembly.ensemble;

import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Server lines that a rolling restart cannot apply. */
@Timeout(600)
class RollingEditIT {
    @Test
    void theLogAndTheToolsNameTheRemedy(@TempDir Path directory) throws Exception {
        String remedy = "edited server.N entries apply only if all members stop";
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("reconfigEnabled=true").startAll()) {
            Member edited = ensemble.member(1);
            edited.end();
            ensemble.observer(3).start(1);
            edited.process().awaitLine(remedy);
            ensemble.awaitAll();
            ToolRun.tool(directory, Map.of(), "status", "--server", ensemble.connectString())
                    .expect(1, "tolerates 1 more failure", remedy);

            ToolRun.tool(
                            directory,
                            Map.of(),
                            "check-config",
                            edited.configuration().toString())
                    .expect(0, remedy);
        }
    }

    @Test
    void theFullRestartIncludesAServerThatWasStartedEarly(@TempDir Path directory) throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 2).with("reconfigEnabled=true", "standaloneEnabled=false")) {
            Member first = ensemble.member(1);
            Member added = ensemble.member(2);
            first.start(without(ensemble.lines(first), added));
            ensemble.awaitServes(1);
            ensemble.start(2);
            ensemble.awaitServes(2);
            added.end();
            first.end();

            ensemble.start(1);
            added.startAgain();
            ToolRun.tool(directory, Map.of(), "status", "--wait", "1m", "--server", ensemble.connectString())
                    .expect(0, "2 of 2 voters");
        }
    }

    @Test
    void statusNamesTheMissingQuorumOfThePreviousVoters(@TempDir Path directory) throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 2)
                .with("reconfigEnabled=true", "standaloneEnabled=false")
                .startAll()) {
            Member first = ensemble.member(1);
            // The session is the first write. stored-membership refuses a directory without one.
            first.connect().close();
            ensemble.member(2).end();
            first.end();
            first.start(without(ensemble.lines(first), ensemble.member(2)));
            first.process().awaitLine("no_previous_quorum");
            ToolRun.tool(directory, Map.of(), "status", "--wait", "1", "--server", ensemble.connectString())
                    .expect(2, "no quorum of the previous voters", "stored-membership --replace \"$CONFIG\"");
        }
    }

    private static List<String> without(List<String> lines, Member member) {
        return lines.stream()
                .filter(line -> !line.startsWith("server." + member.id() + "="))
                .toList();
    }
}
