package io.zookit.differential;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The intentional differences from Apache ZooKeeper. docs/reference/compatibility.md lists those that a client library can meet. */
enum Deviation {
    /** A client may not send deleteContainer and createSession. ZooKeeper disconnects for the first, and responds to the second. */
    INTERNAL_OPERATIONS {
        @Override
        boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
            // Events may come before the refusal.
            int refusal = ours.size() - 2;
            return (isRequest(step, OpCode.DELETE_CONTAINER) || isRequest(step, OpCode.CREATE_SESSION))
                    && refusal >= 0
                    && ours.get(refusal).isReply()
                    && ours.get(refusal).zxid() == -1
                    && ours.get(refusal).error() == ErrorCode.UNIMPLEMENTED.code()
                    && last(ours).equals(ClientObservation.closed());
        }
    },

    /** A write that cannot be decoded is still ordered as a transaction, and uses a zxid. ZooKeeper usually reports the previous one. */
    UNREADABLE_WRITE_HAS_A_ZXID {
        @Override
        boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
            return isWrite(step) && differ(ours, theirs, MARSHALLING_ERROR, MARSHALLING_ERROR, 1);
        }
    },

    /** A null ACL list, or a null id in an entry, is rejected like any other invalid ACL, and not with MarshallingError. */
    NULL_IN_ACL_IS_INVALID {
        @Override
        boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
            if (isRequest(step, OpCode.MULTI)) {
                return mayHaveNull(step)
                        && (differ(ours, theirs, 0, MARSHALLING_ERROR, 0)
                                || differ(ours, theirs, 0, MARSHALLING_ERROR, 1));
            }
            return mayHaveNull(step)
                    && isWrite(step)
                    && differ(ours, theirs, ErrorCode.INVALID_ACL.code(), MARSHALLING_ERROR, 0);
        }
    },

    /** An error response has no body, even if the request was partly executed. */
    ERROR_REPLY_HAS_NO_BODY {
        @Override
        boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
            return isRequest(step, OpCode.MULTI_READ) && differ(ours, theirs, MARSHALLING_ERROR, MARSHALLING_ERROR, 0);
        }
    },

    /** A null path cannot be watched. A list that contains one sets no watches and triggers no events. */
    NULL_PATH_IS_NOT_WATCHED {
        @Override
        boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
            ClientObservation our = last(ours);
            return (isRequest(step, OpCode.SET_WATCHES)
                            || isRequest(step, OpCode.SET_WATCHES2)
                            || isRequest(step, OpCode.ADD_WATCH))
                    && our.error() == MARSHALLING_ERROR
                    && (last(theirs).error() == MARSHALLING_ERROR || mayHaveNull(step))
                    && last(theirs).isReply()
                    && our.zxid() == last(theirs).zxid();
        }
    },

    /** Null credentials in an auth packet are treated as empty. ZooKeeper fails them for the digest scheme. */
    NULL_CREDENTIALS_ARE_EMPTY {
        @Override
        boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
            return step instanceof Step.Request request
                    && request.operation() == OpCode.AUTH.code()
                    && request.text().contains("null")
                    && last(theirs).equals(ClientObservation.closed());
        }
    },

    /** A SASL request without a token gets the same response as one with a token, because SASL is not configured. */
    SASL_WITHOUT_TOKEN_IS_ANSWERED {
        @Override
        boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
            return isRequest(step, OpCode.SASL)
                    && last(ours).isReply()
                    && last(theirs).equals(ClientObservation.closed());
        }
    },

    /** A character beyond U+FFFF is encoded as four bytes of standard UTF-8, not as two three-byte surrogates. */
    CHARACTERS_OF_FOUR_BYTES {
        @Override
        boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
            return theirs.stream().map(Deviation::withWholeCharacters).toList().equals(ours);
        }
    },

    /** A connect request with a wrong password does not close the session's existing connection. */
    WRONG_PASSWORD_DISTURBS_NOBODY {
        @Override
        boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
            boolean intruding = step instanceof Step.Connect connect && connect.how() == Step.Connecting.INTRUDES;
            return intruding
                    && ours.size() == 1
                    && ours.get(0).isReply()
                    && theirs.equals(List.of(ClientObservation.closed()));
        }
    };

    private static final Set<Integer> WRITES = Set.of(
            OpCode.CREATE.code(),
            OpCode.CREATE2.code(),
            OpCode.CREATE_CONTAINER.code(),
            OpCode.CREATE_TTL.code(),
            OpCode.DELETE.code(),
            OpCode.SET_DATA.code(),
            OpCode.SET_ACL.code(),
            OpCode.RECONFIG.code(),
            OpCode.MULTI.code());
    private static final int MARSHALLING_ERROR = ErrorCode.MARSHALLING_ERROR.code();

    private static boolean isRequest(Step step, OpCode operation) {
        return step instanceof Step.Request request && request.operation() == operation.code();
    }

    /** Returns whether a request contains a null, or was corrupted and so may contain one. */
    private static boolean mayHaveNull(Step step) {
        return step instanceof Step.Request request
                && (request.text().contains("null") || request.text().contains(" at byte "));
    }

    private static ClientObservation last(List<ClientObservation> seen) {
        return seen.isEmpty() ? ClientObservation.silence() : seen.get(seen.size() - 1);
    }

    private static boolean isWrite(Step step) {
        return step instanceof Step.Request request && WRITES.contains(request.operation());
    }

    /** Returns whether the responses are equal except for the last, which has the given errors and zxid difference. */
    private static boolean differ(
            List<ClientObservation> ours, List<ClientObservation> theirs, int our, int their, long zxidsAhead) {
        int last = ours.size() - 1;
        return last >= 0
                && last == theirs.size() - 1
                && ours.subList(0, last).equals(theirs.subList(0, last))
                && ours.get(last).isReply()
                && theirs.get(last).isReply()
                && ours.get(last).error() == our
                && theirs.get(last).error() == their
                && ours.get(last).zxid() - theirs.get(last).zxid() == zxidsAhead;
    }

    /** Returns whether this deviation is the only difference between the two sides. */
    abstract boolean allows(Step step, List<ClientObservation> ours, List<ClientObservation> theirs);

    /**
     * Returns whether the two connections may differ without a visible difference. For a watch list that cannot be
     * fully decoded (see {@link #NULL_PATH_IS_NOT_WATCHED}), one side may have set some watches without sending an
     * event.
     */
    static boolean mayHide(Step step, List<ClientObservation> seen) {
        return (isRequest(step, OpCode.SET_WATCHES) || isRequest(step, OpCode.SET_WATCHES2))
                && last(seen).error() == MARSHALLING_ERROR;
    }

    /** Converts the only test string with a supplementary character, a path, to Zookit's encoding. */
    private static ClientObservation withWholeCharacters(ClientObservation seen) {
        String body = HexFormat.of().formatHex(seen.body()).replace("000000072feda0bdedb880", "000000052ff09f9880");
        return new ClientObservation(
                seen.kind(),
                seen.xid(),
                seen.zxid(),
                seen.error(),
                HexFormat.of().parseHex(body));
    }

    /** Returns the name in the compatibility table. */
    String id() {
        return name().toLowerCase(Locale.ENGLISH).replace('_', '-');
    }

    static Optional<Deviation> of(Step step, List<ClientObservation> ours, List<ClientObservation> theirs) {
        for (Deviation deviation : values()) {
            if (deviation.allows(step, ours, theirs)) {
                return Optional.of(deviation);
            }
        }
        return Optional.empty();
    }
}
