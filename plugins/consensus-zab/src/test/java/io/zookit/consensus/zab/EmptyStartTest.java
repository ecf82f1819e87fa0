package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyStartTest {
    @ParameterizedTest
    @CsvSource({"'', true", "yes, true", "new, false", "'new\r\n', false"})
    void onlyAnOperatorsFileConfirmsThatNoDataWasLost(String content, boolean confirms, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("initialize"), content);
        EmptyStart start = new EmptyStart(directory, false);
        assertEquals(confirms, start.isExpected());
        assertEquals(!confirms, EmptyStart.isNewServer(directory));

        start.isOver();
        assertFalse(start.isExpected());
        assertFalse(EmptyStart.isNewServer(directory));
    }
}
