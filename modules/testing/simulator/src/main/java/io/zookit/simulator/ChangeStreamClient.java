package io.zookit.simulator;

import io.zookit.client.ChangeListener;
import io.zookit.client.ChangeStream;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.SteppedClient;
import io.zookit.client.WatchEvent;
import io.zookit.model.ErrorCode;
import io.zookit.model.Zxid;
import io.zookit.simulator.check.ChangesChecker;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production client with a change stream on the root znode, to check exactly-once delivery of changes
 * (invariant I27). Only some simulations include this client. Its connections break like those of other clients, and
 * its session ends occasionally. The stream then resumes from one of three positions: the last zxid that it delivered,
 * the newest committed zxid (which its server may not have applied yet), or a zxid that this ensemble never committed.
 */
final class ChangeStreamClient {
    /** The client number that identifies this client to the servers. */
    static final int NUMBER = 105;

    private static final long PAUSE_MICROS = 25_000;
    private static final int SESSION_MILLIS = 3_000;
    private static final int AWAY_MILLIS_MAX = 1_500;
    /** The counter of a zxid that this ensemble never committed. No simulated epoch has this many transactions. */
    private static final long FOREIGN_COUNTER = 1_000_000_000;

    private final World world;
    private final int machine;
    private final RandomStream random;
    private final ChangesChecker checker;
    private SteppedClient client;
    private @Nullable ChangeStream stream;
    private @Nullable Line line;
    private boolean follows;
    private boolean ended;
    private long awayUntil;
    private @Nullable Violation broken;

    ChangeStreamClient(World world) {
        this.world = world;
        machine = world.options.servers() + world.options.clients();
        random = world.random.named("follows all changes");
        checker = world.checkers.changes();
        client = newClient();
    }

    private static SteppedClient newClient() {
        return new SteppedClient(
                ClientOptions.of("any").withSessionTimeout(Duration.ofMillis(SESSION_MILLIS)), warning -> {});
    }

    void start() {
        follows = world.options.has(Feature.CHANGE_STREAM);
        if (follows) {
            checker.follows(SimulatedAuthScheme.identity(NUMBER));
            open();
            act();
        }
    }

    /** Disconnects permanently without closing the session. */
    void leave() {
        follows = false;
        hangUp("it leaves");
    }

    /** Returns whether the client has received all changes. */
    boolean isDone() {
        return !follows || checker.isComplete();
    }

    @Override
    public String toString() {
        ChangeStream current = stream;
        return "and one that follows " + client.state() + " has heard of all up to "
                + (current == null ? "none" : Long.toHexString(current.zxid())) + (isDone() ? "" : ", not of all");
    }

    /** Opens a new session, and either resumes the previous stream or starts a new one. */
    private void open() {
        ended = false;
        ChangeStream before = stream;
        long known = before == null ? -1 : before.zxid();
        if (known < 0 || random.percent(30)) {
            checker.begins();
            stream = client.changes("/", new Listener());
        } else if (Zxid.counter(known) == FOREIGN_COUNTER) {
            resumeForeign(known);
        } else {
            world.trace(NUMBER, "follows again", known, 0);
            checker.resumes(known);
            stream = client.changesSince("/", known, new Listener());
        }
    }

    /** Replaces the stream with one that resumes from a zxid that this client has not seen. Keeps the session. */
    private void replace(ChangeStream current) {
        current.close();
        long committed = world.checkers.history().lastZxid();
        if (random.percent(70)) {
            world.trace(NUMBER, "takes over a stream", committed, 0);
            checker.takesOver(committed);
            stream = client.changesSince("/", committed, new Listener());
        } else {
            long epoch = Math.max(0, Zxid.epoch(committed) + random.between(-1, 1));
            resumeForeign(Zxid.of(epoch, FOREIGN_COUNTER));
        }
    }

    private void resumeForeign(long zxid) {
        world.trace(NUMBER, "resumes another history", zxid, 0);
        checker.resumesForeign();
        stream = client.changesSince("/", zxid, new Listener());
    }

    private void act() {
        if (!follows) {
            return;
        }
        world.agenda.in(PAUSE_MICROS, this::act);
        String gone = client.tick(now());
        if (client.state().isFinal()) {
            begin("its session is over");
        } else if (ended) {
            open();
        } else if (line == null) {
            if (world.healed || now() >= awayUntil) {
                dial();
            }
        } else if (gone != null) {
            hangUp(gone);
        } else if (!world.healed && random.percent(2)) {
            awayUntil = now() + random.duration(0, 50, AWAY_MILLIS_MAX);
            if (random.percent(20)) {
                begin("its program ends and begins again");
            } else {
                hangUp("it breaks its connection");
            }
        } else if (!world.healed && stream != null && random.percent(3)) {
            replace(stream);
        }
        send();
    }

    private void begin(String why) {
        hangUp(why);
        client = newClient();
        open();
    }

    private long now() {
        return world.agenda.nowMicros() / 1_000;
    }

    private void dial() {
        SimulatedServer server = random.of(world.servers);
        ServerProcess process = server.process();
        if (process == null || world.network.isBlocked(machine, server.machine())) {
            return;
        }
        SimulatedConnection<ClientFrame> connection = world.gateways.connect(world, machine, NUMBER, server, process);
        Line opened = new Line(connection);
        line = opened;
        connection.setDialerEndpoint(opened);
        client.connected(now());
    }

    private void send() {
        if (broken != null) {
            throw broken;
        }
        byte[] bytes = client.takeOutput();
        if (line != null && bytes.length > 0) {
            line.connection.send(true, new ClientFrame.Raw(bytes));
        }
    }

    private void hangUp(String why) {
        if (line != null) {
            line.connection.close(true);
            line = null;
            client.disconnected(why, now());
        }
    }

    /** One connection. */
    private final class Line implements Endpoint<ClientFrame> {
        private final SimulatedConnection<ClientFrame> connection;

        Line(SimulatedConnection<ClientFrame> connection) {
            this.connection = connection;
        }

        @Override
        public void received(ClientFrame frame) {
            if (line == this && frame instanceof ClientFrame.Raw raw) {
                client.received(raw.bytes(), now());
                send();
            }
        }

        @Override
        public void closed() {
            if (line == this) {
                line = null;
                client.disconnected("closed", now());
            }
        }
    }

    /** Runs a check and saves any failure of the check, because the stream catches the exceptions of its listeners. */
    private void check(Runnable rule) {
        try {
            rule.run();
        } catch (Violation violation) {
            broken = broken == null ? violation : broken;
        }
    }

    private final class Listener implements ChangeListener {
        @Override
        public void changed(WatchEvent change) {
            // The path is not traced, because the order in which a session's ephemerals are deleted is unspecified.
            world.trace(NUMBER, "is told", change.type().name().hashCode(), change.zxid());
            check(() ->
                    checker.received(new ChangesChecker.Change(change.type().name(), change.path(), change.zxid())));
        }

        @Override
        public void missed(long afterZxid) {
            world.trace(NUMBER, "misses changes", afterZxid, 0);
            boolean startsOver = stream != null && stream.zxid() < 0;
            check(() -> checker.missed(afterZxid, startsOver));
        }

        @Override
        public void upToDate(long zxid) {
            world.trace(NUMBER, "is up to date", zxid, 0);
            check(() -> checker.upToDate(zxid));
        }

        @Override
        public void ended(ClientException why) {
            world.trace(NUMBER, "is told no more", why.code().code(), 0);
            ended = true;
            if (why.code() == ErrorCode.SYSTEM_ERROR) {
                broken = new Violation("I27", String.valueOf(why.getMessage()), why);
            }
        }
    }
}
