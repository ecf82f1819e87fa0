package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.Data;
import io.zookit.client.WatchEvent;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a long-lived client in a {@link Group}. At any time, either the znode with the member's name is watched, or one thread is joining. The
 * watch also reports the end of the session. Thread-safe.
 */
final class Rejoining implements Consumer<WatchEvent> {
    private static final Logger LOG = LoggerFactory.getLogger(Rejoining.class);

    private final Client client;
    private final String path;
    private final Supplier<Optional<Group.Entry>> join;
    private final RetryLoop loop;
    /** The znode that {@link #close} deletes. Null while the name may belong to another session. */
    private final AtomicReference<Group.@Nullable Entry> entry;

    Rejoining(Client client, Group.Entry first, Supplier<Optional<Group.Entry>> join) {
        this.client = client.direct();
        this.path = first.path();
        this.join = join;
        this.entry = new AtomicReference<>(first);
        this.loop = new RetryLoop(client, "The membership " + path);
    }

    @Override
    public void accept(WatchEvent event) {
        if (event.type() == WatchEvent.Type.DELETED) {
            entry.set(null);
        }
        repair();
    }

    /** Watches the znode, and joins again if it is missing. */
    void repair() {
        if (loop.isActive()) {
            loop.start(this::attempt, () -> {
                if (!loop.isActive()) {
                    close();
                }
            });
        }
    }

    /** Returns whether the znode exists, and is therefore watched. After a join, the next attempt sets that watch. */
    private boolean attempt() {
        Group.Entry before = entry.get();
        Optional<Data> found = Requests.waiting(client, Deadline.NO_LIMIT).ifExists(() -> client.get(path, this));
        if (found.isEmpty() && loop.isActive()) {
            entry.set(null);
            join.get().ifPresent(entry::set);
        } else if (found.isPresent() && found.get().stat().ephemeralOwner() != client.sessionId()) {
            // The watch may have fired already, and another thread may have joined.
            entry.compareAndSet(before, null);
            LOG.warn(
                    "The name {} is in use by session 0x{}. Joining again when it is free",
                    path,
                    Long.toHexString(found.get().stat().ephemeralOwner()));
        }
        return found.isPresent();
    }

    void close() {
        loop.close();
        client.unwatch(path, this);
        Group.Entry last = entry.getAndSet(null);
        if (last != null) {
            last.delete();
        }
    }
}
