package io.zookit.session;

import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A table of sessions by id, including those that are not connected to this server.
 *
 * <p>For global sessions, the ids and timeouts are replicated state, while the connections are specific to this server.
 * Local sessions are kept in a separate table, which is not replicated.
 *
 * <p>Not thread-safe.
 *
 * @param <C> the connection type
 */
public final class SessionTable<C> implements Iterable<Session<C>> {
    /** Sorted by id, so that the iteration order is the same on every server. */
    private final NavigableMap<Long, Session<C>> sessions = new TreeMap<>();

    /** Creates an empty table. */
    public SessionTable() {}

    /**
     * Creates and adds a global session. Replaces any session with the same id, which happens when a transaction is
     * replayed onto a state that already includes it.
     *
     * @param id the session id, not 0
     * @param timeoutMillis the negotiated timeout
     */
    public Session<C> add(long id, int timeoutMillis) {
        return add(new Session<>(id, timeoutMillis, SessionState.GLOBAL));
    }

    /**
     * Adds an existing session, replacing any session with the same id.
     *
     * @return the given session
     */
    public Session<C> add(Session<C> session) {
        sessions.put(session.id(), session);
        return session;
    }

    /** Returns the session with the given id, or {@code null} if there is none. */
    public @Nullable Session<C> find(long id) {
        return sessions.get(id);
    }

    /**
     * Removes a session, for example when a closeSession transaction is applied.
     *
     * @return the removed session, whose connection the caller must close; {@code null} if there was none
     */
    public @Nullable Session<C> remove(long id) {
        return sessions.remove(id);
    }

    /** Returns the session with the lowest id above the given one, in signed order, or {@code null} if there is none. */
    public @Nullable Session<C> next(long id) {
        Map.Entry<Long, Session<C>> entry = sessions.higherEntry(id);
        return entry == null ? null : entry.getValue();
    }

    /** Removes all sessions. */
    public void clear() {
        sessions.clear();
    }

    /** Iterates over the sessions in signed order of their ids. The table must not be modified during iteration. */
    @Override
    public Iterator<Session<C>> iterator() {
        return Collections.unmodifiableCollection(sessions.values()).iterator();
    }

    /** Returns the number of sessions. */
    public int size() {
        return sessions.size();
    }
}
