package io.zookit.differential;

import java.util.List;

/**
 * One action of a client. A step contains everything except server-assigned values (session ids, passwords and zxids),
 * so any sublist of steps is also valid.
 */
sealed interface Step {
    /** Returns the index of the client. */
    int slot();

    /**
     * A request and its response.
     *
     * @param xid its xid, or {@link #NEXT_XID}
     * @param operation the opcode, which may be unknown
     * @param body everything after the header
     * @param zxidsBack the distance from the newest zxid back to the zxid that replaces the first 8 bytes of the body,
     *     or {@link #NO_ZXID} to send the body unchanged
     * @param text its description for reports
     */
    record Request(int slot, int xid, int operation, byte[] body, int zxidsBack, String text) implements Step {
        static final int NEXT_XID = Integer.MIN_VALUE;
        static final int NO_ZXID = Integer.MIN_VALUE;

        Request(int slot, int operation, byte[] body, String text) {
            this(slot, NEXT_XID, operation, body, NO_ZXID, text);
        }

        Request withXid(int other) {
            return new Request(slot, other, operation, body, zxidsBack, text + " xid " + other);
        }

        Request withBody(byte[] other, String how) {
            return new Request(slot, xid, operation, other, NO_ZXID, text + ", " + how);
        }

        @Override
        public String toString() {
            return "client " + slot + ": " + text;
        }
    }

    /** Requests sent at once, before any reply is read. */
    record Burst(int slot, List<Request> requests) implements Step {
        @Override
        public String toString() {
            return "client " + slot + ": at once " + requests;
        }
    }

    /** Bytes that are not a valid request and cause a disconnection. */
    record Garbage(int slot, byte[] bytes, String text) implements Step {
        @Override
        public String toString() {
            return "client " + slot + ": " + text;
        }
    }

    /** Drops the connection without closing the session. */
    record Drop(int slot) implements Step {
        @Override
        public String toString() {
            return "client " + slot + ": connection breaks";
        }
    }

    /** A connect request on a new connection. {@link Connecting} specifies how it refers to the slot's session. */
    record Connect(int slot, Connecting how, int timeoutMillis) implements Step {
        @Override
        public String toString() {
            return "client " + slot + ": connects, " + how + ", timeout " + timeoutMillis;
        }
    }

    /** The ways to connect. */
    enum Connecting {
        /** The correct session and password while the previous connection is open, which takes the session over. */
        TAKES_OVER,
        /** The correct session and password, after the previous connection was lost. */
        RESUMES,
        /** As {@link #RESUMES}, in the short form without the readOnly byte. */
        RESUMES_IN_OLD_FORM,
        /** As {@link #RESUMES}, with readOnly set. */
        RESUMES_READ_ONLY,
        /** Like {@link #RESUMES}, with a last seen zxid that does not exist yet. */
        COMES_FROM_THE_FUTURE,
        /** A wrong password, after the former connection broke. */
        WRONG_PASSWORD,
        /** No password, after the former connection broke. */
        NULL_PASSWORD,
        /** Half of the right password, after the former connection broke. */
        SHORT_PASSWORD,
        /** A wrong password, while the previous connection is open. */
        INTRUDES,
        /** A session that no client ever had. */
        UNKNOWN_SESSION
    }
}
