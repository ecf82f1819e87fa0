package io.zookit.client;

import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The client's {@code addAuth} credentials, which are sent again on every connection. */
final class Credentials {
    private static final class Entry {
        private final byte[] body;
        private final Call<Boolean> call;
        private boolean answered;

        Entry(byte[] body, Call<Boolean> call) {
            this.body = body;
            this.call = call;
        }
    }

    private final List<Entry> all = new ArrayList<>();
    /** The entries sent on this connection that have no response yet, in order. */
    private final Deque<Entry> unacknowledged = new ArrayDeque<>();

    /**
     * Adds credentials.
     *
     * @param call completed when a server first accepts them
     */
    void add(String scheme, byte[] secret, Call<Boolean> call) {
        JuteWriter body = new JuteWriter(64 + secret.length);
        body.writeInt(0);
        body.writeString(scheme);
        body.writeBuffer(secret);
        all.add(new Entry(body.toByteArray(), call));
    }

    /** Returns the request bodies of all entries, to send on a new connection. */
    List<byte[]> sendAll() {
        unacknowledged.clear();
        unacknowledged.addAll(all);
        return all.stream().map(entry -> entry.body).toList();
    }

    /** Returns the request body of the newest entry, to send on the current connection. */
    byte[] sendLast() {
        Entry last = all.get(all.size() - 1);
        unacknowledged.add(last);
        return last.body;
    }

    /**
     * Handles a successful response. Returns the callback that completes the call, or {@code null} if it is already
     * complete.
     */
    @Nullable
    Runnable accepted() {
        Entry judged = unacknowledged.poll();
        if (judged == null || judged.answered) {
            return null;
        }
        judged.answered = true;
        return judged.call.answered(JuteReader.of(new byte[0]));
    }

    /** Removes the entries that have timed out waiting for a connection, and returns their calls. */
    List<Call<?>> takeTimedOut(long now) {
        List<Call<?>> timedOut = new ArrayList<>();
        all.removeIf(entry -> {
            boolean over = !entry.answered && now > entry.call.connectionDeadline;
            if (over) {
                timedOut.add(entry.call);
            }
            return over;
        });
        return timedOut;
    }

    /** Returns the time of the next timeout, or {@link Long#MAX_VALUE} if all entries were accepted. */
    long nextTimeout() {
        return all.stream()
                .filter(entry -> !entry.answered)
                .mapToLong(entry -> entry.call.connectionDeadline + 1)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the calls that are still incomplete when the session ends. */
    List<Call<Boolean>> takeOpen() {
        List<Call<Boolean>> open = new ArrayList<>();
        for (Entry entry : all) {
            if (!entry.answered) {
                entry.answered = true;
                open.add(entry.call);
            }
        }
        return open;
    }
}
