package io.zookit.tck;

import io.zookit.spi.storage.RemoteStorageProvider;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** A correct remote storage passes its contract, with all faults. */
@Tag("slow")
class MemoryDatabaseTest extends RemoteStorageContract {
    MemoryDatabase database = new MemoryDatabase(RemoteBug.NONE);

    @Override
    protected RemoteStorageProvider provider() {
        return database;
    }

    @Override
    protected Map<String, String> settings(String dataName) {
        return Map.of("name", dataName, "password", "s3cret");
    }

    @Override
    protected Map<String, String> unreachableSettings() {
        return Map.of("name", "any", "reachable", "false");
    }

    @Override
    protected void dropConnections() {
        database.dropConnections();
    }

    @Override
    protected void freezeConnections() {
        database.freezeConnections();
    }

    @Override
    protected void crashDatabase() {
        database.crash();
    }
}
