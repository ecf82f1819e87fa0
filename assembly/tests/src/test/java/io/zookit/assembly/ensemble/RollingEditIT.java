package io.zookit.assembly.ensemble;

import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Server lines that a rolling restart cannot apply. */
@Timeout(600)
class RollingEditIT {
    @Test
    void theLogAndTheToolsNameTheRemedy(@TempDir Path directory) throws Exception {
        String remedy = "edited lines apply only if all members stop";
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("reconfigEnabled=true").startAll()) {
            Member edited = ensemble.member(1);
            edited.end();
            ensemble.observer(3).start(1);
            edited.process().awaitLine(remedy);
            ensemble.awaitAll();
            ToolRun.tool(directory, Map.of(), "status", ensemble.connectString())
                    .expect(1, "tolerates 1 more failure", remedy);

            ToolRun.tool(
                            directory,
                            Map.of(),
                            "check-config",
                            edited.configuration().toString())
                    .expect(0, remedy);
        }
    }
}
