package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.config.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShadowSpaceGuardTest {
    private final List<RuntimeException> failures = new ArrayList<>();
    private long megabytes;

    private ShadowSpaceGuard guard(long freeMegabytes, long usedMegabytes, String lines) {
        megabytes = freeMegabytes;
        return new ShadowSpaceGuard(
                Config.parse("zoo.cfg", "dataDir=/shadow\n" + lines, Map.of()),
                () -> megabytes << 20,
                () -> usedMegabytes << 20,
                failures::add);
    }

    @ParameterizedTest
    @CsvSource({"5000, '', 5000", "10, '', 256", "5000, limits.freeSpaceFloorBytes=1048576, 1"})
    void theShadowStopsBelowItsFloor(long usedMegabytes, String lines, long floorMegabytes) {
        ShadowSpaceGuard guard = guard(10_000, usedMegabytes, lines);
        megabytes = floorMegabytes;
        guard.work();
        assertEquals(List.of(), failures);

        megabytes--;
        guard.work();
        assertEquals(1, failures.size());
    }

    @Test
    void theShadowDoesNotStartOnANearlyFullVolume() {
        assertThrows(DataDirectoryException.class, () -> guard(255, 0, ""));
    }
}
