package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A distributed generator of unique sequence numbers. It uses the data version of a single znode as its counter. */
public final class Numbers {
    private Numbers() {}

    /**
     * Returns a number that is larger than every number returned from this znode before. A lost response leaves a gap.
     *
     * @throws ClientException if the znode is not writable, the client has ended, or the connection was lost repeatedly
     */
    public static int next(Client client, String path) {
        return next(client, path, null);
    }

    /** Like {@link #next(Client, String)}, with the ACL of the znodes that it creates; null derives it from their parents. */
    public static int next(Client client, String path, @Nullable List<Acl> acl) {
        Requests requests = Requests.of(client).withAcl(acl);
        WriteAttempts attempts = new WriteAttempts(requests.retryLimit());
        while (true) {
            try {
                return requests.await(client.direct().set(path, null, Client.ANY_VERSION))
                        .version();
            } catch (ClientException failure) {
                if (failure.code() == ErrorCode.NO_NODE) {
                    requests.ensurePersistent(path);
                } else if (!Requests.isSessionReplaced(client, failure)) {
                    attempts.failed(failure);
                }
            }
        }
    }
}
