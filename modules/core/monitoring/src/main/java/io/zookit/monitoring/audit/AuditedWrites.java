package io.zookit.monitoring.audit;

import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.monitoring.audit.AuditEvent.Result;
import io.zookit.operation.AccessControl;
import io.zookit.operation.AclRequest;
import io.zookit.operation.Caller;
import io.zookit.operation.CreateRequest;
import io.zookit.operation.RequestBody;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tree.Outcome;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes audit events for the successful and failed writes of this server's clients. Runs on the state thread.
 *
 * <p>The fields match Apache ZooKeeper's audit log: only setACL logs an ACL, and a create within a multi has no znode
 * type if it is sequential or has a TTL.
 */
public final class AuditedWrites {
    /**
     * The maximum length of the user field. The field is repeated for each operation of a multi, so both its total
     * length and the length of each name in it are limited.
     */
    private static final int USERS_LENGTH_MAX = 1024;

    private static final int USER_LENGTH_MAX = 512;
    private static final String TRUNCATED = "...";

    private final AuditLog log;
    private final AccessControl access;

    /**
     * Creates an auditor that writes to the given log.
     *
     * @param access determines which part of an identity may be logged
     */
    public AuditedWrites(AuditLog log, AccessControl access) {
        this.log = log;
        this.access = access;
    }

    /**
     * Audits a write after its outcome has been applied.
     *
     * @param request the request body; {@code null} if it could not be decoded
     */
    public void decided(
            Caller caller, PeerFacts peer, OpCode operation, @Nullable RequestBody request, Outcome outcome) {
        if (!log.isOn()) {
            return;
        }
        String name = auditName(operation);
        if (name == null || (request == null && operation != OpCode.MULTI)) {
            return;
        }
        Client client = client(caller, peer);
        if (operation == OpCode.MULTI) {
            auditMulti(client, request, outcome);
            return;
        }
        boolean succeeded = outcome.error() == ErrorCode.OK;
        String path = succeeded || request == null ? outcome.path() : request.path();
        String type = request instanceof CreateRequest create ? znodeType(create) : null;
        String acl = request instanceof AclRequest set ? aclText(set.acl()) : null;
        write(client, name, path, type, acl, succeeded);
    }

    /** Audits an operator's request to close another session. */
    public void sessionCloseRequested(Caller caller, PeerFacts peer, long sessionId, boolean now) {
        if (log.isOn()) {
            Client client = client(caller, peer);
            log.write(
                    event(client, now ? "closeSessionNow" : "closeSession")
                            .with("target_session", AuditLog.session(sessionId)),
                    Result.INVOKED);
        }
    }

    /** Audits an operator's request to read the history of a znode, or to purge. */
    public void storedDataAccessed(Caller caller, PeerFacts peer, String operation, @Nullable String path) {
        if (log.isOn()) {
            log.write(event(client(caller, peer), operation).with("znode", path), Result.INVOKED);
        }
    }

    /** Audits a query or a session close of a client that is not an operator. */
    public void queryDenied(Caller caller, PeerFacts peer) {
        if (log.isOn()) {
            log.write(event(client(caller, peer), "operatorRequest"), Result.FAILURE);
        }
    }

    private Client client(Caller caller, PeerFacts peer) {
        return new Client(AuditLog.session(caller.sessionId()), users(caller.identities()), address(peer));
    }

    /** The fields that identify the requesting client in an audit line. */
    private record Client(String session, @Nullable String users, String address) {}

    private static AuditEvent event(Client client, String operation) {
        return new AuditEvent()
                .with("session", client.session())
                .with("user", client.users())
                .with("ip", client.address())
                .with("operation", operation);
    }

    private void write(
            Client client,
            String operation,
            @Nullable String path,
            @Nullable String type,
            @Nullable String acl,
            boolean succeeded) {
        log.write(
                event(client, operation)
                        .with("znode", path)
                        .with("znode_type", type)
                        .with("acl", acl),
                succeeded ? Result.SUCCESS : Result.FAILURE);
    }

    private void auditMulti(Client client, @Nullable RequestBody request, Outcome outcome) {
        boolean succeeded = outcome.error() == ErrorCode.OK
                && outcome.parts().stream().noneMatch(part -> part.type() == OpCode.ERROR);
        if (!succeeded || request == null) {
            write(client, "multiOperation", request == null ? null : request.path(), null, null, false);
            return;
        }
        List<RequestBody> origins = request.origins(outcome);
        for (int i = 0; i < outcome.parts().size(); i++) {
            Outcome part = outcome.parts().get(i);
            String name = auditName(part.type());
            if (name != null) {
                write(client, name, part.path(), znodeType(origins.get(i), part), null, true);
            }
        }
    }

    private static @Nullable String znodeType(RequestBody request, Outcome result) {
        return request instanceof CreateRequest create
                        && result.type() != OpCode.CREATE_TTL
                        && String.valueOf(result.path()).equals(create.path())
                ? znodeType(create)
                : null;
    }

    private static @Nullable String znodeType(CreateRequest request) {
        CreateMode mode = CreateMode.ofFlag(request.flags());
        return mode == null ? null : mode.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of an operation in the audit log, or {@code null} if the operation is not audited. */
    private static @Nullable String auditName(OpCode operation) {
        return switch (operation) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> "create";
            case DELETE -> "delete";
            case SET_DATA -> "setData";
            case SET_ACL -> "setAcl";
            case MULTI -> "multiOperation";
            case RECONFIG -> "reconfig";
            default -> null;
        };
    }

    private @Nullable String users(List<Id> identities) {
        StringJoiner users = new StringJoiner(",");
        for (Id identity : identities) {
            String name = identity.isSuper() ? "" : access.userName(identity);
            if (name.isBlank()) {
                continue;
            }
            if (users.length() >= USERS_LENGTH_MAX) {
                users.add(TRUNCATED);
                break;
            }
            users.add(name.length() > USER_LENGTH_MAX ? name.substring(0, USER_LENGTH_MAX) + TRUNCATED : name);
        }
        return users.length() == 0 ? null : users.toString();
    }

    private static String address(PeerFacts peer) {
        InetAddress address = peer.remoteAddress().getAddress();
        return address == null ? "" : address.getHostAddress();
    }

    private static String aclText(List<Acl> acl) {
        return acl.stream()
                .map(entry -> entry.id().scheme() + ":" + entry.id().id() + ":" + AclText.letters(entry.permissions()))
                .collect(Collectors.joining());
    }
}
