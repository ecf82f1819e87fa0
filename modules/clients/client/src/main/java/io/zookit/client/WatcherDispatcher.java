package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Registers and removes watchers as responses arrive, and dispatches events to them. Not thread-safe; used only by the
 * I/O thread.
 */
final class WatcherDispatcher {
    private final Watches watches = new Watches();
    private final ServerList servers;
    private final ClientSession.Callbacks callbacks;

    WatcherDispatcher(ServerList servers, ClientSession.Callbacks callbacks) {
        this.servers = servers;
        this.callbacks = callbacks;
    }

    /** Returns the requests that restore all watches, split to fit any server's size limit. */
    SetWatchesBatches parts(int bytesMax, long lastZxid) {
        return watches.parts(bytesMax, lastZxid);
    }

    boolean hasWatchers(WatchType type, String path) {
        return watches.contains(type, path);
    }

    /**
     * Returns whether a response means that the server has set the watch. An {@code exists} request sets its watch even
     * if it fails with {@code NO_NODE}.
     */
    static boolean isSet(Call<?> call, ErrorCode code) {
        return call.watching != null
                && (code == ErrorCode.OK || (code == ErrorCode.NO_NODE && call.operation == OpCode.EXISTS));
    }

    /** Registers or removes watchers after a response. */
    void answered(Call<?> call, ErrorCode code) {
        Call.WatchRegistration watching = call.watching;
        if (watching != null && isSet(call, code)) {
            Watches.Kind kind = code == ErrorCode.OK ? watching.kind() : Watches.Kind.ABSENCE;
            watches.add(kind, watching.path(), watching.watcher());
        }
        if (call.watchRemoval != null && code == ErrorCode.OK) {
            remove(call.watchRemoval);
        }
    }

    /** Removes and notifies all matching watchers of a path. */
    void remove(Call.WatchRemoval watchRemoval) {
        watches.remove(watchRemoval.type(), watchRemoval.path())
                .forEach((type, watchers) -> dispatch(watchers, type, watchRemoval.path(), WatchEvent.NO_ZXID));
    }

    /** Removes and notifies all watchers. */
    void removeAll() {
        watches.paths().forEach(path -> remove(new Call.WatchRemoval(WatchType.ANY, path, true)));
    }

    /**
     * Removes one watcher.
     *
     * @return whether it was registered
     */
    boolean remove(Call.WatcherRemoval watcherRemoval) {
        return watches.remove(watcherRemoval.type(), watcherRemoval.path(), watcherRemoval.watcher());
    }

    /** Decodes and dispatches a watch event. */
    void event(long zxid, JuteReader body) {
        WatchEvent.Type type = WatchEvent.Type.ofCode(body.readInt());
        body.readInt();
        String path = body.readRequiredString();
        dispatch(watches.take(type, path), type, path, zxid);
    }

    private void dispatch(Set<Consumer<WatchEvent>> watchers, WatchEvent.Type type, String path, long zxid) {
        WatchEvent event = new WatchEvent(type, servers.toClient(path), zxid);
        for (Consumer<WatchEvent> watcher : watchers) {
            if (watcher instanceof DirectWatcher) {
                callbacks.direct(() -> watcher.accept(event));
            } else {
                callbacks.later(() -> watcher.accept(event));
            }
        }
    }
}
