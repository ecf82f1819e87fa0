package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.procedures.Procedure.Option;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Removes two of three voters with a rolling restart. As in ZooKeeper, they continue beside the remaining one, so no procedure does this. */
@Timeout(300)
class RemovedMajorityIT {
    private static final Layout THREE = Layout.of(3, 0, false);

    @TempDir
    Path directory;

    @Test
    void statusReportsBothLeaders() throws Exception {
        statusAfterRemoval(Set.of(Option.STANDALONE_DISABLED))
                .expect(2, "Split brain: 2 leaders", "Server 1 leads the servers [1]", "leads the servers [2, 3]");
    }

    @Test
    void statusReportsThatTheRemainingServerIsStandalone() throws Exception {
        statusAfterRemoval(Set.of()).expect(1, "2 of 3 voters are serving", "Server 1 runs standalone");
    }

    private ToolRun statusAfterRemoval(Set<Option> options) throws Exception {
        try (Deployment deployment = new Deployment(directory, Member.Kind.OURS, options)) {
            deployment.start(THREE.ids(), THREE);
            Observation before = deployment.observeUntil(Running.PATIENCE, deployment.started(), Observation::healthy);
            assertEquals("", before.fault(), deployment::logs);

            deployment.stop(List.of(1));
            deployment.start(List.of(1), THREE.withOnly(1));
            Observation after = deployment.observeUntil(
                    Running.PATIENCE,
                    deployment.started(),
                    seen -> seen.serving().size() == THREE.ids().size());
            assertEquals(2, after.leaders().size(), deployment::logs);

            String addresses = THREE.ids().stream()
                    .map(id -> deployment.host(id).member().connectString())
                    .collect(Collectors.joining(","));
            return deployment.host(1).runTool("status", "--timeout", "20", "--server", addresses);
        }
    }
}
