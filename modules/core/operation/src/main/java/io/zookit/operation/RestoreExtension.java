package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.RestorePaths;
import io.zookit.model.Stat;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.operation.CheckOperation.CheckVersion;
import io.zookit.operation.CreateOperation.Create;
import io.zookit.operation.SetDataOperation.SetData;
import io.zookit.tree.Outcome;
import io.zookit.tree.PendingZnode;
import io.zookit.tree.Znode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Implements the reserved paths ({@link RestorePaths}) through which backup and restore tools access state that the
 * ZooKeeper protocol does not expose. When a multi or multiRead is decoded, each operation on a reserved path is
 * rewritten to name the real znode. Limits and the audit log therefore apply to that znode. The resulting transactions
 * are standard ones, which Apache ZooKeeper can apply and replay.
 */
final class RestoreExtension {
    private static final int ANY_VERSION = -1;

    private RestoreExtension() {}

    /** Returns the replacement for a decoded part of a multiRead, or the part itself if its path is not reserved. */
    static MultiReadOperation.Part resolve(MultiReadOperation.Part part) {
        String path = stripPrefix(RestorePaths.RAW, part.request().path());
        return path == null || part.operation().code() != OpCode.GET_DATA
                ? part
                : new MultiReadOperation.Part(new RawRead(part.operation()), new PathRequest(path, false));
    }

    /** Returns the replacement for a decoded part of a multi, or the part itself if its path is not reserved. */
    static MultiOperation.Part<?> resolve(MultiOperation.Part<?> part) {
        if (part.request() instanceof SetData set && part.operation() instanceof SetDataOperation operation) {
            String path = stripPrefix(RestorePaths.VERSION, set.path());
            if (path != null) {
                return replacementPart(
                        operation,
                        new SetData(path, set.data(), ANY_VERSION),
                        // Tools detect this path by the error for a negative version, which changes nothing.
                        (access, identities) -> set.version() < 0
                                || (access.isAuthorized(path, Permissions.WRITE, identities)
                                        && access.isAuthorized(path, Permissions.ADMIN, identities)),
                        (request, context) -> raiseVersion(operation, request, set.version(), context));
            }
        } else if (part.request() instanceof Create create && part.operation() instanceof CreateOperation operation) {
            String path = stripPrefix(RestorePaths.COUNTER, create.path());
            if (path != null) {
                Create targetCreate = new Create(path, null, create.acl(), create.flags(), create.ttlMillis());
                return replacementPart(
                        operation,
                        targetCreate,
                        (access, identities) -> operation.isAuthorized(targetCreate, access, identities)
                                && access.isAuthorized(ZnodePath.parent(path), Permissions.ADMIN, identities),
                        (request, context) -> raiseCounter(operation, request, decodeCounter(create.data()), context));
            }
        } else if (part.request() instanceof CheckVersion check
                && part.operation() instanceof CheckOperation operation) {
            if (RestorePaths.EPOCH.equals(check.path())) {
                return replacementPart(
                        operation,
                        check,
                        (access, identities) -> check.version() <= 0
                                || access.isAuthorized(ZnodePath.CONFIG, Permissions.WRITE, identities)
                                || access.isAuthorized(ZnodePath.ROOT, Permissions.ADMIN, identities),
                        RestoreExtension::raiseEpoch);
            }
            String path = stripPrefix(RestorePaths.CREATED, check.path());
            if (path != null) {
                return replacementPart(
                        operation,
                        new CheckVersion(path, ANY_VERSION),
                        (access, identities) -> access.isAuthorized(path, Permissions.READ, identities),
                        (request, context) -> checkCreation(operation, request, check.version(), context));
            }
        }
        return part;
    }

    /** Returns the real path that follows a reserved prefix, or {@code null} if the path is not below the prefix. */
    private static @Nullable String stripPrefix(String prefix, @Nullable String path) {
        return path != null && ZnodePath.isWithin(path, prefix) ? ZnodePath.relativize(prefix, path) : null;
    }

    /** Returns the number in a request's data, or a negative value if there is no valid one. */
    private static int decodeCounter(byte @Nullable [] data) {
        return data == null || data.length != Integer.BYTES
                ? -1
                : ByteBuffer.wrap(data).getInt();
    }

    private static Txn raiseVersion(SetDataOperation operation, SetData request, int minimum, PrepareContext context) {
        if (minimum < 0) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        Txn txn = operation.prepare(request, context);
        if (!(txn instanceof Txn.SetData set)) {
            return txn;
        }
        PendingZnode node = context.pending().find(set.path());
        if (node == null || !context.allows(set.path(), node.acl(), Permissions.ADMIN)) {
            return Rejection.of(ErrorCode.NO_AUTH);
        }
        return new Txn.SetData(set.type(), set.path(), set.data(), Math.max(set.version(), minimum));
    }

