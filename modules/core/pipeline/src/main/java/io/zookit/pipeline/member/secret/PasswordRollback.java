package io.zookit.pipeline.member.secret;

import io.zookit.memberstatus.PasswordStatus;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.Closure;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.session.EnsemblePasswords;
import io.zookit.session.SecretUse;
import io.zookit.session.Session;
import io.zookit.session.SessionIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the connected clients public passwords, once this member issues only those. A password arrives only in a connect response, so their
 * connections are closed. A gateway passes that on to its client. One session timeout later, each client has reconnected or has lost its session.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class PasswordRollback {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordRollback.class);

    private static final int CHECK_MILLIS = 1_000;

    private final MemberContext server;
    private final EnsemblePasswords passwords;
    private final Collection<ClientConnection> connections;
    private final ReplyStage replies;

    /** The connections whose clients still have a secret password. */
    private final List<ClientConnection> outdated = new ArrayList<>();

    private boolean issuesOnlyPublic;
    private boolean complete;
    private long endMillis = Long.MAX_VALUE;
    private long checkMillis;

    /** @param connections a view of all client connections */
    public PasswordRollback(
            MemberContext server,
            EnsemblePasswords passwords,
            Collection<ClientConnection> connections,
            ReplyStage replies) {
        this.server = server;
        this.passwords = passwords;
        this.connections = connections;
        this.replies = replies;
        issuesOnlyPublic = passwords.issuesOnlyPublic();
        checkMillis = server.clock().monotonicMillis();
    }

    /** Restarts the wait, because a new leader restarts the session timeouts. */
    void roleStarted() {
        endMillis = Long.MAX_VALUE;
    }

    public void run(long nowMillis) {
        if (passwords.use() != SecretUse.ACCEPT) {
            return;
        }
        if (issuesOnlyPublic != passwords.issuesOnlyPublic()) {
            issuesOnlyPublic = !issuesOnlyPublic;
            restart(nowMillis);
        }
        if (nowMillis < nextDeadlineMillis(nowMillis)) {
            return;
        }
        checkMillis = nowMillis + CHECK_MILLIS;
        outdated.removeIf(this::closeUnlessLocal);
        if (endMillis == Long.MAX_VALUE) {
            endMillis = nowMillis + longestTimeoutMillis();
        }
        if (!complete && nowMillis >= endMillis) {
            complete = true;
            LOG.info("All clients have public session passwords, which survive a rollback");
        }
    }

    private void restart(long nowMillis) {
        complete = false;
        endMillis = Long.MAX_VALUE;
        checkMillis = nowMillis;
        outdated.clear();
        if (issuesOnlyPublic) {
            connections.stream()
                    .filter(each -> each.session() != null && passwords.mayHaveSecretPassword(each.sessionId()))
                    .forEach(outdated::add);
            LOG.info("All members accept public session passwords; reconnecting {} clients", outdated.size());
        }
    }

    /** Spares a local session until it becomes global. It would expire at another member, and ends with this server in any case. */
    private boolean closeUnlessLocal(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        if (session == null || connection.isClosed()) {
            return true;
        } else if (session.isLocal() || session.isUpgrading()) {
            return false;
        }
        replies.disconnect(connection, Closure.FINAL, "the client must receive another session password");
        return true;
    }

    private int longestTimeoutMillis() {
        return sessions()
                .filter(session -> passwords.mayHaveSecretPassword(session.id()))
                .mapToInt(session -> Math.max(session.timeoutMillis(), session.loggedTimeoutMillis()))
                .max()
                .orElse(0);
    }

    private Stream<Session<ClientConnection>> sessions() {
        return StreamSupport.stream(server.state().sessions().spliterator(), false);
    }

    public long nextDeadlineMillis(long nowMillis) {
        boolean isRunning = passwords.use() == SecretUse.ACCEPT
                && issuesOnlyPublic
                && passwords.isInformed()
                && server.role().serves();
        return isRunning && !(complete && outdated.isEmpty()) ? checkMillis : Long.MAX_VALUE;
    }

    PasswordStatus status() {
        if (passwords.issuesOnlyPublic()) {
            return complete || passwords.use() != SecretUse.ACCEPT ? PasswordStatus.PUBLIC : PasswordStatus.REVERTING;
        }
        boolean isSecret = passwords.issuesFromFile()
                || passwords.newTag() != SessionIds.NO_TAG
                || sessions().anyMatch(session -> passwords.protects(session.id()));
        return isSecret ? PasswordStatus.SECRET : PasswordStatus.PUBLIC;
    }
}
