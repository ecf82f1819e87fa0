package io.zookit.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.session.EnsembleSecret.Stage;
import io.zookit.session.SecretCoordinator.Decision;
import io.zookit.session.SecretCoordinator.Members;
import io.zookit.session.SecretCoordinator.Report;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs the procedures of an operator on three members. After each step, every session must resume on every member. */
class SecretCoordinatorTest {
    private static final long STABLE_MILLIS = 600_000;
    private static final Set<Long> IDS = Set.of(1L, 2L, 3L);
    private static final SessionPasswords PUBLIC = SessionPasswords.compatible();
    private static final SessionPasswords FILE = SessionPasswords.keyed(new byte[16]);

    private final SecretCoordinator leader = new SecretCoordinator(STABLE_MILLIS, this::generateKey);
    private final SessionIds ids = new SessionIds(1, 1_800_000_000_000L);
    private final Map<Long, SessionPasswords> members = new TreeMap<>();
    private final Map<Long, byte[]> sessions = new TreeMap<>();
    private final Set<Long> founders = new HashSet<>();
    private int generatedKeys;
    private long now;

    private byte[] generateKey() {
        byte[] key = new byte[EnsembleSecret.KEY_BYTES];
        Arrays.fill(key, (byte) ++generatedKeys);
        return key;
    }

    private Members view() {
        Map<Long, SecretUse> uses = new TreeMap<>();
        members.forEach((id, member) -> {
            if (member instanceof EnsemblePasswords passwords) {
                uses.put(id, passwords.use());
            }
        });
        return new Members(IDS, some -> some.size() > IDS.size() / 2, members.keySet(), uses);
    }

    private Decision report(long id, EnsemblePasswords member, boolean joined) {
        leader.reported(
                new Report(
                        id,
                        member.use(),
                        joined,
                        founders.contains(id),
                        member.secret(),
                        true,
                        founders.contains(id) || !member.signers().isEmpty()),
                view(),
                now);
        return leader.decide(
                view(), tag -> sessions.keySet().stream().anyMatch(each -> SessionIds.tagOf(each) == tag), now);
    }

    /** Exchanges reports until nothing changes, resumes each session everywhere, and opens another one on each member. */
    private void settle() {
        for (int round = 0; round < 4; round++) {
            members.forEach((id, member) -> {
                if (member instanceof EnsemblePasswords passwords) {
                    passwords.decided(report(id, passwords, false));
                }
            });
        }
        members.values().forEach(this::open);
        for (SessionPasswords member : members.values()) {
            sessions.replaceAll((id, password) -> {
                members.forEach((serverId, any) -> assertTrue(any.matches(id, password), "server " + serverId));
                return member.password(id);
            });
        }
    }

    private long open(SessionPasswords member) {
        long id = ids.next(member.newTag());
        sessions.put(id, member.password(id));
        return id;
    }

    private boolean protectsNewSessions() {
        List<Long> opened = members.values().stream().map(this::open).toList();
        return members.values().stream()
                .noneMatch(member -> opened.stream().anyMatch(id -> member.matches(id, PUBLIC.password(id))));
    }

    private @Nullable EnsembleSecret secretOf(long id) {
        return members.get(id) instanceof EnsemblePasswords passwords ? passwords.secret() : null;
    }

    private void start(long id, SecretUse use, @Nullable SessionPasswords file, @Nullable EnsembleSecret stored) {
        EnsemblePasswords member = new EnsemblePasswords(use, file, stored, leader);
        members.put(id, member);
        member.decided(report(id, member, true));
        settle();
    }

    private void restartAll(SecretUse use, @Nullable SessionPasswords file) {
        founders.clear();
        for (long id = 1; id <= IDS.size(); id++) {
            start(id, use, file, secretOf(id));
        }
    }

    private void found() {
        startFounders(1, 2);
        start(3, SecretUse.GENERATED, null, null);
    }

    /** Starts members together, because they serve no client before they are a quorum. */
    private void startFounders(long... serverIds) {
        leader.reset(1);
        for (long id : serverIds) {
            founders.add(id);
            members.put(id, new EnsemblePasswords(SecretUse.GENERATED, null, null, leader));
        }
        settle();
    }

    private void pass(long millis) {
        now += millis;
        settle();
    }

    private void runLegacy(SessionPasswords passwords) {
        for (long id = 1; id <= IDS.size(); id++) {
            members.put(id, passwords);
            settle();
        }
    }

