package io.zookit.admin;

import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.StoredSnapshot;
import io.zookit.spi.storage.SnapshotSink;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A caller with the given privileges. */
record FixedCaller(Set<CallerAccess.Privilege> privileges, StateAccess state) implements CallerAccess {
    @Override
    public boolean has(Privilege privilege) {
        return privileges.contains(privilege);
    }

    @Override
    public CommandAnswer run(String command, Map<String, String> parameters) {
        throw new UnsupportedOperationException();
    }

    @Override
    public StoredSnapshot takeSnapshot() {
        return state.takeSnapshot();
    }

    @Override
    public long restore(Consumer<SnapshotSink> content) {
        return state.restore(content);
    }
}
