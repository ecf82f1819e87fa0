package io.zookit.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.tck.PluginUnderTest;
import io.zookit.wire.ForcedOrigin;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.StoredValue;
import io.zookit.wire.TxnCodec;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which membership a server recovers from its storage. */
class StoredMembershipTest {
    private static final Membership CONFIGURED = Membership.parse("server.1=a:1:2\nserver.2=b:1:2");
    private static final Membership NEXT = Membership.parse("server.1=a:1:2\nserver.3=c:1:2");
    private static final Membership EDITED = Membership.parse("server.1=a:1:2\nserver.5=e:1:2");
    private static final Membership LAST = Membership.parse("server.3=c:1:2\nserver.4=d:1:2");

    /** The reconfiguration in every test's log. Recovery that starts from another membership returns it only if it reads that record. */
    private static final Membership LOGGED = NEXT.withVersion(Zxid.of(1, 2));
    /** The configured membership, with the version that the first leader gives it. */
    private static final Membership FIRST = CONFIGURED.withVersion(Zxid.of(1, 0));

    private final Storage storage =
            PluginUnderTest.create(new MemoryStorageProvider(), Map.of(), Path.of("membership"), Path.of("membership"));
    private StoredMembership stored;

    @BeforeEach
    void logAReconfiguration() {
        storage.open();
        stored = open(CONFIGURED, true);
        storage.log().append(Zxid.of(1, 1), new byte[64]);
        append(Zxid.of(1, 2), NEXT);
        storage.log().append(Zxid.of(1, 3), new byte[64]);
        storage.log().sync();
    }

    private void append(long zxid, Membership members) {
        JuteWriter writer = new JuteWriter(256);
        byte[] text = members.text().getBytes(StandardCharsets.UTF_8);
        Txn txn = new Txn.SetData(OpCode.RECONFIG, ZnodePath.CONFIG, text, -1);
        TxnCodec.write(writer, new TxnHeader(1, 1, zxid, 0), txn, null);
        storage.log().append(zxid, writer.toByteArray());
    }

    @AfterEach
    void close() {
        storage.close();
    }

    @Test
    void membershipNotInASnapshotIsUncommitted() {
        StoredMembership.Recovered recovered = stored.recover(CONFIGURED, Zxid.of(1, 1));
        assertEquals(CONFIGURED, recovered.committed());
        assertEquals(LOGGED, recovered.undecided());
    }

    @Test
    void membershipInASnapshotIsCommittedEvenIfNotSaved() {
        StoredMembership.Recovered recovered = stored.recover(CONFIGURED, Zxid.of(1, 3));
        assertEquals(LOGGED, recovered.committed());
        assertNull(recovered.undecided());
    }

    /** Otherwise the server would use the previous membership once the log has been purged. */
    @Test
    void membershipInASnapshotSurvivesLogPurge() {
        stored.recover(CONFIGURED, Zxid.of(1, 3));
        storage.log().truncateAfter(0);
        assertEquals(LOGGED, saved());
        assertEquals(LOGGED, open(CONFIGURED, true).start().active());
    }

    @Test
    void uncommittedMembershipIsNotSaved() {
        stored.recover(CONFIGURED, Zxid.of(1, 1));
        assertEquals(CONFIGURED, saved());
    }

    @Test
    void theFirstOfTwoLoggedReconfigurationsIsCommitted() {
        append(Zxid.of(1, 4), LAST);
        storage.log().sync();
        StoredMembership.Recovered recovered = stored.recover(CONFIGURED, Zxid.of(1, 1));
        assertEquals(LOGGED, recovered.committed());
        assertEquals(LAST.withVersion(Zxid.of(1, 4)), recovered.undecided());
    }

    /** The log before the newest snapshot may be many times longer than the part that a startup replays. */
    @Test
    void logBeforeSnapshotIsScannedOnce() {
        snapshot(Zxid.of(1, 3));
        stored.recover(CONFIGURED, Zxid.of(1, 3));
        assertEquals(LOGGED, saved());
        append(Zxid.of(1, 4), LAST);
        storage.log().sync();
        // Starts from the outdated CONFIGURED again. A second scan would find LOGGED, as the first one did.
        StoredMembership.Recovered recovered = stored.recover(CONFIGURED, Zxid.of(1, 3));
        assertEquals(CONFIGURED, recovered.committed(), "the log before the snapshot is skipped");
        assertEquals(LAST.withVersion(Zxid.of(1, 4)), recovered.undecided());
    }

