package io.zookit.cli.config;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.DataLocation;
import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.Problem;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.StoredValues;
import io.zookit.memberstatus.WaitMessage;
import io.zookit.server.data.OpenData;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.Fork;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MemberRecord;
import io.zookit.wire.MembershipDifferences;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.MembershipText;
import io.zookit.wire.WaitReason;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Warns if this member has stored a fork conflict, or if its restart alone would not apply its server lines. The server may be running. */
final class MembershipCheck {
    private MembershipCheck() {}

    static Optional<Problem> run(DataLocation place) {
        Config config = place.config();
        if (config.mode() != Mode.QUORUM
                || EnsembleKey.SHADOW_ENABLED.flag(config)
                || !place.directory().hasFolder()) {

            return Optional.empty();
        }

        try (Storage storage = place.directory().load()) {
            MemberRecord values = StoredValues.read(StoredValues.withoutOpening(storage), storage.location());
            long serverId = config.withServerId().serverId().orElse(-1);
            // The file initialize lets the member vote again at its next start.
            if (hasConflict(values.forkMarker(), () -> lastZxid(place, storage).orElseGet(values::durableZxid))
                    && Files.notExists(config.dataDir().resolve("initialize"))) {
                return Optional.of(Problem.warning(WaitMessage.of(WaitReason.CONFLICT_WITH_LEADER.with(
                                "this server's log has forked, so it does not vote"))
                        + "."));
            }
            if (!config.reconfigEnabled()) {
                return Optional.empty();
            }
            long version = ConfiguredLines.version(config);
            String stored = values.membership();
            return compare(serverId, ConfiguredLines.parse(config).withVersion(version), stored)
                    .map(text -> Problem.warning(text + "."));
        } catch (StorageException unreadable) {
            return Optional.of(Problem.warning("the stored membership was not checked: " + unreadable.getMessage()));
        }
    }

    /** Returns whether a marker is a conflict that has not expired. The log is read only if there is a marker. */
    static boolean hasConflict(String marker, LongSupplier lastZxid) {
        return !marker.isEmpty() && Fork.parse(marker, lastZxid.getAsLong()) == Fork.CONFLICT;
    }

    /** Returns the end of the history, or empty if it is damaged or cannot be read without a lock. */
    private static Optional<Long> lastZxid(DataLocation place, Storage unopened) {
        if (unopened.readOnlyView().isEmpty()) {
            return Optional.empty();
        }
        try (OpenData data = place.directory().open(OpenData.Access.UNLOCKED)) {
            return data.inspected().storage().map(IntegrityCheck::lastZxid);
        }
    }

    static Optional<String> compare(long serverId, MembershipText lines, String stored) {
        KnownMemberships known = KnownMemberships.parseStored(stored);
        MembershipText committed = known.committed();
        if (committed == null || lines.version() > committed.version()) {
            return Optional.empty();
        }
        String differences = String.join("; ", MembershipDifferences.forServer(serverId, lines, committed));
        String event = "the server.N entries differ from the stored membership (" + differences + "). ";
        MembershipRules.Source source =
                MembershipRules.source(serverId, true, lines, committed, MembershipRules.linesCommentIn(stored));
        if (source == MembershipRules.Source.STORED) {
            return differences.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            event
                                    + "That membership is newer and applies, but Apache ZooKeeper would ignore it after a rollback. Update the server.N entries from zkCli.sh config");
        }
        boolean needsFullRestart = source == MembershipRules.Source.PROVISIONAL_LINES && !differences.isEmpty();
        return MembershipRules.missingQuorum(lines.voters(), known)
                .map(WaitMessage::of)
                .or(() -> needsFullRestart ? Optional.of(event + MembershipRules.EDIT_RULE) : Optional.empty());
    }
}