    @Test
    void aNewEnsembleProtectsItsFirstSessionWithoutItsLastMember() {
        startFounders(1, 2);
        start(3, SecretUse.GENERATED, null, null);
        sessions.forEach((id, password) -> assertFalse(PUBLIC.matches(id, password)));
        assertEquals(1, generatedKeys);
    }

    @Test
    void membersAreVerifiedOnceAllOfThemHaveTheSecret() {
        runLegacy(PUBLIC);
        restartAll(SecretUse.GENERATED, null);
        assertFalse(leader.mayVerifyMembers(view(), false));

        pass(STABLE_MILLIS);
        assertTrue(leader.mayVerifyMembers(view(), false));

        leader.reported(new Report(3, SecretUse.GENERATED, true, false, secretOf(3), true, false), view(), now);
        assertFalse(leader.mayVerifyMembers(view(), false));
    }

    @Test
    void theFoundersVerifyMembersWithoutTheLastOne() {
        startFounders(1, 2);

        assertTrue(leader.mayVerifyMembers(view(), true));
        assertFalse(leader.mayVerifyMembers(view(), false));
    }

    @Test
    void onlyARequiredFileReplacesTheGeneratedSecretAsAProof() {
        found();

        assertEquals(
                2,
                new EnsemblePasswords(SecretUse.ISSUE, FILE, secretOf(1), leader)
                        .signers()
                        .size());
        assertEquals(
                1,
                new EnsemblePasswords(SecretUse.REQUIRE, FILE, secretOf(1), leader)
                        .signers()
                        .size());
    }

    @Test
    void aConnectedMemberWithDataPostponesTheSwitchOfFounders() {
        start(3, SecretUse.GENERATED, null, null);
        startFounders(1, 2);
        pass(STABLE_MILLIS - 1);
        assertEquals(0, generatedKeys);
        pass(1);
        assertTrue(protectsNewSessions());
    }

    @Test
    void aConnectedLegacyMemberPreventsTheSwitchOfFounders() {
        members.put(3L, PUBLIC);
        startFounders(1, 2);
        pass(STABLE_MILLIS);
        assertEquals(0, generatedKeys);
    }

    @Test
    void aMemberThatHasMissedTheFoundingRefusesPublicPasswordsAtItsNextLeader() {
        EnsemblePasswords member = new EnsemblePasswords(SecretUse.GENERATED, null, null, leader);
        member.decided(new Decision(null, false, false));
        member.roleStarted();
        assertFalse(member.canDecide(ids.next(0), true, true));
    }

    @Test
    void anUpgradeCanBeUndoneDuringTheStablePeriod() {
        runLegacy(PUBLIC);
        restartAll(SecretUse.GENERATED, null);
        pass(STABLE_MILLIS - 1);
        members.put(3L, PUBLIC);
        pass(STABLE_MILLIS);
        start(3, SecretUse.GENERATED, null, null);
        pass(STABLE_MILLIS - 1);
        assertEquals(0, generatedKeys);
        assertEquals(now + 1, leader.deadlineMillis());
        pass(1);
        assertTrue(protectsNewSessions());
    }

    @Test
    void aMemberThatHasLeftSinceItsReportPreventsTheSwitch() {
        restartAll(SecretUse.GENERATED, null);
        members.remove(3L);
        pass(STABLE_MILLIS);
        assertFalse(protectsNewSessions());
        members.put(3L, PUBLIC);
        pass(STABLE_MILLIS);
    }

    @Test
    void aLeaderWithoutTheSecretFetchesIt() {
        found();
        EnsembleSecret before = secretOf(1);
        founders.clear();
        leader.reset(2);
        EnsemblePasswords wiped = new EnsemblePasswords(SecretUse.GENERATED, null, null, leader);
        long session = open(members.getOrDefault(2L, PUBLIC));
        members.put(1L, wiped);
        Decision first = report(1, wiped, true);
        assertTrue(first.pending());
        wiped.decided(first);
        assertFalse(wiped.canDecide(session, false, true));
        assertFalse(wiped.canDecide(session, true, true), "the public password proves nothing");
        settle();
        assertEquals(before, secretOf(1));
        assertEquals(1, generatedKeys);
        assertTrue(wiped.canDecide(session, false, true));
    }

    @Test
    void withoutTheSecretOnlyAnEndedSessionIsReportedAsExpired() {
        EnsemblePasswords wiped = new EnsemblePasswords(SecretUse.GENERATED, null, null, leader);
        wiped.followsLegacyMember();
        long session = ids.next(0);
        assertFalse(wiped.canDecide(session, false, true));
        assertTrue(wiped.canDecide(session, false, false));
    }

