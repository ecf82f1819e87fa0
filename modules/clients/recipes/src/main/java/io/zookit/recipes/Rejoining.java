package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.Data;
import io.zookit.client.WatchEvent;
import java.util.Optional;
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
    /** Guarded by this. */
    private Group.@Nullable Entry entry;

    Rejoining(Client client, Group.Entry first, Supplier<Optional<Group.Entry>> join) {
        this.client = client.direct();
        this.path = first.path();
        this.join = join;
        this.entry = first;
        this.loop = new RetryLoop(client, "The membership " + path);
    }

    void start() {
        var _ = client.get(path, this).whenComplete((data, failure) -> {
            if (failure != null) {
                repair();
            }
        });
    }

    @Override
    public void accept(WatchEvent event) {
        if (event.type() == WatchEvent.Type.DELETED) {
            replace(null);
        }
        repair();
    }

    private void repair() {
        if (loop.isActive()) {
            loop.start(this::attempt, () -> {
                if (!loop.isActive()) {
                    close();
                }
            });
        }
    }

    private boolean attempt() {
        Optional<Data> found = Requests.waiting(client, Deadline.NO_LIMIT).ifExists(() -> client.get(path, this));
        if (found.isEmpty()) {
            replace(null);
            join.get().ifPresent(this::replace);
        } else if (found.get().stat().ephemeralOwner() != client.sessionId()) {
            replace(null);
            LOG.warn(
                    "The name {} is in use by session 0x{}. Joining again when it is free",
                    path,
                    Long.toHexString(found.get().stat().ephemeralOwner()));
        }
        return found.isPresent();
    }

    private synchronized Group.@Nullable Entry replace(Group.@Nullable Entry next) {
        Group.Entry previous = entry;
        entry = next;
        return previous;
    }

    void close() {
        loop.close();
        client.unwatch(path, this);
        Group.Entry last = replace(null);
        if (last != null) {
            last.delete();
        }
    }
}
