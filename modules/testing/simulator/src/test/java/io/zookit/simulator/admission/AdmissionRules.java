package io.zookit.simulator.admission;

import static io.zookit.simulator.admission.SteppedClient.frame;
import static io.zookit.simulator.admission.SteppedServer.BUDGET;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;

/**
 * Loads a server with a random mix of data, watches, ephemeral znodes, sessions, slow senders, frozen clients and changes of the
 * data limit. For a seed, returns the first rule that the server violates, or an empty string.
 */
public final class AdmissionRules implements LongFunction<String> {
    public static final String ADMITTED_STAYS = "what was admitted stays admitted";
    public static final String OPERABLE = "a full server can be operated";
    public static final String EVIDENCE = "a session lives only on evidence that its client lives";
    public static final String SLOW_SENDER = "a slow sender delays only itself";

    private static final int STEP_MILLIS = 50;
    private static final int RUN_MILLIS = 30_000;
    private static final int ROUNDS_PER_STEP = 3;
    private static final int TIMEOUT_MILLIS = 40_000;
    private static final int FROZEN_TIMEOUT_MILLIS = 4_000;

    /** Within this time, a client that sends quickly opens a session and completes its requests. */
    private static final int PROBE_MILLIS_MAX = 6_000;

    /** A frozen client is paused only after it has used up the output memory that is open to all. */
    private static final int UNREAD_RESPONSES = 16;

    private static final int MEGABYTE = 1 << 20;
    private static final String LONG_NAME = "w".repeat(2_000);
    private static final ByteBuffer SET_LARGE = setData("/large", 1_000_000);
    private static final ByteBuffer SET_MEDIUM = setData("/medium", 100_000);

    /** Creates the check. */
    public AdmissionRules() {}

    @Override
    public String apply(long seed) {
        return new Run(seed).firstViolation();
    }

    private static ByteBuffer setData(String path, int bytes) {
        ByteBuffer frame = frame(OpCode.SET_DATA, body -> {
            body.writeString(path);
            body.writeBuffer(new byte[bytes]);
            body.writeInt(-1);
        });
        return ByteBuffer.allocateDirect(frame.remaining()).put(frame).flip();
    }

    private static ByteBuffer create(String path, int bytes, boolean ephemeral) {
        return frame(OpCode.CREATE, body -> {
            body.writeString(path);
            body.writeBuffer(new byte[bytes]);
            body.writeAcls(Acl.OPEN_UNSAFE);
            body.writeInt(ephemeral ? 1 : 0);
        });
    }

    private static ByteBuffer delete(String path) {
        return frame(OpCode.DELETE, body -> {
            body.writeString(path);
            body.writeInt(-1);
        });
    }

    private static ByteBuffer read(OpCode code, String path, boolean watch) {
        return frame(code, body -> {
            body.writeString(path);
            body.writeBoolean(watch);
        });
    }

    private static final class Run {
        private final SteppedServer server = new SteppedServer();
        private final SplittableRandom random;
        private final List<SteppedClient> all = new ArrayList<>();
        private final List<SteppedClient> ordinary = new ArrayList<>();
        private final List<SteppedClient> frozen = new ArrayList<>();
        private final SteppedClient writer = connect(ordinary, TIMEOUT_MILLIS);
        private final SteppedClient registry = connect(ordinary, TIMEOUT_MILLIS);
        private final SteppedClient largeWriter = connect(ordinary, TIMEOUT_MILLIS);
        private final int stepsPerSync;
        private int ephemeralsLeft;
        private int sessionsLeft;
        private int slowSendersLeft;
        private int names;
        private boolean writes;
        private SteppedClient probe;
        private long probeMillis;
        private long largeWriteMillis;

        Run(long seed) {
            random = new SplittableRandom(seed);
            stepsPerSync = random.nextBoolean() ? 1 : 3;
            ephemeralsLeft = random.nextInt(3) * 4_000;
            sessionsLeft = random.nextInt(3) * 1_200;
            slowSendersLeft = random.nextInt(3) * 60;
            writer.request(create("/large", 1_000_000, false));
            writer.request(create("/medium", 100_000, false));
        }

        String firstViolation() {
            for (int step = 0; now() < RUN_MILLIS; step++) {
                if (step > 20) {
                    grow();
                    addLoad();
                }
                for (int round = 0; round < ROUNDS_PER_STEP; round++) {
                    all.forEach(SteppedClient::deliver);
                    server.work(step % stepsPerSync == 0);
                }
                String violated = step > 20 ? check() : "";
                if (!violated.isEmpty()) {
                    return violated;
                }
                server.clock.forward(STEP_MILLIS);
            }
            return "";
        }

