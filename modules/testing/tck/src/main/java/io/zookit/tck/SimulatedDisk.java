package io.zookit.tck;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk that models power loss. Any subset of the sectors written since a file was last forced may survive,
 * as may any subset of the creations, renames and deletions since a directory was last forced.
 *
 * <p>The disk can also be full, fail calls, ignore forces, or be slow. Calls to a slow disk return immediately, and
 * take effect in order under the test's control ({@link #holdBack}). Thread-safe.
 */
public final class SimulatedDisk implements DiskCalls {
    /** Thrown by the call at which the power fails, and by all later calls. */
    public static final class PowerCut extends IOException {
        private static final long serialVersionUID = 1L;

        PowerCut() {
            super("the power has failed");
        }
    }

    private final Map<Path, SimulatedDirectory> directories = new LinkedHashMap<>();
    private final Set<Path> locks = new HashSet<>();
    private final PlannedFailures failures = new PlannedFailures();
    private final SlowCalls slowCalls = new SlowCalls();
    private long usableBytes = Long.MAX_VALUE;
    private boolean liesAboutForces;
    private boolean liesAboutDirectories;

    /** Creates an empty disk. */
    public SimulatedDisk() {}

    /** Fails the power at the n-th modifying call from now, counting from 1. */
    public synchronized void cutPowerAt(int call) {
        failures.cutPowerAt(call);
    }

    /** Makes the disk full, and all forces fail, starting at the n-th modifying call from now, counting from 1. */
    public synchronized void failFrom(int call) {
        failures.failFrom(call);
    }

    /**
     * Fails only the n-th file force from now, counting from 1. Some of the affected data becomes durable only if it
     * is written again, although it stays readable until the power fails.
     */
    public synchronized void failForce(int force, Random random) {
        failures.failForce(force, random);
    }

    /** Cancels the planned failures. */
    public synchronized void stopFailing() {
        failures.stop();
    }

    /** Returns whether the call set with {@link #failFrom} has been reached. */
    public synchronized boolean isFailing() {
        return failures.isFull();
    }

    /** Whether a call has ever failed because of {@link #failFrom} or {@link #failForce}. */
    public synchronized boolean hasFailed() {
        return failures.hasFailed();
    }

    /** Cancels the planned failures and releases all file locks. */
    public synchronized void heal() {
        stopFailing();
        locks.clear();
    }

    /** Makes file forces report success without making data durable. */
    public void lieAboutForces() {
        liesAboutForces = true;
    }

    /** Makes directory forces report success without making entries durable. */
    public void lieAboutDirectories() {
        liesAboutDirectories = true;
    }

    /** Sets the reported free space in bytes. It is not enforced. */
    public synchronized void usableBytes(long bytes) {
        usableBytes = bytes;
    }

    /** Returns the number of modifying calls so far. */
    public synchronized int calls() {
        return failures.calls();
    }

    /** Returns the number of file forces so far. */
    public synchronized int forces() {
        return failures.forces();
    }

    /** Queues all further calls. They return immediately, but reach the disk only through {@link #letThrough}. */
    public synchronized void holdBack() {
        slowCalls.holdBack();
    }

    /**
     * Applies queued calls to the disk: either one force, or all calls before the next force.
     *
     * @return whether more calls are queued
     */
    public synchronized boolean letThrough() {
        return slowCalls.letThrough();
    }

    /** Returns whether the next call of {@link #letThrough} applies a force of a file or a directory. */
    public synchronized boolean isForceNext() {
        return slowCalls.isForceNext();
    }

    /**
     * Returns whether all files are certain to survive a power loss now, ignoring temporary files that are still being
     * written and trailing zeros.
     */
    public synchronized boolean isForced() {
        return directories.values().stream().allMatch(SimulatedDirectory::isForced);
    }

    /**
     * Returns the disk as the next process finds it if the current one is killed. The machine stays up, so unforced
     * data remains readable.
     */
    public synchronized SimulatedDisk afterKill() {
        IdentityHashMap<SimulatedFile, SimulatedFile> copies = new IdentityHashMap<>();
        UnaryOperator<SimulatedFile> copy = file -> copies.computeIfAbsent(file, SimulatedFile::afterKill);
        SimulatedDisk found = new SimulatedDisk();
        directories.forEach((name, directory) -> found.directories.put(name, directory.afterKill(copy)));
        return found;
    }

