package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import java.util.List;
import java.util.Map;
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
    /** The addresses of one version of the membership. */
    private record Addresses(Map<String, String> members, List<String> list) {}

    private final Group group;
    private final AtomicInteger turn;
    private volatile Addresses addresses = new Addresses(Map.of(), List.of());

    private Balancer(
            Client client, String path, Random chance, Consumer<ClientException> failed, @Nullable List<Acl> acl) {
        turn = new AtomicInteger(chance.nextInt(Integer.MAX_VALUE));
        group = new Group(client, path, null, failed, acl);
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
        List<String> now = currentAddresses();
        return now.isEmpty()
                ? Optional.empty()
                : Optional.of(now.get(Math.floorMod(turn.getAndIncrement(), now.size())));
    }

    /** Does not use the group's listener, which a blocked callback would delay. */
    private List<String> currentAddresses() {
        Map<String, String> members = group.members();
        Addresses known = addresses;
        if (known.members() != members) {
            known = new Addresses(members, List.copyOf(members.values()));
            addresses = known;
        }
        return known.list();
    }

    @Override
    public void close() {
        group.close();
    }
}
