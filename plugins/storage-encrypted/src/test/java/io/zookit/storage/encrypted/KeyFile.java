package io.zookit.storage.encrypted;

import io.zookit.tck.WrappedStorageFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

final class KeyFile {
    private KeyFile() {}

    /** Writes the keys with the given numbers, and returns the plugin's settings. */
    static Map<String, String> write(Path directory, int... keys) {
        List<String> lines = Arrays.stream(keys)
                .mapToObj(key -> Base64.getEncoder()
                                .encodeToString(
                                        ByteBuffer.allocate(32).putInt(key).array()) + " # a comment")
                .toList();
        try {
            return Map.of(
                    "keyFile", Files.write(directory.resolve("keys"), lines).toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static WrappedStorageFixture fixture(Path directory, String storage) {
        return new WrappedStorageFixture(new EncryptionProvider(), write(directory, 1), storage);
    }
}