    /** Returns one of the possible states of the disk after power loss. */
    public synchronized SimulatedDisk afterPowerLoss(Random random) {
        return afterPowerLoss(new double[] {0, 0.1, 0.5, 0.9, 1}[random.nextInt(5)], random);
    }

    /**
     * Returns one of the possible states of the disk after power loss.
     *
     * @param keep the probability, from 0 to 1, that an unforced change survives
     */
    public synchronized SimulatedDisk afterPowerLoss(double keep, Random random) {
        IdentityHashMap<SimulatedFile, SimulatedFile> copies = new IdentityHashMap<>();
        UnaryOperator<SimulatedFile> survivor =
                file -> copies.computeIfAbsent(file, original -> original.survivor(keep, random));
        SimulatedDisk found = new SimulatedDisk();
        directories.forEach(
                (name, directory) -> found.directories.put(name, directory.afterPowerLoss(keep, random, survivor)));
        return found;
    }

    /** Finds the given byte sequence in the files and corrupts its middle byte. */
    public synchronized void damage(byte[] content) {
        for (SimulatedDirectory directory : directories.values()) {
            for (SimulatedFile file : directory.files().values()) {
                int at = file.indexOf(content);
                if (at >= 0) {
                    file.flip(at + content.length / 2);
                    return;
                }
            }
        }
        throw new AssertionError("the bytes to corrupt are not on the disk");
    }

    /** Changes one byte of a file. */
    public synchronized void flip(Path name, int offset) {
        file(name).flip(offset);
    }

    /** Returns the currently readable content of a file. */
    public synchronized byte[] content(Path name) {
        return file(name).content();
    }

    /** Durably replaces the content of a file. */
    public synchronized void content(Path name, byte[] bytes) {
        file(name).content(bytes);
    }

    /** Returns all files, sorted. */
    public synchronized List<Path> files() {
        List<Path> files = new ArrayList<>();
        directories.values().forEach(directory -> files.addAll(directory.files().keySet()));
        files.sort(null);
        return files;
    }

    private SimulatedFile file(Path name) {
        SimulatedDirectory directory = directories.get(name.getParent());
        SimulatedFile file = directory == null ? null : directory.files().get(name);
        if (file == null) {
            throw new AssertionError("no file " + name);
        }
        return file;
    }

    private static IOException full() {
        return new IOException("No space left on device");
    }

    @Override
    public synchronized DiskFile open(Path name, Access access) throws IOException {
        failures.requirePower();
        SimulatedDirectory directory = directory(name);
        if (access == Access.CREATE || access == Access.CREATE_BLOCKS) {
            if (!failures.next()) {
                throw full();
            }
            SimulatedFile file = new SimulatedFile(new byte[0]);
            change(directory, new SimulatedDirectory.Change(name, file, null));
        }
        SimulatedFile file = directory.files().get(name);
        if (file == null) {
            throw new NoSuchFileException(name.toString());
        }
        return new OpenFile(file, access == Access.CREATE_BLOCKS || access == Access.WRITE_BLOCKS);
    }

    private SimulatedDirectory directory(Path file) throws IOException {
        Path parent = file.getParent();
        if (parent == null) {
            throw new NoSuchFileException(file.toString());
        }
        return directoryAt(parent);
    }

    private SimulatedDirectory directoryAt(Path path) throws IOException {
        SimulatedDirectory directory = directories.get(path);
        if (directory == null) {
            throw new NoSuchFileException(path.toString());
        }
        return directory;
    }

    private void change(SimulatedDirectory directory, SimulatedDirectory.Change change) throws IOException {
        directory.change(change);
        slowCalls.send(false, () -> directory.reached(change));
        failures.requirePower();
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        failures.requirePower();
        if (!failures.next()) {
            throw full();
        }
        SimulatedDirectory directory = directory(from);
        SimulatedFile file = directory.files().get(from);
        if (file == null) {
            throw new NoSuchFileException(from.toString());
        }
        change(directory, new SimulatedDirectory.Change(to, file, from));
    }

