package io.zookit.client;

import io.zookit.wire.JuteReader;
import io.zookit.wire.RetainedCredentials;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The client's {@code addAuth} credentials, which are sent again on every connection until renewals replace them. */
final class Credentials {
    /**
     * @param call the call of credentials that no server has accepted yet, or {@code null}
     * @param isToken whether the next token replaces these credentials
     */
    private record Entry(byte[] body, @Nullable Call<Boolean> call, boolean isToken) {}

    private final RetainedCredentials retained = new RetainedCredentials();
    /** The credentials that no server has accepted yet. */
    private final List<Entry> added = new ArrayList<>();
    /** The entries sent on this connection that have no response yet, in order. */
    private final Deque<Entry> unacknowledged = new ArrayDeque<>();

    /** The current content of the token file. */
    private @Nullable Entry token;

    /**
     * Adds credentials.
     *
     * @param call completed when a server first accepts them
     */
    void add(String scheme, byte[] secret, Call<Boolean> call) {
        added.add(new Entry(RetainedCredentials.body(scheme, secret), call, false));
    }

    /** Replaces the token. */
    void token(String scheme, byte[] secret) {
        token = new Entry(RetainedCredentials.body(scheme, secret), null, true);
    }

    /** Returns the request body of the token, to send on the current connection. */
    byte[] sendToken() {
        Entry current = Objects.requireNonNull(token);
        unacknowledged.add(current);
        return current.body();
    }

    /** Returns the request bodies of all entries, to send on a new connection. */
    List<byte[]> sendAll() {
        unacknowledged.clear();
        if (token != null) {
            unacknowledged.add(token);
        }
        retained.bodies().forEach(body -> unacknowledged.add(new Entry(body, null, false)));
        unacknowledged.addAll(added);
        return unacknowledged.stream().map(Entry::body).toList();
    }

    /** Returns the request body of the newest entry, to send on the current connection. */
    byte[] sendLast() {
        Entry last = added.getLast();
        unacknowledged.add(last);
        return last.body();
    }

    /**
     * Handles a successful response. Returns the callback that completes the call, or {@code null} if it is already
     * complete.
     *
     * @param renewalKey the zxid field of the response
     */
    Call.@Nullable Completion accepted(long renewalKey) {
        Entry judged = unacknowledged.poll();
        if (judged == null || judged.isToken()) {
            return null;
        }
        retained.accepted(judged.body(), renewalKey);
        Call<Boolean> call = judged.call();
        return call != null && added.remove(judged) ? call.answered(JuteReader.of(new byte[0])) : null;
    }

    /** Removes the entries that have timed out waiting for a connection, and returns their calls. */
    List<Call<?>> takeTimedOut(long now) {
        List<Call<?>> timedOut = new ArrayList<>();
        added.removeIf(entry -> now > callOf(entry).connectionDeadline && timedOut.add(callOf(entry)));
        return timedOut;
    }

    /** Returns the time of the next timeout, or {@link Long#MAX_VALUE} if all entries were accepted. */
    long nextTimeout() {
        return added.stream()
                .mapToLong(entry -> callOf(entry).connectionDeadline + 1)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the calls that are still incomplete when the session ends. */
    List<Call<Boolean>> takeOpen() {
        List<Call<Boolean>> open = added.stream().map(Credentials::callOf).toList();
        added.clear();
        return open;
    }

    private static Call<Boolean> callOf(Entry entry) {
        return Objects.requireNonNull(entry.call());
    }
}
