package io.zookit.server.data;

import io.zookit.integrity.InspectedData;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.StoredExtent;
import io.zookit.storagehost.layout.DirectoryFacts;
import io.zookit.storagehost.layout.Refusal;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StoredCopy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out {@link Decision.Compare}: detects whether another storage has newer data than the selected one. The conversions of earlier
 * releases have left both copies on disk, and only one receives further writes.
 *
 * <p>The candidates are the storages that have files in the directories, and the recorded owner, whose files may be elsewhere. Each is opened
 * and compared by its {@link StoredExtent}. If that fails, the owner is always reported, and any other candidate is compared by the zxids in its
 * file names.
 *
 * @param refusal creates the exception that is thrown if the server must not start
 */
record StorageComparison(DataDirectory directory, DirectoryFacts facts, Function<Refusal, RuntimeException> refusal) {
    private static final Logger LOG = LoggerFactory.getLogger(StorageComparison.class);

    /** See {@link DataDirectory#check}. Warnings advise removing other data, so there are none unless the selected data is known to be current. */
    List<String> run(boolean mayBeRunning) {
        StoredCopy selected = facts.selected();
        try (Storage engine = directory.withoutWrappers().load()) {
            boolean declaresPaths = !engine.paths().isEmpty();
            // A check must change nothing, but opening a storage of an unknown layout may create or change files.
            boolean mustNotOpen =
                    mayBeRunning && !declaresPaths && engine.readOnlyView().isEmpty();
            // An engine that may be opened, and declares no paths, counts as used.
            boolean isUnused = mustNotOpen
                    ? !selected.exists() && !selected.isRecorded()
                    : declaresPaths && engine.paths().stream().noneMatch(Files::exists);
            if (isUnused) {
                facts.hiddenCopy().ifPresent(this::refuseHiding);
                requireNoneNewer(
                        new StoredExtent(0, 0, 0, false),
                        engine.location(),
                        facts.found().pluginOwner());
                return List.of();
            }
            return mustNotOpen
                    ? notCompared("the storage engine " + selected.storage() + " has no read-only view")
                    : compareContents(engine);
        } catch (StorageException failure) {
            if (!mayBeRunning) {
                throw failure;
            }
            return notCompared(String.valueOf(failure.getMessage()));
        }
    }

    private static List<String> notCompared(String reason) {
        return List.of("the data of the storage engines below dataDir was not compared: " + reason);
    }

    /** A storage that is corrupt or awaits a leader's data serves nothing of its own, so it is accepted without a comparison or warnings. */
    private List<String> compareContents(Storage engine) {
        IntegrityOptions options = IntegritySettings.of(directory.config());
        try (InspectedData data = InspectedData.unlocked(engine, options)) {
            if (!data.lostState().isEmpty()
                    || (options.isMember() && data.values().isIncomplete())) {
                return List.of();
            }
            if (data.isEmpty()) {
                facts.hiddenCopy().ifPresent(this::refuseHiding);
            }
            Storage own = data.requireStorage();
            requireNoneNewer(StoredExtent.of(own), own.location(), otherOwner(own));
        } catch (CorruptStorageException | UnreadableStorageException reportedByRecovery) {
            return List.of();
        }
        if (facts.selected().isConverted()
                && !StorageSelection.isExplicit(directory.config())
                && facts.found().others(directory.storage()).isEmpty()) {
            refuseHiding(facts.selected());
        }
        return new DirectoryMessages(directory).warnings(facts);
    }

    private void refuseHiding(StoredCopy hidden) {
        throw refusal.apply(new Refusal.OtherStorage(hidden));
    }

    /** Returns the plugin that owns the directories instead. Without a record, uses the mark that an earlier release has left in a source. */
    private Optional<String> otherOwner(Storage own) {
        Optional<String> owner = facts.found().recordedOwner().isPresent()
                ? facts.found().pluginOwner()
                : Optional.ofNullable(own.values().get(StoredExtent.GIVEN_TO))
                        .map(name -> new String(name, StandardCharsets.UTF_8));
        return owner.filter(name -> !StorageOwnership.isStandard(name) && !name.equals(directory.storage()));
    }

    void requireNoneNewer(StoredExtent own, String location, Optional<String> owner) {
        Map<String, List<Path>> others = facts.found().others(directory.storage());
        owner.ifPresent(name -> others.putIfAbsent(name, List.of()));
        List<Refusal> causes = new ArrayList<>();
        others.forEach((storage, folders) -> {
            StoredExtent other;
            boolean isReadable = true;
            try {
                other = directory.withStorage(storage).extent();
            } catch (RuntimeException unreadable) {
                if (owner.equals(Optional.of(storage))) {
                    causes.add(new Refusal.UnreadableOwner(storage, unreadable));
                    return;
                }
                LOG.warn(
                        "Cannot open the data in {} to check whether it is newer than that of the configured storage engine; comparing by file names instead: {}",
                        folders,
                        unreadable.getMessage());
                other = new StoredExtent(
                        Math.max(0, facts.found().copyOf(storage).newestName()), 0, 0, false);
                isReadable = false;
            }
            if (own.isOlderThan(other)) {
                causes.add(new Refusal.NewerCopy(location, own, storage, folders, other, isReadable));
            }
        });
        if (!causes.isEmpty()) {
            throw refusal.apply(new Refusal.Outdated(causes));
        }
    }
}
