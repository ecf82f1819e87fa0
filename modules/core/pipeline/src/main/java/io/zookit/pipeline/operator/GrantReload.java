package io.zookit.pipeline.operator;

import io.zookit.model.Id;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.spi.auth.IdentityGrant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the settings of the identity grants, between two requests.
 *
 * <p>Not thread-safe; used only by the state thread.
 *
 * @param connections a view of all client connections
 */
public record GrantReload(List<IdentityGrant> grants, Collection<ClientConnection> connections, ReplyStage replies) {
    private static final Logger LOG = LoggerFactory.getLogger(GrantReload.class);

    /**
     * Replaces the grants. A connection keeps its identities until it ends, so the connections that
     * would no longer be granted one of theirs are closed.
     *
     * @param replaceGrants makes the grants use their new settings
     * @param requesterId the session that has requested the reload; it stays connected to receive the report
     */
    public void apply(Runnable replaceGrants, long requesterId) {

        Map<ClientConnection, List<Id>> before = new LinkedHashMap<>();
        for (ClientConnection connection : connections) {
            List<Id> granted = granted(connection);
            if (!granted.isEmpty() && (requesterId == 0 || connection.sessionId() != requesterId)) {
                before.put(connection, granted);
            }
        }
        replaceGrants.run();
        before.forEach((connection, granted) -> {
            if (!granted(connection).containsAll(granted)) {
                LOG.info(
                        "The reload has revoked a granted identity of {}; closing the connection",
                        connection.peer().remoteAddress());
                replies.disconnect(connection);
            }
        });
    }

    private List<Id> granted(ClientConnection connection) {
        List<Id> granted = new ArrayList<>();
        grants.forEach(grant -> granted.addAll(grant.grant(connection.identities())));
        return granted;
    }
}
