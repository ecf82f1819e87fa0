package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.zab.membership.Membership;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A learner stores the membership before a snapshot with a reconfiguration, because it may crash in between. */
@Timeout(180)
class SnapshotMembersTest {
    private static final long ZXID = 0x1_0000_0005L;

    @TempDir
    private Path directory;

    /** The stored membership at each moment before a snapshot became durable, on any server. */
    private final List<String> stored = new CopyOnWriteArrayList<>();

    @Test
    void theMembersOfALeadersSnapshotAreDurableBeforeIt() throws IOException {
        StorageProvider storages = watched(StorageProvider.class, new MemoryStorageProvider(), this::watchStorage);
        try (TestEnsemble ensemble = new TestEnsemble(storages, directory, "participant", "participant", "participant")
                .with("reconfigEnabled", "true")) {
            String members = "server.1=127.0.0.1:%d:%d:participant\nserver.4=d:2888:3888:participant\nversion=100000003"
                    .formatted(ensemble.port(1, false), ensemble.port(1, true));
            TinyServer server = ensemble.start(1);
            try (ScriptedLeader leader = new ScriptedLeader(ensemble, 1, ZXID)) {
                leader.sendUnwrittenState(ZXID, members);
                Waiting.until(() -> server.reloads() == 1, () -> "the snapshot has taken the place of everything");
            }
            ensemble.stop(1);
            assertEquals(
                    List.of(Membership.parse(members)),
                    stored.stream().map(Membership::parse).toList());
            // NEWLEADER was never received.
            assertEquals(Membership.parse(members), members(ensemble.start(1)));
        }
    }

    private static Membership members(TinyServer server) {
        Waiting.until(() -> !server.members().isEmpty(), () -> "the consensus has told who the members are");
        return Membership.parse(server.members());
    }

    // ---- an instrumented storage

    private @Nullable Object watchStorage(String method, @Nullable Object result) {
        return result instanceof Storage storage
                ? watched(Storage.class, storage, (name, part) -> watchSnapshots(storage, part))
                : result;
    }

    private @Nullable Object watchSnapshots(Storage storage, @Nullable Object part) {
        return part instanceof SnapshotStore snapshots
                ? watched(SnapshotStore.class, snapshots, (name, made) -> watchWriter(storage, made))
                : part;
    }

    private @Nullable Object watchWriter(Storage storage, @Nullable Object made) {
        return made instanceof SnapshotWriter writer
                ? watched(SnapshotWriter.class, writer, new Watch() {
                    @Override
                    public void before(String method) {
                        if (method.equals("end")) {
                            byte[] members = storage.values().get("membership");
                            stored.add(members == null ? "" : new String(members, StandardCharsets.UTF_8));
                        }
                    }

                    @Override
                    public @Nullable Object after(String method, @Nullable Object result) {
                        return result;
                    }
                })
                : made;
    }

    /** Intercepts each call before and after it runs. */
    private interface Watch {
        default void before(String method) {}

        /** Returns the result for the caller. */
        @Nullable
        Object after(String method, @Nullable Object result);
    }

    private static <T> T watched(Class<T> type, T inner, Watch watch) {
        Object proxy =
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    watch.before(method.getName());
                    try {
                        return watch.after(method.getName(), method.invoke(inner, arguments));
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        return type.cast(proxy);
    }
}
