package io.zookit.pipeline.connection;

import io.zookit.operation.Request;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.wire.ConnectRequest;
import org.jspecify.annotations.Nullable;

/** A slot of the request ring. It carries one event from a connection to the state thread. */
public final class RequestEvent {
    /** The type of event in a slot. */
    public enum Kind {
        /** A connect request, which is the first frame of a connection. */
        CONNECT,
        /** A request, including one that is malformed or has an unknown operation code. */
        REQUEST,
        /** Credentials that follow a slow login. */
        LOGIN,
        /** The result of an authentication step. */
        AUTHENTICATED
    }

    private @Nullable ClientConnection connection;
    private Kind kind = Kind.REQUEST;
    private int xid;
    private boolean saslRequest;
    private @Nullable Request request;
    private @Nullable ConnectRequest connectRequest;
    private @Nullable AuthVerdict verdict;
    private @Nullable Runnable login;

    /** Creates an empty slot. */
    public RequestEvent() {}

    public void connect(ClientConnection from, ConnectRequest decoded) {
        connection = from;
        kind = Kind.CONNECT;
        connectRequest = decoded;
    }

    public void request(ClientConnection from, Request decoded) {
        connection = from;
        kind = Kind.REQUEST;
        request = decoded;
    }

    public void login(ClientConnection from, Runnable start) {
        connection = from;
        kind = Kind.LOGIN;
        login = start;
    }

    public Runnable login() {
        return present(login);
    }

    /**
     * Stores the result of an authentication step.
     *
     * @param number the xid of the packet that carried the credentials
     * @param byRequest true if that was a SASL request, false if an auth packet
     */
    public void authenticated(ClientConnection from, int number, boolean byRequest, AuthVerdict outcome) {
        connection = from;
        kind = Kind.AUTHENTICATED;
        xid = number;
        saslRequest = byRequest;
        verdict = outcome;
    }

    /** Clears all references, so that an idle ring retains no requests. */
    public void clear() {
        connection = null;
        request = null;
        connectRequest = null;
        verdict = null;
        login = null;
    }

    public ClientConnection connection() {
        return present(connection);
    }

    public Kind kind() {
        return kind;
    }

    public Request request() {
        return present(request);
    }

    public ConnectRequest connectRequest() {
        return present(connectRequest);
    }

    /** Returns the xid of the packet that carried the credentials. */
    public int xid() {
        return xid;
    }

    /**
     * Returns whether the credentials came in a SASL request. Its response is ordered with the other responses and
     * always contains a token.
     */
    public boolean saslRequest() {
        return saslRequest;
    }

    public AuthVerdict verdict() {
        return present(verdict);
    }

    private static <T> T present(@Nullable T value) {
        if (value == null) {
            throw new IllegalStateException("the slot's content does not match its kind");
        }
        return value;
    }
}
