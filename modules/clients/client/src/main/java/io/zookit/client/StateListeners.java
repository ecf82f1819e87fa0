package io.zookit.client;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the session state listeners in the order in which they were added. An exception from one does not skip the
 * others, because threads may be waiting for their notification.
 */
final class StateListeners implements Consumer<SessionState> {
    private static final Logger LOG = LoggerFactory.getLogger(StateListeners.class);

    private final List<Consumer<SessionState>> listeners = new CopyOnWriteArrayList<>();

    /** Thread-safe. */
    void add(Consumer<SessionState> listener) {
        listeners.add(listener);
    }

    /** Thread-safe. */
    void remove(Consumer<SessionState> listener) {
        listeners.remove(listener);
    }

    /** Thread-safe. */
    boolean isEmpty() {
        return listeners.isEmpty();
    }

    @Override
    public void accept(SessionState state) {
        for (Consumer<SessionState> listener : listeners) {
            try {
                listener.accept(state);
            } catch (Throwable failure) {
                LOG.error("A state listener threw an exception for the session state {}", state, failure);
            }
        }
    }
}
