package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SetWatchesBatchesTest {
    @Test
    void everyPathIsInOnePartAndNoPartIsTooLong() {
        Watches watches = new Watches();
        List<String> paths = new ArrayList<>();
        for (int i = 100; i < 200; i++) {
            // Each character takes three bytes.
            paths.add("/\u6c34\u6c34\u6c34" + i);
            watches.add(Watches.Kind.DATA, paths.get(paths.size() - 1), event -> {});
        }
        SetWatchesBatches parts = watches.parts(200, 7);
        assertEquals(OpCode.SET_WATCHES, parts.operation());
        List<String> found = new ArrayList<>();
        for (byte[] body : parts.bodies()) {
            assertTrue(body.length <= 200 + 8 + 3 * 4, () -> body.length + " bytes");
            JuteReader reader = JuteReader.of(body);
            assertEquals(7, reader.readLong());
            found.addAll(reader.readStrings());
            assertEquals(List.of(), reader.readStrings());
            assertEquals(List.of(), reader.readStrings());
            assertEquals(0, reader.remaining());
        }
        assertEquals(paths, found.stream().sorted().toList());
    }

    @Test
    void persistentWatchesNeedSetWatches2() {
        Watches watches = new Watches();
        watches.add(Watches.Kind.PERSISTENT_RECURSIVE, "/a", event -> {});
        SetWatchesBatches parts = watches.parts(200, 7);
        assertEquals(OpCode.SET_WATCHES2, parts.operation());
        assertEquals(1, parts.bodies().size());
    }
}
