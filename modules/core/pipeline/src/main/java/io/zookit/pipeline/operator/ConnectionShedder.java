package io.zookit.pipeline.operator;

import io.zookit.pipeline.connection.ClientConnection;
import java.util.Collection;
import java.util.List;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a share of the client connections to rebalance an ensemble. Used on the state thread. */
final class ConnectionShedder {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionShedder.class);

    private ConnectionShedder() {}

    /** Closes the given percentage, rounded to the nearest count, of the connections that have a session. Returns the count. */
    static int shed(Collection<ClientConnection> connections, int percentage, RandomGenerator random) {
        List<ClientConnection> open = connections.stream()
                .filter(each -> each.session() != null && !each.isClosed())
                .toList();
        int wanted = (int) Math.round(open.size() * (percentage / 100.0));
        int left = wanted;
        for (int i = 0; left > 0; i++) {
            // Selection sampling: each subset of the wanted size is equally likely.
            if (random.nextInt(open.size() - i) < left) {
                open.get(i).transport().close();
                left--;
            }
        }
        LOG.info("Shed {} of {} client connections ({}%); their sessions stay open", wanted, open.size(), percentage);
        return wanted;
    }
}
