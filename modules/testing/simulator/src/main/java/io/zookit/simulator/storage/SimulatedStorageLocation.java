package io.zookit.simulator.storage;

import io.zookit.disk.DiskFailure;
import io.zookit.disk.ValueFiles;
import io.zookit.integrity.StorageLocation;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.SimulatedDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The location of a storage on a simulated disk. That disk cannot move directories, so setting data aside starts a new
 * <em>generation</em> of directories instead. A journal file holds the generation and, until the new storage has them,
 * the kept values.
 */
public final class SimulatedStorageLocation implements StorageLocation {
    private static final Path DIRECTORY = Path.of("/site");
    private static final String JOURNAL = "journal";
    private static final String ORIGIN = "origin";
    private static final String SEPARATOR = "\t";

    private final SimulatedDisk disk;
    private final Supplier<Storage> storages;
    private final BooleanSupplier hasRoom;

    /** @param storages creates an unopened storage in the current generation */
    public SimulatedStorageLocation(SimulatedDisk disk, Supplier<Storage> storages, BooleanSupplier hasRoom) {
        this.disk = disk;
        this.storages = storages;
        this.hasRoom = hasRoom;
    }

    /** Returns how often the data on a disk has been set aside. */
    public static int generation(SimulatedDisk disk) {
        return Integer.parseInt(readJournal(disk)[0]);
    }

    /** Returns the files of the current generation. */
    public static List<Path> files(SimulatedDisk disk) {
        int generation = generation(disk);
        return disk.files().stream()
                .filter(file -> file.startsWith(dataDirectory(generation)) || file.startsWith(logDirectory(generation)))
                .toList();
    }

    static Path dataDirectory(int generation) {
        return Path.of("/data" + generation);
    }

    static Path logDirectory(int generation) {
        return Path.of("/log" + generation);
    }

    private static String[] readJournal(SimulatedDisk disk) {
        byte[] journal = new ValueFiles(disk, DIRECTORY, Set.of()).get(JOURNAL);
        return (journal == null ? "0" : new String(journal, StandardCharsets.UTF_8)).split(SEPARATOR, -1);
    }

    private void writeJournal(int generation, Map<String, byte[]> values) {
        List<String> fields = new ArrayList<>(List.of(Integer.toString(generation)));
        values.forEach((name, value) -> fields.addAll(List.of(name, new String(value, StandardCharsets.UTF_8))));
        write(JOURNAL, String.join(SEPARATOR, fields));
    }

    private void write(String name, String text) {
        try {
            new ValueFiles(disk, disk.createDirectories(DIRECTORY), Set.of())
                    .put(name, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failure) {
            throw DiskFailure.of("create", DIRECTORY, failure);
        }
    }

    @Override
    public Storage newStorage() {
        return storages.get();
    }

    @Override
    public boolean isAtRepairLimit() {
        return false;
    }

    @Override
    public Optional<String> obstacle() {
        return hasRoom.getAsBoolean() ? Optional.empty() : Optional.of("there is no room for a copy");
    }

    @Override
    public List<Path> setAside(Map<String, byte[]> keptValues) {
        if (readJournal(disk).length > 1) {
            return List.of();
        }
        int old = generation(disk);
        writeJournal(old + 1, keptValues);
        return List.of(dataDirectory(old), logDirectory(old));
    }

    @Override
    public Optional<Map<String, byte[]>> unfinishedSetAside() {
        if (generation(disk) > 0) {
            try {
                disk.forceDirectory(DIRECTORY);
            } catch (IOException failure) {
                throw DiskFailure.of("force", DIRECTORY, failure);
            }
        }
        String[] fields = readJournal(disk);
        Map<String, byte[]> values = new TreeMap<>();
        for (int i = 1; i < fields.length; i += 2) {
            values.put(fields[i], fields[i + 1].getBytes(StandardCharsets.UTF_8));
        }
        return values.isEmpty() ? Optional.empty() : Optional.of(values);
    }

    @Override
    public void recordOrigin(long origin) {
        if (origin != recordedOrigin()) {
            write(ORIGIN, Long.toString(origin));
        }
    }

    @Override
    public long recordedOrigin() {
        byte[] origin = new ValueFiles(disk, DIRECTORY, Set.of()).get(ORIGIN);
        return origin == null ? 0 : Long.parseLong(new String(origin, StandardCharsets.UTF_8));
    }

    @Override
    public void finishSetAside() {
        writeJournal(generation(disk), Map.of());
    }
}