    private static Txn raiseCounter(CreateOperation operation, Create request, int minimum, PrepareContext context) {
        if (minimum < 0) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        Txn txn = operation.prepare(request, context);
        if (!(txn instanceof Txn.Create create)) {
            return txn;
        }
        PendingZnode parent = context.pending().findParent(create.path());
        if (parent == null || !context.allows(ZnodePath.parent(create.path()), parent.acl(), Permissions.ADMIN)) {
            return Rejection.of(ErrorCode.NO_AUTH);
        }
        return new Txn.Create(
                create.type(),
                create.path(),
                null,
                create.acl(),
                create.ephemeral(),
                create.ttlMillis(),
                Math.max(create.parentCversion(), minimum));
    }

    /** Prepares a check that the low 32 bits of a znode's czxid have the expected value. */
    private static Txn checkCreation(
            CheckOperation operation, CheckVersion request, int expected, PrepareContext context) {
        Txn txn = operation.prepare(request, context);
        if (!(txn instanceof Txn.Check check)) {
            return txn;
        }
        PendingZnode node = context.pending().find(check.path());
        return node != null && (int) node.czxid() == expected ? txn : Rejection.of(ErrorCode.BAD_VERSION);
    }

    private static Txn raiseEpoch(CheckVersion request, PrepareContext context) {
        int minimum = request.version();
        if (minimum < 0 || minimum > RestorePaths.EPOCH_MAX) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        if (minimum > Zxid.epoch(context.header().zxid())) {
            if (!mayRaiseEpoch(context)) {
                return Rejection.of(ErrorCode.NO_AUTH);
            }
            context.pending().requireEpoch(minimum);
        }
        return new Txn.Check(RestorePaths.EPOCH, minimum);
    }

    /**
     * Returns whether the client may raise the epoch, which forces an election. This requires WRITE permission on the
     * config znode, or ADMIN permission on the root. Because the root is open to everyone by default, permission on the
     * root suffices only while the tree has no application data.
     */
    private static boolean mayRaiseEpoch(PrepareContext context) {
        PendingZnode config = context.pending().find(ZnodePath.CONFIG);
        if (config != null && context.allows(ZnodePath.CONFIG, config.acl(), Permissions.WRITE)) {
            return true;
        }
        PendingZnode root = context.pending().find(ZnodePath.ROOT);
        return root != null && root.childCount() == 1 && context.allows(ZnodePath.ROOT, root.acl(), Permissions.ADMIN);
    }

    private static <R extends RequestBody> MultiOperation.Part<R> replacementPart(
            WriteOperation<R> standard,
            R request,
            BiPredicate<AccessCheck, List<Id>> authorization,
            BiFunction<R, PrepareContext, Txn> preparation) {
        return new MultiOperation.Part<>(new ReplacedWrite<>(standard, authorization, preparation), request);
    }

    /** Wraps a standard write operation and replaces only the steps that authorize it and prepare its transaction. */
    private record ReplacedWrite<R extends RequestBody>(
            WriteOperation<R> standard,
            BiPredicate<AccessCheck, List<Id>> authorization,
            BiFunction<R, PrepareContext, Txn> preparation)
            implements WriteOperation<R> {
        @Override
        public OpCode code() {
            return standard.code();
        }

        @Override
        public R decode(JuteReader body) {
            return standard.decode(body);
        }

        @Override
        public boolean isAuthorized(R request, AccessCheck check, List<Id> identities) {
            return authorization.test(check, identities);
        }

        @Override
        public Txn prepare(R request, PrepareContext context) {
            return preparation.apply(request, context);
        }

        @Override
        public boolean grows(R request) {
            return standard.grows(request);
        }

        @Override
        public boolean makesEphemeral(R request) {
            return standard.makesEphemeral(request);
        }

        @Override
        public void writeResponse(Outcome outcome, JuteWriter response) {
            standard.writeResponse(outcome, response);
        }
    }

    /** A getData whose stat contains the raw ephemeral owner value. */
    private record RawRead(ReadOperation<PathRequest> standard) implements ReadOperation<PathRequest> {
        @Override
        public OpCode code() {
            return standard.code();
        }

        @Override
        public PathRequest decode(JuteReader body) {
            return standard.decode(body);
        }

        @Override
        public ErrorCode respond(PathRequest request, ReadContext context, JuteWriter response) {
            Znode node = context.find(request.path());
            ErrorCode mayRead = context.mayRead(request.path(), node);
            if (node == null || mayRead != ErrorCode.OK) {
                return mayRead;
            }
            if (node.dataLength() < 0) {
                response.writeBuffer(null);
            } else {
                response.writeBuffer(node.content(), node.dataOffset(), node.dataLength());
            }
            Stat stat = node.stat();
            response.writeStat(new Stat(
                    stat.czxid(),
                    stat.mzxid(),
                    stat.ctime(),
                    stat.mtime(),
                    stat.version(),
                    stat.cversion(),
                    stat.aversion(),
                    node.ephemeralOwner(),
                    stat.dataLength(),
                    stat.numChildren(),
                    stat.pzxid()));
            return ErrorCode.OK;
        }

        @Override
        public long responseBytes(PathRequest request, ReadContext context) {
            return standard.responseBytes(request, context);
        }
    }
}
