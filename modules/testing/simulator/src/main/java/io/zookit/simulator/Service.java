package io.zookit.simulator;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.CreateMode;
import io.zookit.recipes.Candidacy;
import io.zookit.recipes.Configuration;
import io.zookit.recipes.Election;
import io.zookit.recipes.Group;
import io.zookit.recipes.SubtreeCache;
import io.zookit.simulator.check.RecipeChecker.Holder;
import io.zookit.simulator.check.ReferenceTree;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.RandomStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A simulated application with a long-lived client. It campaigns, is a member of a group, and follows a configuration and a subtree, which it
 * also changes. The checker sees it as the leader from its {@code elected} callback to its {@code lost} callback, except while it is paused.
 */
final class Service {
    private static final String ELECTION = "/service-election";
    private static final String MEMBERS = "/service-members";
    private static final String TREE = "/service-tree";
    private static final String CONFIGURATION = TREE + "/a";
    private static final List<String> PATHS =
            List.of(TREE, CONFIGURATION, TREE + "/a/x", TREE + "/b", TREE + "/b/x", TREE + "/b/y");
    /** The time in which the threads of a process react after a pause. */
    private static final long REACTION_MICROS = 1_000;

    private static final long WORK_MICROS_MAX = 150_000;
    private static final long POLL_MICROS = 50_000;
    private static final int EXPIRY_PERCENT = 30;

    private final World world;
    private final RecipeClients recipes;
    private final RandomStream random;
    private final String name;
    private final BooleanSupplier isFinished;
    private final ClientProcess process;
    private final Client client;
    /** The subtree according to the cache's listener. */
    private final Map<String, Data> reported = new HashMap<>();

    private @Nullable SubtreeCache cache;
    private @Nullable Holder holder;
    /** Thrown after the step, because a cache only logs the exceptions of its listeners. */
    private @Nullable Violation violation;

    private long leaderSession;
    private long configurationZxid;
    private boolean isLeading;
    private boolean hasResigned;

    Service(
            World world,
            RecipeClients recipes,
            RandomStream random,
            String name,
            int machine,
            int timeoutMillis,
            BooleanSupplier isFinished) {
        this.world = world;
        this.recipes = recipes;
        this.random = random;
        this.name = name;
        this.isFinished = isFinished;
        process = new ClientProcess(world, random, machine, timeoutMillis, true, this::run);
        client = process.client();
    }

    ClientProcess process() {
        return process;
    }

    void check() {
        if (violation != null) {
            throw violation;
        }
    }

    void kill() {
        process.kill();
        if (holder != null) {
            recipes.checker().remove(holder);
        }
    }

    /** Returns whether the service has led after the fault phase, and all recipes agree with the committed state. */
    boolean isSettled() {
        SubtreeCache loaded = cache;
        if (!hasResigned || loaded == null || !loaded.isLive()) {
            return false;
        }
        ReferenceTree.Znode member = committed(MEMBERS + "/" + name);
        return member != null
                && member.owner() == client.sessionId()
                && configurationZxid == committedZxid(CONFIGURATION)
                && PATHS.stream()
                        .allMatch(path -> zxid(loaded.znodes().get(path)) == committedZxid(path)
                                && zxid(reported.get(path)) == committedZxid(path));
    }

    private ReferenceTree.@Nullable Znode committed(String path) {
        return world.checkers.reference().at(path, Long.MAX_VALUE);
    }

    private long committedZxid(String path) {
        ReferenceTree.Znode znode = committed(path);
        return znode == null ? 0 : znode.mzxid();
    }

    private static long zxid(@Nullable Data data) {
        return data == null ? 0 : data.stat().mzxid();
    }

    private void run() {
        Candidacy candidacy = start(() -> Election.campaign(client, ELECTION, name, this::elected, this::lost));
        cache = start(() -> SubtreeCache.follow(client, TREE, this::updated, this::failed));
        start(() -> Configuration.followOrDefault(
                client, CONFIGURATION, new byte[0], data -> configurationZxid = zxid(data), this::failed));
        // The znode of a failed attempt can outlast the call.
        while (start(() -> Group.join(client, MEMBERS, name, "")).isEmpty()) {
            process.sleep(POLL_MICROS);
        }
        while (!world.healed) {
            process.await(write(random.of(PATHS)), Long.MAX_VALUE);
            process.sleep(random.between(0, POLL_MICROS));
        }
        while (!candidacy.isLeader()) {
            process.sleep(POLL_MICROS);
        }
        candidacy.close();
        hasResigned = true;
        while (!isFinished.getAsBoolean()) {
            process.sleep(POLL_MICROS);
        }
        client.close();
        while (!client.state().isFinal()) {
            process.sleep(POLL_MICROS);
        }
    }

    private <T> T start(Supplier<T> recipe) {
        while (true) {
            try {
                return recipe.get();
            } catch (ClientException failure) {
                if (!RecipeApplication.isCausedByFault(failure)) {
                    throw failure;
                }
                process.sleep(POLL_MICROS);
            }
        }
    }

    /** Sends a write, which often fails because it does not fit the tree. */
    private CompletableFuture<?> write(String path) {
        return switch (random.below(4)) {
            case 0 -> client.delete(path, Client.ANY_VERSION);
            case 1 -> client.set(path, null, Client.ANY_VERSION);
            default -> client.createWithParents(path, null, CreateMode.PERSISTENT);
        };
    }

    private void elected(long token) {
        Holder previous = holder;
        if (previous != null && previous.token() == token) {
            trace("service leads again");
        } else {
            trace(
                    previous == null || leaderSession == client.sessionId()
                            ? "service leads"
                            : "service leads in a new session");
            if (previous != null) {
                recipes.checker().remove(previous);
            }
            holder = new Holder(ELECTION, true, token, () -> isLeading && process.hasRunFor(REACTION_MICROS));
            recipes.checker().add(holder);
        }
        leaderSession = client.sessionId();
        isLeading = true;
        if (!world.healed && random.percent(EXPIRY_PERCENT)) {
            process.pause(process.timeoutMillis() * 1_500L);
        } else if (!world.healed && random.coin()) {
            // The callback blocks throughout a fault.
            process.sleep(random.between(0, WORK_MICROS_MAX) + recipes.injectFault(process));
        }
    }

    private void lost() {
        trace("service loses the lead");
        isLeading = false;
    }

    private void updated(SubtreeCache.Update update) {
        Data before =
                update.after() == null ? reported.remove(update.path()) : reported.put(update.path(), update.after());
        if (zxid(before) != zxid(update.before()) || (update.after() != null && zxid(update.after()) < zxid(before))) {
            violation = new Violation("R6", name + " receives " + update + " after " + before);
        }
    }

    private void failed(ClientException failure) {
        if (!isFinished.getAsBoolean()) {
            violation = new Violation("R6", name + " lost its subscription: " + failure.getMessage(), failure);
        }
    }

    private void trace(String event) {
        world.trace(RecipeClients.TRACE_ID, event, name.hashCode(), 0);
    }

    @Override
    public String toString() {
        return name + " " + client.state() + (isSettled() ? " settled" : " not settled")
                + (isLeading ? " leading" : "");
    }
}
