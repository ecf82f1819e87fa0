package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A round-robin load balancer over the live members of a {@link Group}, in which each member publishes its address as
 * its data. Thread-safe.
 */
public final class Balancer implements AutoCloseable {
    private final Group group;
    private final AtomicInteger turn;
    private volatile List<String> addresses = List.of();

    private Balancer(
            Client client, String path, Random chance, Consumer<ClientException> failed, @Nullable List<Acl> acl) {
        turn = new AtomicInteger(chance.nextInt(Integer.MAX_VALUE));
        group = Group.follow(client, path, members -> addresses = List.copyOf(members.values()), failed, acl);
    }

    /**
     * Creates a balancer that follows a group until it is closed.
     *
     * @param chance selects the first member, so that callers do not all start with the same one
     * @param failed receives the failure that ends the subscription
     */
    public static Balancer over(Client client, String path, Random chance, Consumer<ClientException> failed) {
        return over(client, path, chance, failed, null);
    }

    /** Like {@link #over(Client, String, Random, Consumer)}, with the ACL of the znodes that it creates; null derives it from their parents. */
    public static Balancer over(
            Client client, String path, Random chance, Consumer<ClientException> failed, @Nullable List<Acl> acl) {
        return new Balancer(client, path, chance, failed, acl);
    }

    /** Returns the address of the next member, or empty if there is none. Sends no request. */
    public Optional<String> next() {
        List<String> now = addresses;
        return now.isEmpty()
                ? Optional.empty()
                : Optional.of(now.get(Math.floorMod(turn.getAndIncrement(), now.size())));
    }

    @Override
    public void close() {
        group.close();
    }
}
