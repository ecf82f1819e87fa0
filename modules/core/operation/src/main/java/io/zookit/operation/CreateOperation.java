package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.tree.Outcome;
import io.zookit.tree.PendingTree;
import io.zookit.tree.PendingZnode;
import io.zookit.tree.QuotaValues;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The create, create2, createContainer and createTTL operations, which share their validation and differ mainly in
 * their request and response formats.
 *
 * @param code CREATE, CREATE2, CREATE_CONTAINER or CREATE_TTL
 */
record CreateOperation(OpCode code) implements WriteOperation<CreateOperation.Create> {
    private static final int NO_TTL = -1;
    /** The length of a sequential suffix, which is the parent's counter formatted with {@code %010d}. */
    private static final int SUFFIX_DIGITS = 10;

    /**
     * A create request.
     *
     * @param flags the flag value of a {@link CreateMode}
     * @param ttlMillis the TTL, or -1 if the request has none
     */
    record Create(@Nullable String path, byte @Nullable [] data, List<Acl> acl, int flags, long ttlMillis)
            implements CreateRequest {
        @Override
        public long objectBytes() {
            return RequestObjects.aclBytes(acl);
        }

        Create withoutTtl() {
            return new Create(path, data, acl, flags, NO_TTL);
        }
    }

    @Override
    public Create decode(JuteReader body) {
        return new Create(
                body.readString(),
                body.readData(),
                body.readAcls(),
                body.readInt(),
                code == OpCode.CREATE_TTL ? body.readLong() : NO_TTL);
    }

    /**
     * Returns the effective opcode of a create within a multi, which the client protocol derives from the create mode.
     * If the request's opcode is not createTTL, a TTL mode or an unknown mode makes the multi malformed.
     *
     * @return one of the four create opcodes
     * @throws WireFormatException if the flags are invalid for this opcode
     */
    OpCode codeAsPart(Create request) {
        CreateMode mode = CreateMode.ofFlag(request.flags());
        if (code == OpCode.CREATE_TTL) {
            boolean plain = mode == null || !mode.hasTtl();
            return plain ? codeOf(mode, OpCode.CREATE) : code;
        }
        if (mode == null || mode.hasTtl()) {
            throw new WireFormatException("flags " + request.flags() + " of a part that creates");
        }
        return codeOf(mode, code);
    }

    private static OpCode codeOf(@Nullable CreateMode mode, OpCode otherwise) {
        return mode == CreateMode.CONTAINER ? OpCode.CREATE_CONTAINER : otherwise;
    }

    @Override
    public boolean isAuthorized(Create request, AccessCheck check, List<Id> identities) {
        String path = request.path();
        return check.isAuthorized(
                path == null ? null : checkedPath(path, request, check), Permissions.CREATE, request.acl(), identities);
    }

    @Override
    public Txn prepare(Create request, PrepareContext context) {
        CreateMode mode = CreateMode.ofFlag(request.flags());
        ErrorCode modeError = modeError(mode, request.ttlMillis(), context.extendedTypes());
        if (mode == null || modeError != ErrorCode.OK) {
            return Rejection.of(modeError);
        }
        if (mode.isEphemeral() && !context.ephemerals()) {
            // The session is still local, although its server should have upgraded it to a global one first. Other
            // servers do not track a local session, so they could not tell when to delete the znode.
            return Rejection.of(ErrorCode.SESSION_EXPIRED);
        }
        String path = request.path();
        if (path == null) {
            return Rejection.of(ErrorCode.MARSHALLING_ERROR);
        }
        if (path.lastIndexOf('/') < 0 || path.indexOf('\0') >= 0) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = context.check().complete(request.acl(), context.identities());
        if (acl == null) {
            return Rejection.of(ErrorCode.INVALID_ACL);
        }
        PendingZnode parent = context.pending().findParent(path);
        if (parent == null) {
            return Rejection.of(ErrorCode.NO_NODE);
        }
        if (!context.allows(checkedPath(path, request, context.check()), parent.acl(), Permissions.CREATE, acl)) {
            return Rejection.of(ErrorCode.NO_AUTH);
        }
        return prepare(
                request, mode, mode.isSequential() ? withSuffix(path, parent, context) : path, acl, parent, context);
    }

