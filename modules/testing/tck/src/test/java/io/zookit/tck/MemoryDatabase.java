package io.zookit.tck;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.storage.RemoteByteStorage;
import io.zookit.spi.storage.RemoteConnection;
import io.zookit.spi.storage.RemoteStorageProvider;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A database in memory and the provider of its plugin, with at most one bug. */
final class MemoryDatabase implements RemoteStorageProvider {
    private final RemoteBug bug;
    private final Map<String, MemoryConnection.Tables> tablesByName = new ConcurrentHashMap<>();
    private final Queue<MemoryConnection> connections = new ConcurrentLinkedQueue<>();

    MemoryDatabase(RemoteBug bug) {
        this.bug = bug;
    }

    void dropConnections() {
        connections.forEach(MemoryConnection::drop);
    }

    void freezeConnections() {
        connections.forEach(MemoryConnection::freeze);
    }

    void crash() {
        dropConnections();
        if (bug == RemoteBug.ASYNCHRONOUS_COMMITS) {
            tablesByName.values().forEach(tables -> tables.blobs.values().forEach(rows -> rows.pollLastEntry()));
        }
    }

    @Override
    public String id() {
        return "database";
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                new Setting("name", bug == RemoteBug.DEFAULT_NAME ? "zookit" : null, "The name of the data."),
                new Setting("password", null, "The password."),
                new Setting("reachable", "true", "Whether the database is running."));
    }

    @Override
    public RemoteByteStorage remoteStorage(PluginContext context) {
        String name = context.settings()
                .text("name")
                .orElseThrow(() -> context.settings().invalid("name", "required"));
        return new RemoteByteStorage() {
            @Override
            public String location() {
                return switch (bug) {
                    case PASSWORD_IN_LOCATION ->
                        context.settings().text("password").orElseThrow() + "@memory/" + name;
                    case LOCATION_WITHOUT_NAME -> "memory";
                    default -> "memory/" + name;
                };
            }

            @Override
            public RemoteConnection connect(int timeoutMillis) throws IOException {
                return open(context, name);
            }

            @Override
            public boolean isTemporary(Exception failure) {
                return bug == RemoteBug.EVERYTHING_IS_TEMPORARY
                        || (bug != RemoteBug.NOTHING_IS_TEMPORARY && failure instanceof SocketException);
            }
        };
    }

    private synchronized RemoteConnection open(PluginContext context, String name) throws IOException {
        if (!context.settings().flag("reachable") && bug != RemoteBug.EMPTY_IF_UNREACHABLE) {
            throw new ConnectException("Connection refused");
        }
        if (bug == RemoteBug.WRITES_LOCAL_FILE) {
            Files.writeString(context.dataDirectory().resolve("table"), name);
        }
        if (bug == RemoteBug.CREATES_TABLES_TWICE && tablesByName.containsKey(name)) {
            throw new IOException("the table exists");
        }
        String key = switch (bug) {
            case IGNORES_NAME -> "";
            case NAMED_AFTER_DIRECTORY -> name + context.dataDirectory();
            default -> name;
        };
        MemoryConnection connection =
                new MemoryConnection(tablesByName.computeIfAbsent(key, _ -> new MemoryConnection.Tables()), bug);
        connections.add(connection);
        return connection;
    }
}
