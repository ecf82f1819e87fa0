package io.zookit.client;

import java.util.function.Consumer;

/** Marks a watcher that runs on the I/O thread. Instances for the same watcher are equal, so that it can be removed. */
record DirectWatcher(Consumer<WatchEvent> watcher) implements Consumer<WatchEvent> {
    @Override
    public void accept(WatchEvent event) {
        watcher.accept(event);
    }
}