    /** {@code settle} marks the log up to the snapshot as scanned, so recovery does not find {@link #LOGGED}. */
    @Test
    void newerSnapshotDoesNotCauseEarlierRecordsToBeRead() {
        snapshot(Zxid.of(1, 3));
        stored.settle(Zxid.of(1, 3));
        assertEquals(new StoredMembership.Recovered(CONFIGURED, null), stored.recover(CONFIGURED, Zxid.of(1, 3)));
    }

    /** Apache ZooKeeper keeps a diverged log when it receives a snapshot from the leader. */
    @Test
    void reconfigurationBeforeAGapDoesNotApplyUnlessTheSnapshotHasIt() {
        receiveSnapshot(CONFIGURED);
        assertEquals(new StoredMembership.Recovered(CONFIGURED, null), stored.recover(CONFIGURED, Zxid.of(2, 5)));
        assertEquals(CONFIGURED, saved());
    }

    @Test
    void membershipOfTheSnapshotReplacesAReconfigurationBeforeAGap() {
        Membership committed = LAST.withVersion(Zxid.of(2, 3));
        receiveSnapshot(committed);
        assertEquals(new StoredMembership.Recovered(committed, null), stored.recover(CONFIGURED, Zxid.of(2, 5)));
    }

    @Test
    void anOldLogIsSkippedIfTheSnapshotHasTheKnownMembership() {
        writeThreeSnapshotsEndingWith(FIRST);
        assertEquals(FIRST, stored.recover(FIRST, Zxid.of(2, 5)).committed(), "a scan would find LOGGED");
    }

    @Test
    void anOldLogIsScannedIfTheSnapshotHasAnotherMembership() {
        writeThreeSnapshotsEndingWith(FIRST);
        assertEquals(LOGGED, stored.recover(FIRST.withVersion(1), Zxid.of(2, 5)).committed());
    }

    /** Makes {@link #LOGGED} old enough to be purged. The newest snapshot is at zxid (2, 5). */
    private void writeThreeSnapshotsEndingWith(Membership members) {
        for (int counter = 1; counter <= 5; counter++) {
            storage.log().append(Zxid.of(2, counter), new byte[64]);
        }
        snapshot(Zxid.of(2, 3));
        snapshot(Zxid.of(2, 4));
        receiveSnapshot(members);
    }

    /** Stores a snapshot at zxid (2, 5) and logs the next transaction, like a follower after a SNAP sync. */
    private void receiveSnapshot(Membership members) {
        try (SnapshotWriter writer = storage.snapshots().write(Zxid.of(2, 5))) {
            PersistedStat stat = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
            writer.node("/", null, Acl.OPEN_UNSAFE, stat);
            writer.node("/zookeeper", null, Acl.OPEN_UNSAFE, stat);
            writer.node(ZnodePath.CONFIG, StandardCharsets.UTF_8.encode(members.text()), Acl.OPEN_UNSAFE, stat);
            writer.end(null);
        }
        storage.log().append(Zxid.of(2, 6), new byte[64]);
        storage.log().sync();
    }

