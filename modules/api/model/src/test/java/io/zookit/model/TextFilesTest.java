package io.zookit.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
    @TempDir
    Path directory;

    @Test
    void aValueHasNeitherAByteOrderMarkNorTrailingLines() throws IOException {
        for (String end : List.of("", "\n", "\r", "\r\n", "\n\n", "\r\n \t\r\n")) {
            Path file = Files.writeString(directory.resolve("password"), "\uFEFF p\u00e4ss " + end);
            assertEquals(" p\u00e4ss ", TextFiles.readValue(Files.newInputStream(file)));
        }
    }

    @Test
    void aCommentInAnotherEncodingDoesNoHarm() throws IOException {
        Path file = Files.writeString(directory.resolve("list"), "# f\u00fc\nnext", StandardCharsets.ISO_8859_1);
        assertEquals("# f\ufffd\nnext", TextFiles.read(Files.newInputStream(file)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE"})
    void utf16IsNamed(String encoding) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "secret", Charset.forName(encoding));
        assertTrue(assertThrows(IOException.class, () -> TextFiles.read(Files.newInputStream(file)))
                .getMessage()
                .contains("UTF-16"));
    }

    @Test
    void binaryDataIsNamed() throws IOException {
        Path file = Files.write(directory.resolve("store"), new byte[] {1, 0, 0, 0, 2});

        assertTrue(assertThrows(IOException.class, () -> TextFiles.read(Files.newInputStream(file)))
                .getMessage()
                .contains("binary"));
    }
}
