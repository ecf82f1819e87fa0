package io.zookit.server.data;

import io.zookit.storagehost.layout.DirectoryFacts;
import io.zookit.storagehost.layout.DirectoryInventory;
import io.zookit.storagehost.layout.DirectoryScanner;
import io.zookit.storagehost.layout.Refusal;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StoredCopy;
import io.zookit.storagehost.layout.StoredData;
import java.nio.file.Path;
import java.util.Optional;

/** What a server does with its directories. The functions that decide are pure, and {@link DirectoryMessages} words the result. */
public sealed interface Decision {
    /** What the selected storage has. */
    enum Content {
        NONE,
        DATA,
        /** It has recorded a log in a separate directory, which is not there. Opening it reports that. */
        LOST_LOG
    }

    /** No other storage has data. */
    record Start(Content content) implements Decision {}

    /** A repair has moved files to a subdirectory. The server continues it. */
    record ContinueRepair() implements Decision {}

    /** Only the zxids can show whether the selected storage is current, as after a conversion by release 1.1.0 or earlier. */
    record Compare() implements Decision {}

    /** The server does not start. */
    record Refuse(Refusal cause) implements Decision {}

    /**
     * Decides a startup. The first rule that applies takes precedence.
     *
     * @param volumeProblem why a directory cannot be written
     * @param missingWrites see {@link DirectoryScanner#missingWrites}
     */
    static Decision of(DirectoryFacts facts, Optional<Refusal> volumeProblem, Optional<Refusal> missingWrites) {
        Optional<Refusal> unusable = facts.disorder().or(() -> volumeProblem);
        if (unusable.isEmpty() && facts.isRepairing()) {
            return new ContinueRepair();
        }
        StoredCopy selected = facts.selected();
        boolean isAlone = facts.found().others(selected.storage()).isEmpty() && !selected.isConverted();
        Content content = facts.isLogLost() ? Content.LOST_LOG : selected.hasData() ? Content.DATA : Content.NONE;
        return unusable.or(() -> markerWithoutData(facts))
                .or(() -> isAlone ? placeholder(selected) : conflict(facts))
                .or(() -> missingWrites)
                .<Decision>map(Refuse::new)
                .orElse(isAlone ? new Start(content) : new Compare());
    }

    /**
     * Returns why a server on a database must not start. Empty directories never are a reason. An interrupted conversion to local files is one,
     * because its copy would lack the later writes.
     */
    static Optional<Refusal> ofRemote(DirectoryFacts facts, Optional<Refusal> volumeProblem) {
        return facts.disorder()
                .or(() -> volumeProblem.filter(
                        problem -> !(problem instanceof Refusal.NotMounted empty && empty.exists())))
                .or(() -> facts.found().othersWithData(facts.selected().storage()).stream()
                        .findFirst()
                        .map(facts.found()::copyOf)
                        .map(Refusal.LocalData::new));
    }

    private static Optional<Refusal> markerWithoutData(DirectoryFacts facts) {
        DirectoryInventory found = facts.found();
        Path marker = found.marker().orElse(null);
        if (marker == null
                || !found.withData().isEmpty()
                || found.pluginOwner().isPresent()
                || found.copyOf(StoredData.MAPDB).exists()) {
            return Optional.empty();
        }
        if (!facts.apacheCopies().isEmpty()) {
            return Optional.of(new Refusal.SourceSetAside(facts.apacheCopies().getLast(), marker));
        }
        boolean isCopied = (found.recordedOwner().isEmpty() || facts.isGuardEmpty())
                && found.others(facts.selected().storage()).isEmpty()
                && !facts.selected().isOutsideApacheFolder();
        return isCopied ? Optional.of(new Refusal.MarkerOnly(marker)) : Optional.empty();
    }

    private static Optional<Refusal> placeholder(StoredCopy selected) {
        return selected.storage().equals(StoredData.MAPDB) && selected.hasOnlyPlaceholder()
                ? Optional.of(new Refusal.PlaceholderOnly(selected))
                : Optional.empty();
    }

    private static Optional<Refusal> conflict(DirectoryFacts facts) {
        StoredCopy selected = facts.selected();
        if (!facts.namesShowCurrentCopy()) {
            return Optional.empty();
        }
        if (StorageOwnership.isStandard(selected.storage()) && !selected.hasData()) {
            return facts.hiddenCopy().map(Refusal.OtherStorage::new);
        }
        return selected.exists()
                        && !facts.found().othersWithData(selected.storage()).isEmpty()
                ? Optional.of(new Refusal.SeveralStorages(facts.found()))
                : Optional.empty();
    }
}
