package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.RealDisk;
import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DeletedSpaceTest {
    @TempDir
    Path home = Path.of("");

    @Test
    void anEngineThatReusesTheSpaceIsAccepted() {
        assertDoesNotThrow(() -> check(name -> "free-pages"));
    }

    @Test
    void anEngineThatKeepsGrowingIsRejected() {
        String message = assertThrows(AssertionError.class, () -> check(name -> "deleted-" + name))
                .toString();
        assertTrue(message.contains("Implement reclaimSpace()"), message);
    }

    /** Checks a storage that only renames a deleted snapshot. */
    private void check(UnaryOperator<String> newName) throws Exception {
        ByteStorageProvider provider = new ByteStorageProvider() {
            @Override
            public String id() {
                return "pages";
            }

            @Override
            public ByteStorage byteStorage(PluginContext context) {
                return new DiskByteStorage(new RealDisk(false)) {
                    @Override
                    public void delete(String name) throws IOException {
                        Files.move(
                                home.resolve("snapshots-data/" + name),
                                home.resolve(newName.apply(name)),
                                StandardCopyOption.REPLACE_EXISTING);
                    }
                };
            }
        };
        ByteStorageContract contract = new ByteStorageContract() {
            @Override
            protected ByteStorageProvider provider() {
                return provider;
            }
        };
        contract.directory = home;
        contract.theSpaceOfADeletedBlobIsFreedOrReused();
    }
}