    private Txn prepare(
            Create request, CreateMode mode, String path, List<Acl> acl, PendingZnode parent, PrepareContext context) {
        if (ZnodePath.problem(path) != null) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        if (context.pending().find(path) != null) {
            return Rejection.of(ErrorCode.NODE_EXISTS);
        }
        if (parent.isEphemeral()) {
            return Rejection.of(ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
        }
        if (!QuotaValues.allows(path, request.data())) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        ErrorCode limitError = limitError(request, mode, path, context);
        if (limitError != ErrorCode.OK) {
            return Rejection.of(limitError);
        }
        return new Txn.Create(
                txnType(mode),
                path,
                request.data(),
                acl,
                mode.isEphemeral(),
                mode.hasTtl() ? request.ttlMillis() : 0,
                parent.cversion() + 1);
    }

    /**
     * Returns the path for access checks. Only the leader knows the counter of a sequential znode, so zeros replace it.
     * Without a suffix, the right to create {@code /a} would include {@code /a0000000001}.
     */
    private static String checkedPath(String path, Create request, AccessCheck check) {
        CreateMode mode = check.needsPath() ? CreateMode.ofFlag(request.flags()) : null;
        return mode != null && mode.isSequential() ? path + suffix(0) : path;
    }

    /** Checks the quotas, and then the session's limit on ephemeral znodes. */
    private static ErrorCode limitError(Create request, CreateMode mode, String path, PrepareContext context) {
        byte[] data = request.data();
        ErrorCode quotaError = context.limits().quota(context.pending(), path, 1, data == null ? 0 : data.length);
        return quotaError == ErrorCode.OK && mode.isEphemeral()
                ? context.limits()
                        .mayOwnOneMore(context.pending(), context.header().sessionId())
                : quotaError;
    }

    /**
     * Returns the transaction type, which follows from the opcode: the container flag on a plain create does not create
     * a container.
     */
    private OpCode txnType(CreateMode mode) {
        return code == OpCode.CREATE_TTL && !mode.hasTtl() ? OpCode.CREATE2 : code;
    }

    private static ErrorCode modeError(@Nullable CreateMode mode, long ttlMillis, boolean extendedTypes) {
        if (mode == null) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        if (!mode.hasTtl()) {
            // In the client protocol, any negative TTL means that there is none.
            return ttlMillis < 0 ? ErrorCode.OK : ErrorCode.BAD_ARGUMENTS;
        }
        if (!extendedTypes) {
            return ErrorCode.UNIMPLEMENTED;
        }
        boolean inRange = ttlMillis >= 1 && ttlMillis <= EphemeralOwner.TTL_MILLIS_MAX;
        return inRange ? ErrorCode.OK : ErrorCode.BAD_ARGUMENTS;
    }

    @Override
    public boolean makesEphemeral(Create request) {
        CreateMode mode = CreateMode.ofFlag(request.flags());
        return mode != null && mode.isEphemeral() && code != OpCode.CREATE_CONTAINER;
    }

    private static String withSuffix(String path, PendingZnode parent, PrepareContext context) {
        PendingTree pending = context.pending();
        String parentPath = path.substring(0, Math.max(path.lastIndexOf('/'), 1));
        int number = pending.nextSequence(parentPath, parent, taken -> pending.find(path + suffix(taken)) != null);
        return path + suffix(number);
    }

    private static String suffix(int counter) {
        String digits = Integer.toString(counter);
        if (counter >= 0 && digits.length() <= SUFFIX_DIGITS) {
            return "0".repeat(SUFFIX_DIGITS - digits.length()) + digits;
        }
        return String.format(Locale.ENGLISH, "%010d", counter);
    }

    @Override
    public void writeResponse(Outcome outcome, JuteWriter response) {
        response.writeString(outcome.path());
        if (code != OpCode.CREATE && outcome.stat() != null) {
            response.writeStat(outcome.stat());
        }
    }
}
