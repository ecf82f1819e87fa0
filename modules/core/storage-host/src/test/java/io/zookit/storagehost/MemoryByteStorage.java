package io.zookit.storagehost;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.framed.FramedStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipException;

/** A byte storage on the heap, which keeps its content when it is closed. A value is the blob {@code value.NAME}. */
public final class MemoryByteStorage implements ByteStorage, BlobStore {
    public static final Path DIRECTORY = Path.of("/data");

    /** An odd size, so that parts end within headers too. */
    private static final int READ_BYTES = 4_099;

    private final Map<String, byte[]> blobs = new TreeMap<>();
    private IOException syncFailure;
    private IOException getFailure;
    private IOException openFailure;
    private IOException purgeFailure;
    private boolean open;
    private List<Path> permanentFiles = List.of();
    private List<String> compacted = List.of();

    public MemoryByteStorage() {}

    /** Returns an unopened storage in the server's formats. */
    public Storage framed() {
        return new FramedStorage(this, DIRECTORY, DIRECTORY, ServerClock.system());
    }

    /** Opens a storage in the server's formats. If an earlier one has not been closed, this is a restart after a kill. */
    public Storage openFramed() {
        Storage storage = framed();
        storage.open();
        return storage;
    }

    public boolean isOpen() {
        return open;
    }

    /** Makes syncs fail, or succeed again if the failure is {@code null}. */
    public void failSyncs(IOException failure) {
        syncFailure = failure;
    }

    /** Makes the reads of values fail. */
    public void failGets(IOException failure) {
        getFailure = failure;
    }

    public void failOpening(IOException failure) {
        openFailure = failure;
    }

    /** Makes deletions and compactions fail. */
    public void failPurges(IOException failure) {
        purgeFailure = failure;
    }

    private static void throwIfSet(IOException failure) throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    public void flip(String name, int offset) {
        blobs.get(name)[offset] ^= 0x10;
    }

    /** Corrupts the middle byte of the first occurrence of some bytes. */
    public void damage(byte[] content) {
        String name = names().stream()
                .filter(each -> indexOf(each, content) >= 0)
                .findFirst()
                .orElseThrow();
        flip(name, indexOf(name, content) + content.length / 2);
    }

    public boolean contains(byte[] content) {
        return names().stream().anyMatch(name -> indexOf(name, content) >= 0);
    }

    private int indexOf(String name, byte[] content) {
        return new String(blobs.get(name), ISO_8859_1).indexOf(new String(content, ISO_8859_1));
    }

    @Override
    public void open(Path dataDirectory, Path logDirectory) throws IOException {
        throwIfSet(openFailure);
        open = true;
    }

    @Override
    public BlobStore log() {
        return this;
    }

    @Override
    public BlobStore snapshots() {
        return this;
    }

    @Override
    public byte[] get(String name) throws IOException {
        throwIfSet(getFailure);
        byte[] value = blobs.get("value." + name);
        return value == null ? null : value.clone();
    }

    @Override
    public void put(String name, byte[] value) {
        blobs.put("value." + name, value.clone());
    }

    @Override
    public boolean isCorruption(Throwable failure) {
        return failure instanceof ZipException;
    }

    /** Returns the names of the blobs at the last compaction. */
    public List<String> compacted() {
        return compacted;
    }

    @Override
    public void reclaimSpace() throws IOException {
        throwIfSet(purgeFailure);
        compacted = names();
    }

    @Override
    public void close() {
        open = false;
    }

    @Override
    public List<String> names() {
        return List.copyOf(blobs.keySet());
    }

    @Override
    public long length(String name) {
        return content(name).length;
    }

    private byte[] content(String name) {
        return blobs.getOrDefault(name, new byte[0]);
    }

    @Override
    public void append(String name, long offset, byte[] bytes) {
        assertEquals(length(name), offset, "an append must start at the end of the blob");
        blobs.put(
                name,
                ByteBuffer.allocate((int) offset + bytes.length)
                        .put(content(name))
                        .put(bytes)
                        .array());
    }

    @Override
    public void sync(String name) throws IOException {
        throwIfSet(syncFailure);
    }

    @Override
    public byte[] read(String name, long offset) {
        byte[] content = content(name);
        int start = (int) Math.min(offset, content.length);
        return Arrays.copyOfRange(content, start, Math.min(start + READ_BYTES, content.length));
    }

    @Override
    public void truncate(String name, long length) {
        blobs.put(name, Arrays.copyOf(content(name), (int) length));
    }

    @Override
    public void delete(String name) {
        if (purgeFailure != null) {
            throw new UncheckedIOException(purgeFailure);
        }
        blobs.remove(name);
    }

    void permanentFiles(List<Path> files) {
        permanentFiles = files;
    }

    @Override
    public List<Path> permanentFiles() {
        return permanentFiles;
    }
}
