package io.zookit.zab;

import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.role.ActiveRole;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Holds the learners that connect during an election, until it is known whether this server leads. */
final class EarlyLearners {
    private static final int LINKS_MAX = 256;

    private final ZabEffects effects;

    /** The links, each with its first message if one has arrived. */
    private final Map<Long, @Nullable QuorumMessage> links = new LinkedHashMap<>();

    EarlyLearners(ZabEffects effects) {
        this.effects = effects;
    }

    /** Returns false if too many learners are waiting. */
    boolean add(long link) {
        if (links.size() == LINKS_MAX) {
            return false;
        }
        links.put(link, null);
        return true;
    }

    boolean contains(long link) {
        return links.containsKey(link);
    }

    void remove(long link) {
        links.remove(link);
    }

    /** Buffers the first message of an early learner. Returns false if the link belongs to none. */
    boolean buffer(long link, QuorumMessage message) {
        if (!links.containsKey(link)) {
            return false;
        }
        if (links.put(link, message) != null) {
            links.remove(link);
            effects.closeLink(link, "sent a second message before LEADERINFO");
        }
        return true;
    }

    /** Passes the learners to a new leader, or disconnects them if the new role is a learner too. */
    void roleChanged(ActiveRole role) {
        if (role.state() == PeerState.LOOKING) {
            return;
        }
        Map<Long, @Nullable QuorumMessage> waiting = new LinkedHashMap<>(links);
        links.clear();
        waiting.forEach((link, message) -> {
            if (role.state() != PeerState.LEADING) {
                effects.closeLink(link, "this server does not lead");
            } else {
                role.learners().orElseThrow().add(link);
                if (message != null) {
                    role.received(link, message);
                }
            }
        });
    }
}
