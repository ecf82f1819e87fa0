package io.zookit.recipes;

import io.zookit.client.Children;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import java.util.List;
import java.util.Optional;

/** Reads the states of queue items, several with one request if the server allows it. A client has one instance. Thread-safe. */
final class ItemStates {
    static final int BATCH_MAX = 128;

    enum State {
        FREE,
        CLAIMED,
        COMPLETED
    }

    private final Client client;
    private volatile boolean hasMultiRead = true;

    private ItemStates(Client client) {
        this.client = client;
    }

    static ItemStates of(Client client) {
        return client.attachment(ItemStates.class, () -> new ItemStates(client.direct()));
    }

    /** Returns the states of all given items, or only that of the first. */
    List<State> read(List<String> items, Requests requests) {
        // ZooKeeper before 3.6 closes the connection on a multiRead, so the server must be known to be newer.
        if (items.size() > 1 && hasMultiRead && client.supportsIndependentWatches()) {
            try {
                return requests.retry(() -> client.childrenTogether(items)).stream()
                        .map(ItemStates::state)
                        .toList();
            } catch (ClientException failure) {
                switch (failure.code()) {
                    // An older server after a reconnect, or a low multiRead.maxOps.
                    case UNIMPLEMENTED, BAD_ARGUMENTS -> hasMultiRead = false;
                    case NO_AUTH -> {
                        // An unreadable item must not hide those before it.
                    }
                    default -> throw failure;
                }
            }
        }
        return List.of(state(
                requests.ifExists(() -> client.children(items.get(0), null)).map(Children::names)));
    }

    private static State state(Optional<List<String>> children) {
        return children.map(names -> names.contains(Claim.NAME) ? State.CLAIMED : State.FREE)
                .orElse(State.COMPLETED);
    }
}
