package io.zookit.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.consensus.TransferResult;
import io.zookit.zab.driver.TransferOutcome;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferResultTest {
    /** {@link EnsembleMember} maps one enum to the other by name. */
    @Test
    void outcomesAndResultsHaveTheSameNames() {
        assertEquals(names(TransferResult.values()), names(TransferOutcome.values()));
    }

    private static List<String> names(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Enum::name).sorted().toList();
    }
}
