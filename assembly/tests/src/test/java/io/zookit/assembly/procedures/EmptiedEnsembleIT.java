package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.procedures.Procedure.Option;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes an ensemble whose data was emptied, and whose dynamic files are therefore ahead of its zxids. */
@Timeout(300)
class EmptiedEnsembleIT {
    private static final Layout THREE = Layout.of(3, 0, true);
    private static final List<Integer> RUNNING = List.of(1, 2);

    @Test
    void theCommandMemberRepeatsTheRequestThatStartsALaterEpoch(@TempDir Path directory) throws Exception {
        try (Deployment deployment = new Deployment(directory, Member.Kind.OURS, Set.of(Option.CLIENT_PORT_IN_LINES))) {
            Host first = deployment.host(1);
            deployment.start(RUNNING, THREE);
            awaitVoters(deployment, THREE);
            for (int batch = 0; batch < 20; batch++) {
                deployment.application().write(first.member());
            }
            Layout moved = THREE.with(3, THREE.line(3).moved());
            deployment.reconfigure(moved);
            awaitVoters(deployment, moved);
            deployment.stopAll();
            deployment.wipe(RUNNING);
            deployment.application().expectOnly(Set.of());
            deployment.start(RUNNING);
            awaitVoters(deployment, moved);

            first.runTool("member", "remove", "3", "--server", first.member().connectString())
                    .expect(0, "Removed server 3");

            assertTrue(deployment.logs().contains("requires an epoch after"), deployment::logs);
            awaitVoters(deployment, THREE.without(3));
        }
    }

    private static void awaitVoters(Deployment deployment, Layout layout) throws Exception {
        Observation seen = deployment.observeUntil(Running.PATIENCE, deployment.started(), Observation::healthy);
        assertEquals("", seen.fault(), deployment::logs);
        assertEquals(Voter.of(layout), seen.voters());
    }
}
