package io.zookit.tck;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

/**
 * Models the effect of power loss on a directory that another process writes. Data that was forced to disk survives,
 * along with an arbitrary part of the remaining data. The caller must report every force, and must suspend the writing
 * process while this class scans the directory. Files are identified by inode. This class keeps every such inode
 * allocated, so that the file system cannot reuse its number.
 */
final class PowerLossDirectory implements Closeable {
    private static final int SECTOR_BYTES = 512;
    private static final long FILE_BYTES_MAX = 256L << 20;

    /** A file, with a private link that preserves the file if the process deletes it. */
    private record SeenFile(Path shelf, byte[] durable) {}

    /**
     * A directory with its listings. The first listing is the content when the directory was last forced to disk. The
     * others were observed after that.
     */
    private record SeenDirectory(DirectoryStream<Path> held, List<Map<String, Long>> listings) {}

    private final Path root;
    private final Path shelf;
    private final boolean namesNeedForce;
    private final Map<Long, SeenFile> files = new HashMap<>();
    private final Map<Long, SeenDirectory> directories = new HashMap<>();
    private final long rootInode;

    /**
     *
     * @param root the directory, whose current content is considered durable
     * @param shelf an empty directory on the same file system
     * @param namesNeedForce whether a new name is durable only after its directory is forced; otherwise any later force
     *     suffices
     */
    PowerLossDirectory(Path root, Path shelf, boolean namesNeedForce) throws IOException {
        this.root = root;
        this.shelf = shelf;
        this.namesNeedForce = namesNeedForce;
        rootInode = inode(root);
        observe();
        directories.values().forEach(PowerLossDirectory::forceNames);
    }

    static long inode(Path path) throws IOException {
        return (Long) Files.getAttribute(path, "unix:ino");
    }

    /** Scans the directory. Call this first each time the process is suspended. */
    void observe() throws IOException {
        observe(root);
    }

    private long observe(Path directory) throws IOException {
        long inode = inode(directory);
        Map<String, Long> names = new TreeMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                names.put(String.valueOf(entry.getFileName()), Files.isDirectory(entry) ? observe(entry) : seen(entry));
            }
        }
        SeenDirectory known = directories.get(inode);
        if (known == null) {
            known = hold(directory);
            directories.put(inode, known);
        }
        List<Map<String, Long>> listings = known.listings();
        if (!names.equals(listings.get(listings.size() - 1))) {
            listings.add(names);
        }
        return inode;
    }

    /**
     * Opens a directory stream, which prevents the file system from reusing the inode until {@link #close} is called.
     */
    @SuppressWarnings("StreamResourceLeak")
    private static SeenDirectory hold(Path directory) throws IOException {
        return new SeenDirectory(Files.newDirectoryStream(directory), new ArrayList<>(List.of(Map.of())));
    }

    private long seen(Path file) throws IOException {
        long inode = inode(file);
        if (!files.containsKey(inode)) {
            Path held = shelf.resolve(String.valueOf(files.size()));
            Files.createLink(held, file);
            files.put(inode, new SeenFile(held, new byte[0]));
        }
        return inode;
    }

    /** Records that a file or directory was forced. Unknown inodes are ignored. */
    void forced(long inode) throws IOException {
        SeenFile file = files.get(inode);
        if (file != null) {
            files.put(inode, new SeenFile(file.shelf(), content(file)));
        }
        if (directories.containsKey(inode)) {
            forceNames(directories.get(inode));
        }
        if (!namesNeedForce) {
            directories.values().forEach(PowerLossDirectory::forceNames);
        }
    }

    /** Records that a range of a file was forced, as happens with mapped files. */
    void forced(long inode, long start, long end) throws IOException {
        SeenFile file = files.get(inode);
        if (file != null) {
            byte[] content = content(file);
            byte[] durable = Arrays.copyOf(file.durable(), content.length);
            int from = (int) Math.min(start, content.length);
            int to = (int) Math.min(end, content.length);
            System.arraycopy(content, from, durable, from, to - from);
            files.put(inode, new SeenFile(file.shelf(), durable));
        }
    }

    private static void forceNames(SeenDirectory directory) {
        List<Map<String, Long>> listings = directory.listings();
        listings.subList(0, listings.size() - 1).clear();
    }

    private static byte[] content(SeenFile file) throws IOException {
        long size = Files.size(file.shelf());
        if (size > FILE_BYTES_MAX) {
            throw new IOException("a file of " + size
                    + " bytes is too large for this test: configure the storage with a smaller initial file size");
        }
        return Files.readAllBytes(file.shelf());
    }

    /** Describes the unforced data, for a failure message. */
    String unforced() throws IOException {
        List<String> found = new ArrayList<>();
        describe(root, found);
        return found.isEmpty() ? "nothing" : String.join(", ", found);
    }

    private void describe(Path directory, List<String> found) throws IOException {
        SeenDirectory seen = directories.get(inode(directory));
        if (seen == null) {
            return;
        }
        if (seen.listings().size() > 1) {
            found.add("the names in " + directory);
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                SeenFile file = files.get(inode(entry));
                if (Files.isDirectory(entry)) {
                    describe(entry, found);
                } else if (file != null && !Arrays.equals(file.durable(), content(file))) {
                    found.add("bytes of " + entry);
                }
            }
        }
    }

    /** Writes a possible result of a power loss at this moment to the target directory. */
    void survive(Path target, Random random) throws IOException {
        double keep = new double[] {0, 0.5, 1}[random.nextInt(3)];
        survive(rootInode, target, keep, random);
    }

    private void survive(long inode, Path target, double keep, Random random) throws IOException {
        Files.createDirectories(target);
        List<Map<String, Long>> listings =
                Objects.requireNonNull(directories.get(inode)).listings();
        // Directory changes reach the disk in order, so the result is one of the listings.
        int last = listings.size() - 1;
        int chosen = keep == 0 ? 0 : keep == 1 ? last : random.nextInt(last + 1);
        for (Map.Entry<String, Long> entry : listings.get(chosen).entrySet()) {
            Path place = target.resolve(entry.getKey());
            SeenFile file = files.get(entry.getValue());
            if (file == null) {
                survive(entry.getValue(), place, keep, random);
            } else {
                Files.write(place, mixed(file.durable(), content(file), keep, random));
            }
        }
    }

    private static byte[] mixed(byte[] durable, byte[] current, double keep, Random random) {
        int between = Math.min(durable.length, current.length)
                + random.nextInt(Math.abs(durable.length - current.length) + 1);
        int length = keep == 0 ? durable.length : keep == 1 ? current.length : between;
        byte[] mixed = Arrays.copyOf(durable, length);
        for (int start = 0; start < length; start += SECTOR_BYTES) {
            int end = Math.min(start + SECTOR_BYTES, Math.min(length, current.length));
            if (start < end && random.nextDouble() < keep) {
                System.arraycopy(current, start, mixed, start, end - start);
            }
        }
        return mixed;
    }

    @Override
    public void close() throws IOException {
        for (SeenDirectory directory : directories.values()) {
            directory.held().close();
        }
    }
}
