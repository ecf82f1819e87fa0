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
    private final RandomStream chance;
    private boolean privateCreated;
    private int values;
    private int ephemerals;
    private int privateZnodes;

    /** @param readsOnly whether the client only reads, so that no response waits behind a write that cannot commit */
    Workload(int client, boolean readsOnly, RandomStream chance) {
        this.client = client;
        this.readsOnly = readsOnly;
        this.chance = chance;
    }

    void newSession() {
        ephemerals = 0;
    }

    ClientOperation next() {
        if (readsOnly) {
            return new ClientOperation.Sync();
        }
        if (chance.percent(PRIVATE_PERCENT)) {
            return onPrivateZnode();
        }
        int dice = chance.below(100);
        if (dice < 14) {
            return new ClientOperation.Create(chance.of(SINGLE), value(), false, false);
        } else if (dice < 38) {
            return new ClientOperation.SetData(chance.of(SINGLE), value(), version());
        } else if (dice < 46) {
            return new ClientOperation.Delete(chance.of(SINGLE), version());
        } else if (dice < 52) {
            return pair();
        } else if (dice < 58) {
            return sequential();
        } else if (dice < 64) {
            return new ClientOperation.Create("/e" + client + "." + ephemerals++ % 4, value(), true, false);
        } else if (dice < 75) {
            return new ClientOperation.Sync();
        }
        return dice < 92 ? read() : guarded();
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
        if (!privateCreated || chance.percent(5)) {
            privateCreated = true;
            return new ClientOperation.Create(privatePath(), value(), false, false);
        }
        return chance.percent(60) ? privateWrite() : privateRead();
    }

    ClientOperation privateWrite() {
        return new ClientOperation.SetData(privatePath(), value(), -1);
    }

    ClientOperation privateRead() {
        return new ClientOperation.Read(privatePath(), chance.percent(30));
    }

    private ClientOperation read() {
        String path = anyPath();
        boolean watch = chance.percent(40);
        return watch && chance.coin() ? new ClientOperation.Exists(path) : new ClientOperation.Read(path, watch);
    }

    /** Returns an operation on a znode whose ACL may restrict it to one client. */
    private ClientOperation guarded() {
        String path = chance.of(GUARDED);
        int dice = chance.below(10);
        if (dice < 2) {
            return new ClientOperation.Create(path, value(), false, false);
        } else if (dice < 5) {
            return new ClientOperation.SetAcl(path, chance.below(3) == 0 ? -1 : client);
        } else if (dice < 6) {
            return new ClientOperation.SetData(path, value(), -1);
        }
        return dice < 7 ? new ClientOperation.Delete(path, -1) : new ClientOperation.Read(path, false);
    }

    private ClientOperation sequential() {
        String parent = chance.of(PARENTS);
        return chance.percent(20)
                ? new ClientOperation.Create(parent, value(), false, false)
                : new ClientOperation.Create(parent + "/q-", value(), chance.coin(), true);
    }

    private ClientOperation pair() {
        String value = value();
        boolean fails = chance.percent(30);
        if (chance.percent(40)) {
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
        return new ClientOperation.Read(chance.of(SINGLE), false);
    }

    private String anyPath() {
        int dice = chance.below(10);
        if (dice < 6) {
            return chance.of(SINGLE);
        }
        return dice < 8 ? chance.of(PAIR) : "/e" + chance.below(4) + "." + chance.below(4);
    }

    private String value() {
        // Some values are larger than a sector.
        return "c" + client + ":" + values++ + (chance.percent(4) ? "x".repeat(700) : "");
    }

    private int version() {
        return chance.coin() ? -1 : chance.below(4);
    }

    /** Converts an operation to a model input, or returns {@code null} if it is not part of a checked history. */
    static @Nullable Question question(ClientOperation operation) {
        if (!SINGLE.contains(operation.path()) || operation instanceof ClientOperation.Exists) {
            return null;
        }
        if (operation instanceof ClientOperation.Create create) {
            return new Question.Create(create.value());
        } else if (operation instanceof ClientOperation.SetData set) {
            return new Question.SetData(set.value(), set.version());
        } else if (operation instanceof ClientOperation.Delete delete) {
            return new Question.Delete(delete.version());
        }
        return new Question.Read();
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
