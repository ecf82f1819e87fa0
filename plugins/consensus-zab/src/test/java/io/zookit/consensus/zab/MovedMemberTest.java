package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.storage.memory.MemoryStorageProvider;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MovedMemberTest {
    @Test
    void theLowestIdJoinsFromANewAddressBeforeTheOthersHaveItsLine(@TempDir Path root) {
        try (TestEnsemble ensemble = new TestEnsemble(
                        new MemoryStorageProvider(), root, "participant", "participant", "participant")
                .startAll()) {
            ensemble.createEverywhere("/before");
            ensemble.stop(1);
            ensemble.createEverywhere("/missed");
            ensemble.move(1);
            ensemble.start(1);
            ensemble.awaitEverywhere("/missed");
            assertTrue(ensemble.followers().contains(1L));
        }
    }
}
