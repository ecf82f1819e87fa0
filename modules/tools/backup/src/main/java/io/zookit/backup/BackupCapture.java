package io.zookit.backup;

import io.zookit.client.WatchEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes a consistent backup through an ordinary client connection while other clients keep writing. The client protocol
 * has no request that reads a whole tree atomically, so the backup is assembled from many reads.
 *
 * <p>The alternatives are unsuitable. Joining as an observer yields a snapshot but requires credentials and a quorum
 * port, and a standalone server has no such port. Apache ZooKeeper's admin server provides only a fuzzy snapshot.
 *
 * <p>A recursive watch is set first, and reports every later change. Then the whole tree is read ({@link InitialScan}),
 * changed znodes are reread until the state of every znode is known at the same zxid ({@link ConsistentCutFinder}), and
 * the result is written ({@link BackupFileAssembler}).
 *
 * <p>Not thread-safe: responses, events and {@link #begin} must be delivered serially.
 */
final class BackupCapture {
    /** The maximum number of attempts to write the file before the backup fails because of concurrent ACL changes. */
    private static final int WRITE_ATTEMPTS_MAX = 10;

    /** Opens the file once the zxid is known. */
    interface WriterFactory {
        BackupWriter open(long zxid) throws IOException;
    }

    private final BackupSource source;
    private final String top;
    private final Set<String> excluded;
    private final ZnodeSpool spool;
    private final WriterFactory writers;
    private final BackupProgress progress;
    private final Consumer<BackupSummary> done;

    private final ChangedZnodes changed = new ChangedZnodes();
    private final ConsistentCutFinder cutFinder;
    private @Nullable BackupWriter writer;
    private long znodes;
    private int deliveries;

    /**
     * @param top the root of the subtree
     * @param excluded the roots of subtrees to exclude
     */
    BackupCapture(
            BackupSource source,
            String top,
            Set<String> excluded,
            ZnodeSpool spool,
            WriterFactory writers,
            BackupProgress progress,
            Consumer<BackupSummary> done) {
        this.source = source;
        this.top = top;
        this.excluded = excluded;
        this.spool = spool;
        this.writers = writers;
        this.progress = progress;
        this.done = done;
        this.cutFinder = new ConsistentCutFinder(source, changed, spool, top, this::deliver);
    }

    /** Starts reading. The watch must already be set. */
    void begin() {
        new InitialScan(source, excluded, new ScanListener()).begin(top);
    }

    /** Handles a watch event. */
    void event(WatchEvent event) {
        if (excluded.stream()
                .noneMatch(path -> event.path().equals(path) || event.path().startsWith(path + "/"))) {
            changed.event(event.type(), event.path());
            cutFinder.event(event.path());
        }
    }

    private void deliver(ConsistentCut cut) {
        try {
            if (++deliveries > WRITE_ATTEMPTS_MAX) {
                throw new BackupException(
                        "ACLs change too often to find a consistent zxid." + " Retry under lower write load.");
            }
            BackupWriter opened = writers.open(cut.zxid());
            writer = opened;
            new BackupFileAssembler(
                            source, cut, spool, opened, (changed, missing) -> delivered(opened, changed, missing))
                    .advance();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void delivered(BackupWriter written, List<String> staleAcls, List<String> missing) {
        try (written) {
            writer = null;
            if (staleAcls.isEmpty() && missing.isEmpty()) {
                done.accept(written.finish());
                return;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        changed.resume();
        staleAcls.forEach(changed::markStale);
        missing.forEach(changed::markUnreported);
        cutFinder.begin();
    }

    /** Deletes the unfinished file. */
    void abandon() throws IOException {
        if (writer != null) {
            writer.close();
        }
    }

    /** Stores the results of the initial scan. */
    private final class ScanListener implements InitialScan.Listener {
        @Override
        public void znode(ZnodeRead reading) {
            spool.addFirst(reading);
            changed.firstRead(reading.znode().path());
            if (changed.find(reading.znode().path()) != null) {
                changed.present(reading, spool.addLater(reading));
            }
            progress.read(++znodes);
        }

        @Override
        public void absent(String path) {
            changed.absent(path);
        }

        @Override
        public void end() {
            spool.endFirst();
            if (znodes == 0) {
                throw new BackupException(top + " does not exist, or is ephemeral: there is nothing to back up");
            }
            cutFinder.begin();
        }
    }
}
