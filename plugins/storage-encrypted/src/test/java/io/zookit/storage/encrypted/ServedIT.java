package io.zookit.storage.encrypted;

import io.zookit.tck.ServedStorageContract;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;

/** Runs the built plugin in a real server, which the test kills. */
class ServedIT extends ServedStorageContract {
    @TempDir
    Path keys;

    @Override
    protected Path pluginDirectory() {
        return Path.of("target", "plugin");
    }

    @Override
    protected Map<String, String> configuration() {
        return Map.of(
                "plugin.storage",
                "encrypted+files",
                "storage.encrypted.keyFile",
                KeyFile.write(keys, 1).get("keyFile"));
    }
}
