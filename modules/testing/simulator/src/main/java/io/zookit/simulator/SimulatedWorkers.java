package io.zookit.simulator;

import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.EventPoller;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import io.zookit.model.Zxid;
import io.zookit.pipeline.thread.Workers;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.world.RandomStream;
import io.zookit.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Runs the work of the request pipeline's threads as simulation steps. Work that writes to the disk is queued on the
 * disk thread, and all other work runs between events.
 */
final class SimulatedWorkers implements Workers {
    private static final Set<String> WRITING_ROLES = Set.of("snapshot", "bookkeeping");
    private static final long MICROS_PER_MILLI = 1_000;
    /** The largest batch. Some batches are cut short, as they would be for a fast consumer thread. */
    private static final int BATCH_MAX = 64;

    private static final int SHORT_BATCH = 8;
    private static final int SHORT_BATCH_PERCENT = 40;

    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final SimulatedTransport transport;
    private final RandomStream random;
    private final List<Batches<?>> readers = new ArrayList<>();

    SimulatedWorkers(
            World world,
            SimulatedServer server,
            ServerProcess process,
            SimulatedTransport transport,
            RandomStream random) {
        this.world = world;
        this.server = server;
        this.process = process;
        this.transport = transport;
        this.random = random;
    }

    @Override
    public Handle begin(String role, Job job) {
        Steps steps = new Steps(job, WRITING_ROLES.contains(role));
        // Periodic purging needs an inventory, which a simulated storage lacks, and the simulation sets no floor for
        // free space.
        steps.over = role.equals("purge") || role.equals("disk-space");
        steps.wake();
        return steps;
    }

    @Override
    public <T> RingReader read(String role, RingBuffer<T> ring, EventHandler<T> handler, ExceptionHandler<T> failed) {
        Batches<T> reader = new Batches<>(ring, handler, failed);
        readers.add(reader);
        return reader;
    }

    @Override
    public void pause() {
        process.checkGoesOn();
        readers.forEach(Batches::progress);
        process.whileMemberWaits(transport::runAll);
        process.disk().now(() -> readers.forEach(Batches::take));
    }

    /** Polls the ring buffers after an event. */
    void poll() {
        readers.forEach(Batches::poll);
    }

    /** Runs a job one step at a time. */
    private final class Steps implements Handle {
        private final Job job;
        private final boolean writes;
        private boolean over;
        private long atMicros = Long.MAX_VALUE;

        Steps(Job job, boolean writes) {
            this.job = job;
            this.writes = writes;
        }

        @Override
        public void wake() {
            at(world.agenda.nowMicros());
        }

        private void at(long micros) {
            if (over || micros >= atMicros) {
                return;
            }
            atMicros = micros;
            world.agenda.at(micros, () -> {
                if (atMicros == micros) {
                    atMicros = Long.MAX_VALUE;
                    if (writes) {
                        process.disk().soon(this::stepOnDisk);
                    } else {
                        process.enter(this::step);
                    }
                }
            });
        }

        /**
         * Checks I6: a server may apply a transaction before it has logged it, but neither a snapshot nor the saved
         * commit floor may get ahead of the log. The log's earlier calls precede this step's on the disk.
         */
        private void stepOnDisk() {
            StoredDataView storage = process.storage();
            long storedZxid = storage.lastZxid();
            step();
            if (server.disk().hasFailed()) {
                return;
            }
            long claimedZxid = Math.max(storage.snapshotZxid(), storage.savedFloor());
            if (claimedZxid > storedZxid) {
                throw server.breaks(
                        "I6",
                        "saves a snapshot or commit floor at " + Zxid.text(claimedZxid) + ", but its log ends at "
                                + Zxid.text(storedZxid));
            }
        }

        private void step() {
            if (over) {
                return;
            }
            long rest = 0;
            try {
                rest = job.work();
            } catch (StorageException failure) {
                // Outside the RepairScenario, no DataRepair defers the failed write of a value.
                if (!server.disk().hasFailed()) {
                    throw failure;
                }
            }
            if (rest == OVER) {
                over = true;
            } else if (rest != UNTIL_WOKEN) {
                at(world.agenda.nowMicros() + Math.min(rest, Integer.MAX_VALUE) * MICROS_PER_MILLI);
            }
        }

        @Override
        public void join() {
            while (!over) {
                long rest = job.work();
                over = rest == OVER;
                if (rest == UNTIL_WOKEN) {
                    throw new Violation("I21", "a job that waits is waited for");
                }
            }
        }
    }

    /** Consumes a ring buffer one batch at a time. */
    private final class Batches<T> implements RingReader {
        private final RingBuffer<T> ring;
        private final EventPoller<T> poller;
        private final EventHandler<T> handler;
        private final ExceptionHandler<T> failed;
        private boolean runs;
        private boolean waiting;
        private int left;
        private final Taken taken;

        Batches(RingBuffer<T> ring, EventHandler<T> handler, ExceptionHandler<T> failed) {
            this.ring = ring;
            this.poller = ring.newPoller();
            this.taken = new Taken(poller.getSequence());
            this.handler = handler;
            this.failed = failed;
            ring.addGatingSequences(taken);
            handler.setSequenceCallback(poller.getSequence());
        }

        @Override
        public void start() {
            runs = true;
        }

        @Override
        public void halt() {
            runs = false;
        }

        @Override
        public void close() {
            runs = false;
        }

        /** Resets the count of producer polls, because simulated time has advanced. */
        void progress() {
            taken.polls = 0;
        }

        void poll() {
            progress();
            if (runs && !waiting && ring.getCursor() > poller.getSequence().get()) {
                waiting = true;
                process.disk().soon(() -> {
                    waiting = false;
                    take();
                });
            }
        }

        void take() {
            if (!runs) {
                return;
            }
            process.disk().markLogTask();
            try {
                // Give small batches to a server that lost its data, so that faults can occur while it has only partly
                // caught up.
                boolean isShort = server.hasLostData() || random.percent(SHORT_BATCH_PERCENT);
                left = isShort ? 1 + random.below(SHORT_BATCH) : BATCH_MAX;
                poller.poll((event, sequence, endOfBatch) -> {
                    left--;
                    handle(event, sequence, endOfBatch || left == 0);
                    return runs && left > 0;
                });
            } catch (Violation violation) {
                throw violation;
            } catch (Exception impossible) {
                throw new IllegalStateException("what the handler throws is handled", impossible);
            }
        }

        private void handle(T event, long sequence, boolean endOfBatch) {
            try {
                handler.onEvent(event, sequence, endOfBatch);
            } catch (Violation violation) {
                throw violation;
            } catch (Exception failure) {
                failed.handleEventException(failure, sequence, event);
            }
        }
    }

    /**
     * A consumer's sequence as seen by the ring buffer's producers. Checks L9: a producer that polls it repeatedly is
     * spinning in the ring buffer, and stalls for as long as the consumer is slow. A waiting thread must do other work
     * or call {@link #pause}.
     */
    private final class Taken extends Sequence {
        private static final int POLLS_MAX = 2_000;

        private final Sequence reader;
        private int polls;

        Taken(Sequence reader) {
            this.reader = reader;
        }

        @Override
        public long get() {
            if (++polls > POLLS_MAX) {
                throw server.breaks("L9", "stands still until its log has taken something");
            }
            return reader.get();
        }
    }
}