    @Test
    void theSecretOfAnotherEnsembleIsReplaced() {
        found();
        EnsembleSecret ours = secretOf(1);
        start(3, SecretUse.GENERATED, null, new EnsembleSecret("f".repeat(64), 99, 7, Stage.ACTIVE));
        assertEquals(ours, secretOf(3));
    }

    @Test
    void onlyTheStoredFormIsAnEnsemblesSecret() {
        EnsembleSecret secret = new EnsembleSecret("f".repeat(64), 3, 15, Stage.RETIRED);
        assertEquals("f".repeat(64) + " 3 15 RETIRED", secret.text());
        assertEquals(secret, EnsembleSecret.parse(secret.text()));
        assertNull(EnsembleSecret.parse("f".repeat(EnsembleSecret.KEY_BYTES)));
        assertFalse(secret.toString().contains("ff"));
    }

    @Test
    void sessionsSurviveARollbackAndTheNextMigrationOnNewVolumes() {
        found();
        start(1, SecretUse.ACCEPT, null, secretOf(1));
        start(2, SecretUse.ACCEPT, null, secretOf(2));
        assertNotEquals(SessionIds.NO_TAG, members.getOrDefault(1L, PUBLIC).newTag());
        start(3, SecretUse.ACCEPT, null, secretOf(3));
        runLegacy(PUBLIC);
        restartAll(SecretUse.GENERATED, null);
        pass(STABLE_MILLIS);
        assertTrue(protectsNewSessions());
    }

    @Test
    void sessionsSurviveACancelledRollback() {
        found();
        restartAll(SecretUse.ACCEPT, null);
        restartAll(SecretUse.GENERATED, null);
        pass(STABLE_MILLIS);
        assertTrue(protectsNewSessions());
    }

    @Test
    void aLegacyMemberThatJoinsLaterCanServeNewSessions() {
        found();
        sessions.clear();
        members.put(3L, PUBLIC);
        pass(STABLE_MILLIS);
        start(3, SecretUse.GENERATED, null, null);
        pass(STABLE_MILLIS);
        assertTrue(protectsNewSessions());
    }

    @Test
    void sessionsSurviveTheStagesOfAFileAndARollbackFromIt() {
        found();
        for (SecretUse use : List.of(SecretUse.ACCEPT, SecretUse.ISSUE, SecretUse.REQUIRE)) {
            restartAll(use, FILE);
        }
        assertTrue(protectsNewSessions());
        sessions.forEach((id, password) -> assertTrue(FILE.matches(id, password)));
        restartAll(SecretUse.ACCEPT, FILE);
        runLegacy(PUBLIC);
    }

    @Test
    void sessionsSurviveAnUpgradeInEachStageOfAFile() {
        List<SessionPasswords> stages = new ArrayList<>(
                List.of(SessionPasswords.mixed(PUBLIC, FILE), SessionPasswords.mixed(FILE, PUBLIC), FILE));
        for (SecretUse use : List.of(SecretUse.ACCEPT, SecretUse.ISSUE, SecretUse.REQUIRE)) {
            SessionPasswords legacy = stages.remove(0);
            runLegacy(legacy);
            restartAll(use, FILE);
            pass(STABLE_MILLIS);
            List<String> own = members.getOrDefault(1L, PUBLIC).fingerprints();
            assertEquals(
                    legacy.fingerprints(), own.subList(0, legacy.fingerprints().size()));
        }
        assertEquals(0, generatedKeys);
    }

    @Test
    void membersAgreeOnTheirFileWhileTheyPrepareARollback() {
        List<String> before = new EnsemblePasswords(SecretUse.REQUIRE, FILE, null, leader).fingerprints();
        List<String> after = new EnsemblePasswords(SecretUse.ACCEPT, FILE, null, leader).fingerprints();
        assertEquals(Set.copyOf(before), Set.copyOf(after));
        assertFalse(PUBLIC.fingerprints().contains(before.get(0)), "a member without the file differs");
    }

    @Test
    void onlyIdsThatWereGivenATagHaveOne() {
        assertEquals(SessionIds.NO_TAG, SessionIds.tagOf(new SessionIds(1, 0x51L << 32).next()));
        long id = new SessionIds(255, 1_800_000_000_000L).next(15);
        assertEquals(15, SessionIds.tagOf(id));
        assertEquals(255, id >>> 56);
    }
}
