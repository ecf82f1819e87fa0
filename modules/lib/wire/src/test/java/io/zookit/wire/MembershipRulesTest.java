package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembershipRulesTest {
    /** Returns one voter for each letter, which is its host. An asterisk is the wildcard address. */
    private static MembershipText lines(String hosts, long version) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < hosts.length(); i++) {
            text.append("server.%d=%s:1:2%n".formatted(i + 1, hosts.charAt(i)));
        }
        return MembershipText.parse(text.toString().replace("*", "0.0.0.0")).withVersion(version);
    }

    @ParameterizedTest
    @CsvSource({
        "false, abc, 0, abcd, 0x100000005, abc, CONFIGURATION",
        "true, abc, 0x100000005, abcd, 0x100000005, abc, CONFIGURATION",
        "true, abc, 0x100000000, abcd, 0x100000005, ab, STORED",
        "true, xyz, 0x100000000, abcd, 0x100000005, abc, PROVISIONAL_LINES",
        "true, abc, 0, abcd, 0x100000005, abc, STORED",
        "true, abcd, 0, abcd, 0x100000005, abc, STORED",
        "true, abx, 0, abcd, 0x100000005, abc, PROVISIONAL_LINES",
        "true, abc, 0, abcd, 0x100000000, abc, PROVISIONAL_LINES",
        "true, abx, 0, abcd, 0x100000005, '', STORED",
        "true, xbc, 0, abcd, 0x100000005, '', PROVISIONAL_LINES",
        "true, *bc, 0, abcd, 0x100000005, '', STORED",
        "true, *yz, 0, *bcd, 0x100000005, '', PROVISIONAL_LINES"
    })
    void theFirstMatchingRowApplies(
            boolean reconfig,
            String configured,
            long version,
            String stored,
            long storedVersion,
            String hashed,
            MembershipRules.Source expected) {
        String comment = hashed.isEmpty() ? "" : MembershipRules.linesComment(lines(hashed, 0));
        assertEquals(
                expected,
                MembershipRules.source(1, reconfig, lines(configured, version), lines(stored, storedVersion), comment));
    }

    @ParameterizedTest
    @CsvSource({
        "1, a, 0, abc, 0x100000000, STORED",
        "1, axy, 0, abc, 0x100000000, STORED",
        "1, abc, 0, abc, 0x100000000, PROVISIONAL_LINES",
        "1, ab, 0, abc, 0x100000005, STORED",
        "1, abcd, 0x3d00000000, abc, 0x100000000, STORED",
        "1, abcd, 0x100000000, abc, 0x100000000, STORED",
        "1, abcd, 0x3d00000000, abc, 0, PROVISIONAL_LINES",
        "4, abcd, 0, abc, 0x100000005, PROVISIONAL_LINES",
        "4, abcd, 0x3d00000000, abc, 0x100000005, PROVISIONAL_LINES"
    })
    void aResyncedServerStartsWithAMembershipThatLeadsToItsEnsemble(
            long serverId,
            String hosts,
            long version,
            String running,
            long runningVersion,
            MembershipRules.Source expected) {
        MembershipText configured = lines(hosts, version);
        MembershipText ensemble = lines(running, runningVersion);
        String before = MembershipRules.linesComment(configured) + lines("a", 0x4000000001L);
        String value = MembershipRules.valueAfterResync(serverId, configured, before, ensemble);

        assertEquals(KnownMemberships.of(ensemble), KnownMemberships.parseStored(value));
        assertEquals(
                expected,
                MembershipRules.source(serverId, true, configured, ensemble, MembershipRules.linesCommentIn(value)));
        assertEquals(value, MembershipRules.valueAfterResync(serverId, configured, value, ensemble));
    }

    @Test
    void linesThatAreWrittenAfterAResyncApply() {
        MembershipText ensemble = lines("abc", 0x100000000L);
        String comment = MembershipRules.linesCommentIn(
                MembershipRules.valueAfterResync(1, lines("abc", 0x3d00000000L), "", ensemble));
        assertEquals(
                MembershipRules.Source.CONFIGURATION,
                MembershipRules.source(1, true, lines("abc", 0x200000000L), ensemble, comment));
        assertEquals(
                MembershipRules.Source.PROVISIONAL_LINES,
                MembershipRules.source(1, true, lines("abcd", 0), ensemble, comment));
    }

    @Test
    void anEditOfTheWeightsNeedsTheOldHierarchicalQuorum() {
        MembershipText plain = lines("abc", 0);
        KnownMemberships known = KnownMemberships.of(MembershipText.parse(plain + "\ngroup.1=1:2:3\nweight.3=5"));
        Quorum required =
                MembershipRules.requiredQuorum(plain.quorum(), plain, KnownMemberships.parseVote(known.voteComments()));
        assertFalse(required.contains(Set.of(1L, 2L)));
        assertFalse(required.contains(Set.of(3L)));
        assertTrue(required.contains(Set.of(1L, 3L)));
    }

    @Test
    void failedAttemptsAreBoundedAndInvisibleToEarlierReleases() {
        MembershipText old = lines("abc", Zxid.of(1, 0));
        KnownMemberships known = KnownMemberships.of(old);
        for (int epoch = 2; epoch < 10; epoch++) {
            known = known.withUndecided(lines("abcde", Zxid.of(epoch, 0)));
        }
        assertEquals(2, known.undecided().size());
        assertEquals(known, KnownMemberships.parseStored(known.storedText()));
        assertEquals(old, MembershipText.parse(MembershipRules.NO_LINES + known.storedText()));
        assertEquals(
                1,
                known.withCommitted(lines("ab", Zxid.of(5, 0)), 9).undecided().size());
    }

    @Test
    void anOldVersionDoesNotReplaceLinesThatWereUsedLater() {
        MembershipText old = lines("abc", Zxid.of(1, 0));
        assertTrue(MembershipRules.isProvisional(
                old, KnownMemberships.of(lines("abcde", 0)).withCommitted(old, 4)));
    }

    @Test
    void aForkMarkerExpiresWhenALeaderHasContinuedTheHistory() {
        String stored = Fork.CONFLICT.text(Zxid.of(3, 1));
        assertEquals(Fork.CONFLICT, Fork.parse(stored, Zxid.of(3, 9)));
        assertEquals(Fork.NONE, Fork.parse(stored, Zxid.of(4, 1)));
    }
}