    @Override
    public synchronized void delete(Path name) throws IOException {
        failures.requirePower();
        failures.next();
        SimulatedDirectory directory = directory(name);
        if (!directory.files().containsKey(name)) {
            throw new NoSuchFileException(name.toString());
        }
        change(directory, new SimulatedDirectory.Change(name, null, null));
    }

    @Override
    public synchronized void forceDirectory(Path name) throws IOException {
        failures.requirePower();
        boolean works = failures.next();
        failures.requirePower();
        if (!works) {
            throw new IOException("Input/output error");
        }
        if (liesAboutDirectories) {
            return;
        }
        slowCalls.send(true, directoryAt(name)::force);
    }

    @Override
    public synchronized List<String> list(Path name) throws IOException {
        failures.requirePower();
        List<String> names = new ArrayList<>();
        directoryAt(name)
                .files()
                .keySet()
                .forEach(file -> names.add(file.getFileName().toString()));
        return names;
    }

    @Override
    public synchronized Path createDirectories(Path directory) throws IOException {
        failures.requirePower();
        directories.computeIfAbsent(directory, absent -> new SimulatedDirectory());
        return directory;
    }

    @Override
    public synchronized @Nullable AutoCloseable tryLock(Path file) throws IOException {
        failures.requirePower();
        return locks.add(file) ? () -> unlock(file) : null;
    }

    private synchronized void unlock(Path file) {
        locks.remove(file);
    }

    @Override
    public synchronized long usableBytes(Path directory) throws IOException {
        failures.requirePower();
        return usableBytes;
    }

    private final class OpenFile implements DiskFile {
        private final SimulatedFile file;
        private final boolean takesBlocksOnly;
        private boolean closed;

        OpenFile(SimulatedFile file, boolean takesBlocksOnly) {
            this.file = file;
            this.takesBlocksOnly = takesBlocksOnly;
        }

        private void requireBlocks(ByteBuffer from, long offset) {
            int block = DiskBlocks.BYTES;
            if (offset % block != 0
                    || from.remaining() % block != 0
                    || !from.isDirect()
                    || from.alignmentOffset(from.position(), block) != 0) {
                throw new AssertionError("not in blocks: " + from.remaining() + " bytes at offset " + offset);
            }
        }

        private void requireOpen() throws IOException {
            if (closed) {
                throw new IOException("the file is closed");
            }
            failures.requirePower();
        }

        @Override
        public int read(ByteBuffer into, long offset) throws IOException {
            synchronized (SimulatedDisk.this) {
                requireOpen();
                return file.read(into, offset);
            }
        }

        @Override
        public void write(ByteBuffer from, long offset) throws IOException {
            synchronized (SimulatedDisk.this) {
                requireOpen();
                if (takesBlocksOnly) {
                    requireBlocks(from, offset);
                }
                boolean room = failures.next();
                byte[] bytes = new byte[room ? from.remaining() : from.remaining() / 2];
                from.get(bytes);
                SimulatedFile.Change change = file.write(bytes, offset);
                slowCalls.send(false, () -> file.reached(change));
                failures.requirePower();
                if (!room) {
                    throw full();
                }
            }
        }

        @Override
        public void force() throws IOException {
            synchronized (SimulatedDisk.this) {
                requireOpen();
                boolean works = failures.next();
                failures.requirePower();
                if (!works) {
                    throw new IOException("Input/output error");
                }
                Random losses = failures.nextForce();
                if (losses != null) {
                    slowCalls.send(true, () -> file.failForce(losses));
                    throw new IOException("Input/output error");
                }
                if (liesAboutForces) {
                    return;
                }
                byte[] bytes = file.share();
                slowCalls.send(true, () -> file.force(bytes));
            }
        }

        @Override
        public void truncate(long length) throws IOException {
            synchronized (SimulatedDisk.this) {
                requireOpen();
                failures.next();
                SimulatedFile.Change change = file.truncate((int) length);
                slowCalls.send(false, () -> file.reached(change));
                failures.requirePower();
            }
        }

        @Override
        public long length() throws IOException {
            synchronized (SimulatedDisk.this) {
                requireOpen();
                return file.length();
            }
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
