package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.Data;
import io.zookit.client.WatchEvent;
import io.zookit.client.WatchMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Keeps a copy of a group's members. A persistent recursive watch names each member that changes, so only that member is
 * read. Such a watch misses the changes during a disconnect, so all members are read after a reconnect.
 *
 * <p>Servers withhold the events of a member that the client may not read. A persistent watch on the group's znode still
 * reports that its children have changed, and all members are then read.
 *
 * <p>If the server does not support both watches, as Apache ZooKeeper before 3.9, all members are read after each change.
 */
final class GroupReader implements Subscription.Reader<SortedMap<String, String>> {
    private enum Watch {
        NONE,
        RECURSIVE,
        ONE_TIME
    }

    private final Client client;
    private final String path;
    private final SortedMap<String, String> members = new TreeMap<>();
    /** The names that have changed since the last read started. */
    private final Set<String> changedNames = new HashSet<>();

    private Watch watch = Watch.NONE;
    private boolean needsFullRead = true;
    /** Whether a member's event has explained the CHILDREN_CHANGED event that follows it. */
    private boolean expectsChildrenEvent;

    GroupReader(Client client, String path) {
        this.client = client.direct();
        this.path = path;
    }

    @Override
    public boolean changed(WatchEvent event) {
        if (event.type() == WatchEvent.Type.PERSISTENT_WATCH_REMOVED) {
            watch = Watch.NONE;
        }
        if (event.type() == WatchEvent.Type.CHILDREN_CHANGED && expectsChildrenEvent) {
            expectsChildrenEvent = false;
            return false;
        }
        if (event.path().equals(path)) {
            needsFullRead = true;
            return true;
        }
        if (!ZnodePath.parent(event.path()).equals(path)) {
            return false;
        }
        expectsChildrenEvent = event.type() != WatchEvent.Type.DATA_CHANGED;
        return changedNames.add(ZnodePath.name(event.path()));
    }

    @Override
    public boolean reconnected() {
        expectsChildrenEvent = false;
        needsFullRead |= watch == Watch.RECURSIVE;
        return needsFullRead;
    }

    @Override
    public CompletableFuture<SortedMap<String, String>> read(Consumer<WatchEvent> watcher) {
        return setWatch(watcher)
                .thenCompose(set -> needsFullRead ? readAll() : readChanged())
                .whenComplete((read, failure) -> needsFullRead |= failure != null)
                .thenApply(read -> Collections.unmodifiableSortedMap(new TreeMap<>(members)));
    }

    private CompletableFuture<Void> setWatch(Consumer<WatchEvent> watcher) {
        return switch (watch) {
            case RECURSIVE -> CompletableFuture.allOf();
            case ONE_TIME ->
                CompletableFuture.allOf(ifExists(client.stat(path, watcher)), ifExists(client.children(path, watcher)));
            case NONE -> setBestWatch(watcher);
        };
    }

    private CompletableFuture<Void> setBestWatch(Consumer<WatchEvent> watcher) {
        return RecursiveWatch.trySet(
                        client,
                        path,
                        () -> client.watch(path, WatchMode.PERSISTENT, watcher)
                                .thenCompose(set -> client.watch(path, WatchMode.PERSISTENT_RECURSIVE, watcher)))
                .thenCompose(isSet -> {
                    watch = isSet ? Watch.RECURSIVE : Watch.ONE_TIME;
                    return setWatch(watcher);
                });
    }

    /** Reads all members again. The group's znode may be missing: servers delete it some time after the last member has left. */
    private CompletableFuture<Void> readAll() {
        needsFullRead = false;
        changedNames.clear();
        members.clear();
        return ifExists(client.childrenWithData(path)).thenCompose(listed -> {
            listed.ifPresent(all -> {
                all.children().forEach(this::put);
                // Reading these reports the denial, with the member's path.
                changedNames.addAll(all.unreadable());
            });
            return readChanged();
        });
    }

    private CompletableFuture<Void> readChanged() {
        CompletableFuture<?>[] reads =
                changedNames.stream().map(this::readMember).toArray(CompletableFuture<?>[]::new);
        changedNames.clear();
        return CompletableFuture.allOf(reads);
    }

    private CompletableFuture<Void> readMember(String name) {
        return ifExists(client.get(ZnodePath.child(path, name), null))
                .thenAccept(found -> found.ifPresentOrElse(data -> put(name, data), () -> members.remove(name)));
    }

    private void put(String name, Data data) {
        members.put(name, data.bytes() == null ? "" : new String(data.bytes(), StandardCharsets.UTF_8));
    }

    private static <T> CompletableFuture<Optional<T>> ifExists(CompletableFuture<T> read) {
        return read.thenApply(Optional::of)
                .exceptionallyCompose(failure -> Backoff.hasCode(failure, ErrorCode.NO_NODE)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }
}