        private long now() {
            return server.clock.monotonicMillis();
        }

        private SteppedClient connect(List<SteppedClient> kind, int timeoutMillis) {
            SteppedClient client = new SteppedClient(server, timeoutMillis);
            all.add(client);
            kind.add(client);
            return client;
        }

        /** Only the writer runs into the limit. Ephemeral znodes and sessions would otherwise use up their own reserves. */
        private void grow() {
            for (int i = writes && writer.outstanding == 0 ? 30 : 0; i > 0; i--) {
                writer.request(create("/data" + names++, 20_000, false));
            }
            if (server.core.heap.headroomBytes() > 2 * MEGABYTE) {
                for (int i = registry.outstanding == 0 ? 200 : 0; i > 0 && ephemeralsLeft > 0; i--, ephemeralsLeft--) {
                    registry.request(create("/instance" + names++, 100, true));
                }
                for (int i = 0; i < 50 && sessionsLeft > 0; i++, sessionsLeft--) {
                    connect(ordinary, TIMEOUT_MILLIS);
                }
            }
        }

        private void addLoad() {
            switch (random.nextInt(150)) {
                case 0, 1, 2 -> writes = true;
                case 3, 4 -> watch(1, random.nextInt(3_000), LONG_NAME);
                case 5 -> watch(20, 100, "");
                case 6 -> sendSlowly();
                case 7 -> freeze();
                case 8 -> server.limitData(random.nextBoolean() ? -1 : random.nextInt(8, 24) * (long) MEGABYTE);
                default -> {}
            }
        }

        private void watch(int clients, int watches, String name) {
            for (int i = 0; i < clients; i++) {
                SteppedClient watcher = connect(ordinary, TIMEOUT_MILLIS);
                for (int j = 0; j < watches; j++) {
                    watcher.request(read(OpCode.EXISTS, "/" + name + names++, true));
                }
            }
        }

        private void sendSlowly() {
            int bytesPerRound = random.nextInt(100, 8_000);
            for (int i = 0; i < 60 && slowSendersLeft > 0; i++, slowSendersLeft--) {
                SteppedClient sender = connect(new ArrayList<>(), TIMEOUT_MILLIS);
                sender.bytesPerRound = bytesPerRound;
                sender.request(SET_LARGE);
            }
        }

        private void freeze() {
            SteppedClient client = connect(frozen, FROZEN_TIMEOUT_MILLIS);
            client.reads = false;
            client.request(create("/held" + names++, 0, true));
            for (int i = 0; i < UNREAD_RESPONSES; i++) {
                // The responses for one version would share their memory.
                client.request(SET_LARGE);
                client.request(read(OpCode.GET_DATA, "/large", false));
            }
            for (int i = random.nextInt(50); i > 0; i--) {
                client.request(SET_MEDIUM);
            }
        }

        private String check() {
            long residentBytes = server.core.heap.usedBytes() + server.core.memory.residentClientBytes();
            if (residentBytes > BUDGET.poolBytes() + BUDGET.requestReserveBytes() / 2
                    || ordinary.stream().anyMatch(client -> client.sessionId != 0 && client.isClosed())) {
                return ADMITTED_STAYS;
            }
            for (SteppedClient client : frozen) {
                if (now() - client.progressMillis > FROZEN_TIMEOUT_MILLIS + 10 * STEP_MILLIS
                        && server.core.server.state().findSession(client.sessionId) != null) {
                    return EVIDENCE;
                }
            }
            return isLargeWriteOverdue() ? SLOW_SENDER : checkProbe();
        }

        /** A frame in the size class of the slow senders waits for them, but for no more than half of its session's timeout. */
        private boolean isLargeWriteOverdue() {
            if (largeWriter.outstanding == 0) {
                largeWriteMillis = now();
                largeWriter.request(SET_LARGE);
            }
            return now() - largeWriteMillis > TIMEOUT_MILLIS / 2;
        }

        /** One client after another opens a session, takes a lock, rewrites a value, releases the lock and closes its session. */
        private String checkProbe() {
            if (probe != null && (probe.errors > 0 || (probe.isClosed() && probe.outstanding > 0))) {
                return OPERABLE;
            } else if (probe != null && probe.outstanding > 0) {
                return now() - probeMillis > PROBE_MILLIS_MAX ? SLOW_SENDER : "";
            }
            probeMillis = now();
            probe = connect(new ArrayList<>(), TIMEOUT_MILLIS);
            probe.request(create("/lock", 0, true));
            probe.request(SET_MEDIUM);
            probe.request(delete("/lock"));
            probe.request(frame(OpCode.CLOSE_SESSION, body -> {}));
            return "";
        }
    }
}
