package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.simulator.history.ZnodeModel.Answer;
import io.zookit.simulator.history.ZnodeModel.Question;
import io.zookit.simulator.world.RandomStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates the operations of one simulated client. They include writes to a few shared znodes, multi requests on pairs
 * of znodes, creation of sequential and ephemeral znodes, and reads with and without watches. The histories of the
 * shared znodes are checked for linearizability.
 */
final class Workload {
    private static final List<String> SINGLE = List.of("/k0", "/k1", "/k2", "/k3");
    private static final List<String> PAIR = List.of("/m0", "/m1");
    private static final List<String> GUARDED = List.of("/a0", "/a1", "/a2");
    private static final List<String> PARENTS = List.of("/s", "/s2");
    private static final int PRIVATE_PERCENT = 25;

    private final int client;
    private final boolean readsOnly;
    private final boolean protectsEarly;
    private final RandomStream random;
    private boolean privateCreated;
    private int values;
    private int ephemerals;
    private int privateZnodes;

    /**
     * @param readsOnly whether the client only reads, so that no response waits behind a write that cannot commit
     * @param protectsEarly whether it changes ACLs often, so that most of a run has protected data
     */
    Workload(int client, boolean readsOnly, boolean protectsEarly, RandomStream random) {
        this.protectsEarly = protectsEarly;
        this.client = client;
        this.readsOnly = readsOnly;
        this.random = random;
    }

    void newSession() {
        ephemerals = 0;
    }

    ClientOperation next() {
        if (readsOnly) {
            return new ClientOperation.Sync();
        }
        if (protectsEarly && random.percent(25)) {
            return guarded();
        }
        if (random.percent(PRIVATE_PERCENT)) {
            return onPrivateZnode();
        }
        int roll = random.below(100);
        if (roll < 14) {
            return new ClientOperation.Create(random.of(SINGLE), value(), false, false);
        } else if (roll < 38) {
            return new ClientOperation.SetData(random.of(SINGLE), value(), version());
        } else if (roll < 46) {
            return new ClientOperation.Delete(random.of(SINGLE), version());
        } else if (roll < 52) {
            return pair();
        } else if (roll < 58) {
            return sequential();
        } else if (roll < 64) {
            return new ClientOperation.Create("/e" + client + "." + ephemerals++ % 4, value(), true, false);
        } else if (roll < 75) {
            return new ClientOperation.Sync();
        }
        return roll < 92 ? read() : guarded();
    }

    /** Returns the znode that only this client writes; {@link SessionOrderChecker} models it. */
    String privatePath() {
        return "/p" + client + (privateZnodes == 0 ? "" : "." + privateZnodes);
    }

    /** Switches to a private znode that no earlier request refers to. */
    void replacePrivateZnode() {
        privateZnodes++;
        privateCreated = false;
    }

    private ClientOperation onPrivateZnode() {
        if (!privateCreated || random.percent(5)) {
            privateCreated = true;
            return new ClientOperation.Create(privatePath(), value(), false, false);
        }
        return random.percent(60) ? privateWrite() : privateRead();
    }

    ClientOperation privateWrite() {
        return new ClientOperation.SetData(privatePath(), value(), -1);
    }

    ClientOperation privateRead() {
        return new ClientOperation.Read(privatePath(), random.percent(30));
    }

    private ClientOperation read() {
        String path = anyPath();
        boolean watch = random.percent(40);
        return watch && random.coin() ? new ClientOperation.Exists(path) : new ClientOperation.Read(path, watch);
    }

    /** Returns an operation on a znode whose ACL may restrict it to one client. */
    private ClientOperation guarded() {
        String path = random.of(GUARDED);
        int roll = random.below(10);
        if (roll < 2) {
            return new ClientOperation.Create(path, value(), false, false);
        } else if (roll < 5) {
            return new ClientOperation.SetAcl(path, random.below(3) == 0 ? -1 : client);
        } else if (roll < 6) {
            return new ClientOperation.SetData(path, value(), -1);
        }
        return roll < 7 ? new ClientOperation.Delete(path, -1) : new ClientOperation.Read(path, false);
    }

    private ClientOperation sequential() {
        String parent = random.of(PARENTS);
        return random.percent(20)
                ? new ClientOperation.Create(parent, value(), false, false)
                : new ClientOperation.Create(parent + "/q-", value(), random.coin(), true);
    }

    private ClientOperation pair() {
        String value = value();
        boolean fails = random.percent(30);
        if (random.percent(40)) {
            return new ClientOperation.Multi(List.of(
                    new ClientOperation.Create(PAIR.get(0), value, false, false),
                    new ClientOperation.Create(PAIR.get(1), value, false, false)));
        }
        return new ClientOperation.Multi(List.of(
                new ClientOperation.SetData(PAIR.get(0), value, -1),
                new ClientOperation.SetData(fails ? "/nothing" : PAIR.get(1), value, -1)));
    }

    /** Returns the read that follows a sync. */
    ClientOperation.Read readAfterSync() {
        return new ClientOperation.Read(random.of(SINGLE), false);
    }

    private String anyPath() {
        int roll = random.below(10);
        if (roll < 6) {
            return random.of(SINGLE);
        }
        return roll < 8 ? random.of(PAIR) : "/e" + random.below(4) + "." + random.below(4);
    }

    private String value() {
        // Some values are larger than a sector.
        return "c" + client + ":" + values++ + (random.percent(4) ? "x".repeat(700) : "");
    }

    private int version() {
        return random.coin() ? -1 : random.below(4);
    }

    /** Converts an operation to a model input, or returns {@code null} if it is not part of a checked history. */
    static @Nullable Question question(ClientOperation operation) {
        if (!SINGLE.contains(operation.path()) || operation instanceof ClientOperation.Exists) {
            return null;
        }
        return switch (operation) {
            case ClientOperation.Create create -> new Question.Create(create.value());
            case ClientOperation.SetData set -> new Question.SetData(set.value(), set.version());
            case ClientOperation.Delete delete -> new Question.Delete(delete.version());
            default -> new Question.Read();
        };
    }

    /** Converts a response to a model output, or returns {@code null} for an error that the model does not cover. */
    static @Nullable Answer answer(ClientOperation operation, ClientFrame.Reply reply) {
        if (reply.error() == ErrorCode.OK) {
            Stat stat = reply.stat();
            String value = reply.value();
            if (operation instanceof ClientOperation.Read && value != null && stat != null) {
                return new Answer.Value(value, stat.version());
            }
            return operation instanceof ClientOperation.SetData && stat != null
                    ? new Answer.DoneWith(stat.version())
                    : new Answer.Done();
        }
        return switch (reply.error()) {
            case NO_NODE -> new Answer.NoNode();
            case NODE_EXISTS -> new Answer.NodeExists();
            case BAD_VERSION -> new Answer.BadVersion();
            default -> null;
        };
    }
}