    private void snapshot(long zxid) {
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writer.end(null);
        }
    }

    @Test
    void savedMembershipIsReloaded() {
        assertEquals(CONFIGURED, saved());
        activate(stored, LOGGED);
        assertEquals(LOGGED, saved());
    }

    @Test
    void withoutAStoredMembershipTheLinesReplaceLoggedReconfigurations() {
        snapshot(Zxid.of(1, 3));
        assertEquals(new StoredMembership.Startup(CONFIGURED, null, KnownMemberships.NONE), stored.start());
    }

    @Test
    void unchangedLinesKeepALoggedReconfigurationAndEditedOnesNeedItsQuorum() {
        activate(stored, FIRST);
        assertEquals(
                new StoredMembership.Startup(FIRST, LOGGED, KnownMemberships.of(FIRST.toText())),
                open(CONFIGURED, true).start());
        assertEquals(
                new StoredMembership.Startup(
                        EDITED, null, KnownMemberships.of(FIRST.toText()).withUndecided(LOGGED.toText())),
                open(EDITED, true).start());
    }

    @Test
    void aReconfigurationIsFoundAfterACrashBeforeTheFirstActivation() {
        stored.save(KnownMemberships.NONE.withUndecided(FIRST.toText()), CONFIGURED);
        assertEquals(LOGGED, open(CONFIGURED, true).start().undecided());
    }

    @Test
    void anEditThatARollingRestartIgnoredAppliesAtTheNextStart() {
        activate(stored, LOGGED);
        StoredMembership rolled = open(EDITED, true);
        rolled.start();
        activate(rolled, LOGGED);
        assertEquals(EDITED, open(EDITED, true).start().active());
        assertEquals(LOGGED, open(CONFIGURED, true).start().active());
    }

    @Test
    void dataWithoutAHashKeepsItsReconfigurationAndThenAcceptsEdits() {
        storage.values().put(StoredValue.MEMBERSHIP.key(), LOGGED.text().getBytes(StandardCharsets.UTF_8));
        StoredMembership upgraded = open(CONFIGURED, true);
        assertEquals(LOGGED, upgraded.start().active());
        activate(upgraded, LOGGED);
        assertEquals(LOGGED, open(CONFIGURED, true).start().active());
        assertEquals(EDITED, open(EDITED, true).start().active());
    }

    @Test
    void enablingReconfigurationAgainRevivesNoOldMembership() {
        activate(stored, LOGGED);
        StoredMembership disabled = open(CONFIGURED, false);
        activate(disabled, disabled.start().active());
        assertEquals(
                new StoredMembership.Startup(CONFIGURED, null, KnownMemberships.of(CONFIGURED.toText())),
                open(CONFIGURED, true).start());
    }

    @Test
    void anUpgradeKeepsAForcedQuorum() {
        storage.values()
                .put(
                        StoredValue.MEMBERSHIP.key(),
                        "server.1=a:1:2\nversion=700000000".getBytes(StandardCharsets.UTF_8));
        new StoredHistory(storage).saveCommitted(Zxid.of(7, 1), ForcedOrigin.of(7, 42));
        assertEquals(1, open(CONFIGURED, true).start().active().voters().size());
    }

    /** After {@code force-quorum}, neither the single line that it wrote nor the previous lines override the stored membership. */
    @Test
    void neitherTheForcedLineNorTheOldLinesAreAnEdit() {
        Membership forcedLine = Membership.parse("server.1=a:1:2");
        Membership forced = forcedLine.withVersion(Zxid.of(7, 1));
        String value = MembershipRules.linesComment(CONFIGURED.toText()) + forced.text();
        storage.values().put(StoredValue.MEMBERSHIP.key(), value.getBytes(StandardCharsets.UTF_8));
        new StoredHistory(storage).saveCommitted(forced.version(), ForcedOrigin.of(7, 42));
        StoredMembership survivor = open(forcedLine, true);
        activate(survivor, survivor.start().active());
        assertEquals(forced, open(CONFIGURED, true).start().active());

        Membership grown = NEXT.withVersion(Zxid.of(8, 5));
        activate(survivor, grown);
        assertEquals(grown, open(CONFIGURED, true).start().active());
        assertEquals(grown, open(forcedLine, true).start().active());

        // Other lines are an edit. Once it has been applied, a return to the previous lines is an edit too.
        StoredMembership edited = open(EDITED, true);
        assertEquals(EDITED, edited.start().active());
        activate(edited, EDITED.withVersion(Zxid.of(9, 5)));
        assertEquals(CONFIGURED, open(CONFIGURED, true).start().active());
    }

    @Test
    void standaloneDataIsItsOwnQuorum() {
        storage.log().truncateAfter(0);
        snapshot(5);
        stored.start();
        assertEquals(Membership.parse("server.1=a:1:2"), saved());
    }

    /** Simulates a restart with the given {@code server.N} lines in the configuration file. */
    private StoredMembership open(Membership lines, boolean reconfigEnabled) {
        return new StoredMembership(
                storage,
                new MemberSettings(ZabSettings.of(1, 100, 10, 5).withReconfig(reconfigEnabled), lines, false, true));
    }

    private static void activate(StoredMembership target, Membership members) {
        target.save(KnownMemberships.of(members.toText()), members);
    }

    private Membership saved() {
        byte[] value = storage.values().get(StoredValue.MEMBERSHIP.key());
        return value == null ? CONFIGURED : Membership.parse(value);
    }
}
