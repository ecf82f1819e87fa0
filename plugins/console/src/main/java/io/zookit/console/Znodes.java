package io.zookit.console;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.subtree.InProcessClient;
import io.zookit.subtree.Response;
import io.zookit.subtree.ZnodeRequest;
import io.zookit.subtree.ZnodeSession;
import io.zookit.wire.JuteReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes znodes on behalf of one client, subject to the server's ACL checks. Thread-safe. Each call blocks
 * until its response arrives.
 */
final class Znodes implements AutoCloseable {
    private static final String SCHEME = "digest";

    private final InProcessClient client;
    private final WatchedServer server;
    private final PeerFacts peer;
    private final byte[] credentials;

    /**
     *
     * @param peer the client's address and certificates
     * @param credentials {@code user:password}, or {@code null} for an anonymous client
     * @param memory decides whether a call may hold a number of bytes
     * @param onIdle called when an idle session ends; must not block
     */
    Znodes(WatchedServer server, PeerFacts peer, byte @Nullable [] credentials, LongPredicate memory, Runnable onIdle) {
        this.server = server;
        this.peer = peer;
        this.credentials = credentials == null ? new byte[0] : credentials;
        this.client =
                new InProcessClient(server, peer, SCHEME, credentials, ResponseLimits.BUFFER_BYTES, memory, onIdle);
    }

    ZnodeSession session() {
        return client;
    }

    /** The data and stat of a znode. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared with equals().
    record Value(byte[] bytes, Stat stat) {}

    /** Returns whether a response reports that the znode is missing or that the client may not read it. */
    static boolean isAbsent(Response response) {
        return response.error() == ErrorCode.NO_NODE.code() || response.error() == ErrorCode.NO_AUTH.code();
    }

    /** Returns whether a path is in the {@code /zookeeper} subtree, which the server maintains. */
    static boolean isSystem(String path) {
        return path.equals(ZnodePath.ZOOKEEPER) || path.startsWith(ZnodePath.ZOOKEEPER + "/");
    }

    /** Decodes a list of children within the memory limit, or throws {@link RefusedException} for an error. */
    List<String> childNames(Response response, String path) {
        check(response, ZnodeRequest.read(OpCode.GET_CHILDREN, path));
        return client.childNames(response, path);
    }

    /** Returns the stats of several znodes in the given order, with {@code null} for a deleted znode. */
    List<@Nullable Stat> stats(List<String> paths) {
        List<@Nullable Stat> stats = new ArrayList<>();
        for (Response response : sendAll(OpCode.EXISTS, paths)) {
            stats.add(response.error() == ErrorCode.OK.code() ? response.body().readStat() : null);
        }
        return stats;
    }

    Value value(String path) {
        JuteReader body = execute(ZnodeRequest.read(OpCode.GET_DATA, path));
        byte[] bytes = body.readBuffer();
        return new Value(bytes == null ? new byte[0] : bytes, body.readStat());
    }

    /** Returns the number of znodes in a subtree, including the subtree's root. */
    int subtreeSize(String path) {
        return 1
                + execute(ZnodeRequest.read(OpCode.GET_ALL_CHILDREN_NUMBER, path))
                        .readInt();
    }

    /**
     * Sends a request, and returns the body of its response.
     *
     * @throws RefusedException if the server returns an error
     */
    JuteReader execute(ZnodeRequest request) {
        return check(attempt(request), request);
    }

    /** Sends a request, and returns its response even if that is an error. */
    Response attempt(ZnodeRequest request) {
        return client.attempt(request);
    }

    /** Sends a control request, and returns the body of its response. */
    JuteReader control(int action, long argument, byte[] payload) {
        Response response = client.control(action, argument, payload);
        if (response.code() == ErrorCode.NO_AUTH) {
            throw new RefusedException(
                    RefusedException.FORBIDDEN,
                    "this view is for operators; log in as a superuser, or as a user who may write " + ZnodePath.CONFIG
                            + " under its ACL and any authorization policy");
        }
        if (response.code() != ErrorCode.OK) {
            throw RefusedException.of(response.code(), "the query");
        }
        return response.body();
    }

    /** Pipelines one read for each path, and returns the responses in order. */
    Iterable<Response> sendAll(OpCode operation, List<String> paths) {
        return client.sendAll(operation, paths);
    }

    /**
     * Returns the body of a response.
     *
     * @throws RefusedException if the response is an error
     */
    JuteReader check(Response response, ZnodeRequest request) {
        if (response.code() == ErrorCode.OK) {
            return response.body();
        }
        int permissions = switch (request.operation()) {
            case CREATE -> Permissions.CREATE;
            case DELETE -> Permissions.DELETE;
            case SET_DATA -> Permissions.WRITE;
            case SET_ACL -> Permissions.ADMIN;
            case GET_ACL -> Permissions.READ | Permissions.ADMIN;
            default -> Permissions.READ;
        };
        String path = request.path();
        if (response.code() == ErrorCode.NO_AUTH) {
            boolean checksParentAcl = permissions == Permissions.CREATE || permissions == Permissions.DELETE;
            throw policyDenial(path, permissions)
                    .orElseGet(() -> new RefusedException(
                            RefusedException.FORBIDDEN,
                            "the ACL of " + ResponseLimits.abbreviate(checksParentAcl ? ZnodePath.parent(path) : path)
                                    + " does not allow this operation"));
        }
        boolean lacksParent = permissions == Permissions.CREATE && response.code() == ErrorCode.NO_NODE;
        throw RefusedException.of(
                response.code(), ResponseLimits.abbreviate(lacksParent ? ZnodePath.parent(path) : path));
    }

    /** Returns the refusal if an authorization plugin denies this client all of the permissions on a path. */
    Optional<RefusedException> policyDenial(String path, int permissions) {
        return server.state()
                .flatMap(state -> state.denyingAuthorizer(peer, SCHEME, credentials, path, permissions))
                .map(plugin -> new RefusedException(
                        RefusedException.FORBIDDEN,
                        "the policy of the authorization plugin " + plugin + " does not allow this operation on "
                                + ResponseLimits.abbreviate(path)));
    }

    @Override
    public void close() {
        client.close();
    }
}
