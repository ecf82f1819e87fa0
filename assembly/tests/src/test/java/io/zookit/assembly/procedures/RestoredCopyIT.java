package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Member;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores a copy that every server refuses. The live copies of {@link ProceduresIT} are rarely slow enough for that. */
@Timeout(300)
class RestoredCopyIT {
    @ParameterizedTest(name = "{0} servers")
    @ValueSource(ints = {1, 3})
    void theServersServeTheCopyAfterThePrintedRemedy(int servers, @TempDir Path directory) throws Exception {
        Layout layout = Layout.of(servers, 0, false);
        try (Deployment deployment = new Deployment(directory.resolve("zookit"), Member.Kind.OURS, Set.of())) {
            deployment.start(layout.ids(), layout);

            new JobStep(Job.RESTORE_OF_A_SLOW_COPY, false, layout, Set.of()).applyTo(deployment);

            assertTrue(deployment.logs().contains("salvage --restored"), deployment::logs);
        }
    }
}
