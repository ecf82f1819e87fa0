package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.faults.FileFault;
import io.zookit.assembly.faults.MemberFiles;
import io.zookit.assembly.fixture.Application;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.SlowDisk;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.procedures.Procedure.Action;
import io.zookit.ports.Ports;
import io.zookit.wire.WaitReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Causes each {@link WaitReason} on one server, checks where it is shown, and lets the {@link Operator} follow the plan of {@code status}. */
@Timeout(600)
class WaitReasonsIT {
    private static final List<Integer> FIRST = List.of(1);
    private static final List<Integer> OTHERS = List.of(2, 3);
    private static final Pattern QUORUM_PORT = Pattern.compile("(server\\.[23]=[^:]*):(\\d+)");
    private static final Layout THREE = Layout.of(3, 0, true);

    @TempDir
    Path directory;

    private final int adminPort = Ports.free();
    private final List<Link> links = new ArrayList<>();
    private Deployment deployment;
    private Host waiting;
    private Layout intended = THREE;
    private Optional<Action> hostRepair = Optional.empty();

    /** Ends a wait that needs no operator. */
    private Action progress = unchanged -> {};

    private interface Situation {
        void cause() throws Exception;
    }

    @BeforeEach
    void createHosts() throws Exception {
        deployment = new Deployment(directory, Member.Kind.OURS, Set.of());
        waiting = deployment.host(1);
        deployment.configure(THREE.ids(), THREE);
        configureWaiting();
    }

    @AfterEach
    void stopServers() throws IOException {
        deployment.close();
        for (Link link : links) {
            link.close();
        }
    }

    /** The switch has no default, so a new reason without a situation does not compile. */
    private Situation situationFor(WaitReason reason) {
        return switch (reason) {
            case ELECTING -> this::delayAnObserver;
            case SYNCHRONIZING -> this::synchronizeSlowly;
            case NO_QUORUM -> this::stopTheOthers;
            case NO_PREVIOUS_QUORUM -> this::removeTheOthersByAnEdit;
            case VOTERS_ABSTAIN -> () -> loseOneHostAndWipe(2);
            case CANNOT_JOIN -> this::useWrongQuorumPorts;
            case NOT_ADMITTED -> () -> startUnlisted(THREE, THREE.with(4, Layout.Line.VOTER));
            case MISSING_DATA -> () -> loseOneHostAndWipe(1);
            case STORAGE_STALLED -> this::stallTheDisk;
            case CONFLICT_WITH_LEADER -> this::writeStandaloneBesideTheEnsemble;
            case CONFLICT_WITHOUT_LEADER -> this::writeStandaloneOnAll;
            case REPAIR_NEEDS_LEADER -> () -> damage(all -> all.stop(OTHERS));
            case REPAIR_NOT_AUTOMATIC -> () -> damage(all -> configureWaiting("repair.auto=false"));
            case REPAIR_BLOCKED -> this::damageWithoutFreeSpace;
            case REPAIR_WOULD_LOSE_DATA -> () -> damage(all -> replaceTheEnsemble());
            case SHADOW_WITHOUT_LEADER -> this::replaceTheEnsembleOfAShadow;
        };
    }

    @ParameterizedTest
    @EnumSource
    void theFirstRemedyWorks(WaitReason reason) throws Exception {
        check(reason, situationFor(reason), 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_PREVIOUS_QUORUM", "CONFLICT_WITH_LEADER", "REPAIR_WOULD_LOSE_DATA"})
    void theAlternativeRemedyWorks(WaitReason reason) throws Exception {
        check(reason, situationFor(reason), 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_QUORUM", "CONFLICT_WITHOUT_LEADER", "REPAIR_NEEDS_LEADER"})
    void theRemedyForLostHostsWorks(WaitReason reason) throws Exception {
        check(
                reason,
                () -> {
                    situationFor(reason).cause();
                    deployment.stop(List.of(3));
                    deployment.lost().addAll(OTHERS);
                    deployment.lost().removeAll(deployment.running());
                },
                0);
    }

    @Test
    void theRemedyForATransferThatRestartsWorks() throws Exception {
        intended = THREE.withReconfigToggled();
        OTHERS.forEach(id -> deployment.host(id).setSettings("initLimit=10", "snapCount=10"));
        deployment.configure(intended.ids(), intended);
        configureWaiting("initLimit=10");
        deployment.start(OTHERS);
        Member second = deployment.host(2).member();
        Waiting.until(second::serves, second::text);
        byte[] data = new byte[1_000_000];
        new Random(1).nextBytes(data);
        Application.inSession(
                second, session -> session.create("/large", data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        startAndWrite(List.of());
        // The transfer of a log would resume instead of restarting.
        second.process().awaitLine("snapshot of zxid");
        check(WaitReason.SYNCHRONIZING, this::startBehindSlowLinks, 1);
    }

    @Test
    void theRemedyForRunningVotersWorks() throws Exception {
        check(
                WaitReason.NO_QUORUM,
                () -> {
                    deployment.start(OTHERS, Layout.STANDALONE);
                    deployment.start(FIRST);
                },
                0);
    }

    @Test
    void theRemedyForAnEditWithAMemberDownWorks() throws Exception {
        check(
                WaitReason.NO_PREVIOUS_QUORUM,
                () -> {
                    stopTheOthers();
                    deployment.stop(FIRST);
                    intended = THREE.without(3).with(4, Layout.Line.VOTER);
                    deployment.configure(intended.ids(), intended);
                    deployment.start(List.of(1, 4));
                },
                0);
        assertEquals(
                Voter.of(intended), deployment.observe(deployment.started()).voters());
    }

    @Test
    void theRemedyForAShadowWithoutAccessWorks() throws Exception {
        check(
                WaitReason.SHADOW_WITHOUT_LEADER,
                () -> {
                    configureShadow();
                    startAndWrite(OTHERS);
                    startWithWrongQuorumPorts();
                    hostRepair = Optional.of(all -> {
                        waiting.stop();
                        all.start(List.of(4), intended);
                    });
                },
                0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRemedyForAnUnlistedObserverOrAShadowWorks(boolean isShadow) throws Exception {
        Layout members = THREE.withReconfigToggled();
        check(
                WaitReason.NOT_ADMITTED,
                () -> startUnlisted(members, members.with(4, Layout.Line.OBSERVER), "shadow.enabled=" + isShadow),
                0);
    }

    @Test
    void theRemediesForAMissingIdAndAMissingLineWork() throws Exception {
        startAndWrite(THREE.ids());
        waiting.stop();
        waiting.wipeWithId();
        deployment.start(FIRST, THREE.without(1));
        checkRefusal();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRemedyForDamageToTheOnlyCopyWorks(boolean standalone) throws Exception {
        intended = THREE.withOnly(1);
        waiting.setTemplate(intended);
        configureWaiting("standaloneEnabled=" + standalone);
        damage(unchanged -> {});
        checkRefusal();
    }

    private void checkRefusal() throws Exception {
        assertNotEquals(0, waiting.member().process().exitCode());
        StringJoiner report = new StringJoiner("\n", "", "\n");
        assertDoesNotThrow(
                () -> new Operator(deployment, intended, intended, report).recover(0),
                () -> report + deployment.logs());
        System.out.print(report);
    }

    private void check(WaitReason reason, Situation situation, int choice) throws Exception {
        assertTrue(
                Files.readString(Maven.source().resolve("docs/runbook.md")).contains("\n| `" + reason.code() + "` |"),
                "The runbook has no entry");
        StringJoiner report = new StringJoiner("\n", "", "\n").add(reason.code());
        try {
            situation.cause();
            Waiting.until(Running.PATIENCE, () -> waiting.waitReason().equals(Optional.of(reason)), reason::code);
            Operator operator = new Operator(deployment, THREE, intended, report);
            hostRepair.ifPresent(operator::canRepairHost);
            assertShown(reason);
            progress.applyTo(deployment);
            deployment.observeUntil(Duration.ofSeconds(15), deployment.started(), Observation::healthy);
            operator.recover(choice);
            assertEquals(Optional.empty(), waiting.waitReason());
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(report + failure.toString() + "\n" + deployment.logs(), failure);
        }
        System.out.print(report);
    }

    private void assertShown(WaitReason reason) throws Exception {
        waiting.member().process().awaitLine("See " + reason.code() + " in docs/runbook.md, and run zkTool.sh status");
        // The console displays the findings of the command ensemble_status.
        for (String path : List.of("/readyz", "/commands/ensemble_status")) {
            String page = HttpPage.get(adminPort, path).body();
            assertTrue(page.contains("See " + reason.code()), page);
        }
        boolean linesLackQuorum = !Voter.isQuorum(Set.copyOf(intended.voters()), Voter.of(THREE));
        if ((reason == WaitReason.NO_PREVIOUS_QUORUM && linesLackQuorum) || reason == WaitReason.CONFLICT_WITH_LEADER) {
            waiting.runTool("check-config", waiting.member().configuration().toString())
                    .expect(0, "See " + reason.code());
        }
    }

    private void configureWaiting(String... settings) throws IOException {
        List<String> lines = new ArrayList<>(
                List.of("admin.enableServer=true", "admin.serverAddress=127.0.0.1", "admin.serverPort=" + adminPort));
        lines.addAll(List.of(settings));
        waiting.setSettings(lines.toArray(String[]::new));
        waiting.generateConfiguration();
    }

    private void startAndWrite(List<Integer> ids) throws Exception {
        deployment.start(ids);
        Observation seen = deployment.observeUntil(Running.PATIENCE, deployment.started(), Observation::healthy);
        assertTrue(seen.healthy(), seen::toString);
    }

    /** The delay is too long for a slow machine to miss, so a restart ends it. {@code WaitDiagnosisTest} waits for its end. */
    private void delayAnObserver() throws Exception {
        intended = THREE.with(1, Layout.Line.OBSERVER);
        deployment.configure(intended.ids(), intended);
        configureWaiting("observer.election.DelayMs=" + Integer.MAX_VALUE);
        startAndWrite(OTHERS);
        startAndWrite(FIRST);
        deployment.stop(List.of(2));
        deployment.start(List.of(2));
        waiting.member().process().awaitLine("delays this server");
        progress = all -> {
            all.stop(FIRST);
            all.start(FIRST);
        };
    }

    private void synchronizeSlowly() throws Exception {
        String[] limits = {"initLimit=1000", "syncLimit=1000"};
        configureWaiting(limits);
        OTHERS.forEach(id -> deployment.host(id).setSettings(limits));
        stallTheDisk();
        progress = hostRepair.orElseThrow();
    }

    /** Limits the transfer to 80 kB per second. Only a leader that needs this server for its quorum interrupts it. */
    private void startBehindSlowLinks() throws Exception {
        deployment.stop(List.of(3));
        deployment.lost().add(3);
        Files.createFile(waiting.member().data().resolve("initialize"));
        waiting.editConfiguration(text -> QUORUM_PORT.matcher(text).replaceAll(line -> {
            Link link = Link.to(Integer.parseInt(line.group(2)));
            link.delay(100);
            links.add(link);
            return "$1:" + link.port();
        }));
        deployment.start(FIRST);
        Waiting.until(() -> Operator.hasRestartedTransfer(waiting), () -> "the transfer restarts");
    }

    private void stallTheDisk() throws Exception {
        assumeTrue(SlowDisk.isAvailable(), SlowDisk.MISSING);
        SlowDisk disk = SlowDisk.install(directory, List.of(waiting.member()));
        deployment.start(FIRST);
        waiting.member().process().awaitLine("Looking for a leader");
        disk.setSyncMillis(waiting.member(), SlowDisk.STALLED_MILLIS);
        deployment.start(OTHERS, THREE);
        hostRepair = Optional.of(all -> disk.setSyncMillis(waiting.member(), SlowDisk.NORMAL_MILLIS));
    }

    private void stopTheOthers() throws Exception {
        startAndWrite(List.of(1, 2));
        deployment.stop(OTHERS);
    }

    private void removeTheOthersByAnEdit() throws Exception {
        stopTheOthers();
        deployment.stop(FIRST);
        intended = THREE.withOnly(1).with(4, Layout.Line.VOTER);
        deployment.start(intended.ids(), intended);
    }

    private void loseOneHostAndWipe(int id) throws Exception {
        startAndWrite(List.of(1, 2));
        deployment.lost().add(3);
        deployment.stop(List.of(id));
        deployment.host(id).wipe();
        deployment.start(List.of(id));
    }

    private void useWrongQuorumPorts() throws Exception {
        intended = THREE.withReconfigToggled();
        deployment.configure(intended.ids(), intended);
        startAndWrite(OTHERS);
        startWithWrongQuorumPorts();
    }

    private void startWithWrongQuorumPorts() throws Exception {
        waiting.editConfiguration(text -> QUORUM_PORT.matcher(text).replaceAll(line -> "$1:" + Ports.free()));
        deployment.start(List.of(waiting.member().id()));
    }

    private void startUnlisted(Layout members, Layout next, String... settings) throws Exception {
        deployment.protectData();
        waiting.setSettings();
        deployment.configure(members.ids(), members);
        startAndWrite(members.ids());
        intended = next;
        waiting = deployment.host(4);
        waiting.setTemplate(next);
        configureWaiting(settings);
        deployment.start(List.of(4));
    }

    private void writeStandaloneBesideTheEnsemble() throws Exception {
        startAndWrite(THREE.ids());
        deployment.stop(FIRST);
        startAndWrite(List.of());
        deployment.runStandalone(FIRST, FIRST);
        deployment.start(FIRST, THREE);
    }

    private void writeStandaloneOnAll() throws Exception {
        deployment.runStandalone(THREE.ids(), THREE.ids());
        deployment.start(THREE.ids(), THREE);
    }

    /** Damages the log of server 1 after its first writes, which remain readable. */
    private void damage(Action beforeRestart) throws Exception {
        startAndWrite(intended.ids());
        for (int batch = 0; batch < 10; batch++) {
            deployment.application().write(waiting.member());
        }
        deployment.stop(FIRST);
        new FileFault(FileFault.Part.NEWEST_LOG, FileFault.Change.FLIP_IN_MIDDLE, 0)
                .apply(new MemberFiles(waiting.member().data(), "mapdb"), Map.of());
        beforeRestart.applyTo(deployment);
        deployment.start(FIRST);
    }

    private void damageWithoutFreeSpace() throws Exception {
        damage(all -> configureWaiting("limits.freeSpaceFloorBytes=" + (1L << 50)));
        hostRepair = Optional.of(all -> configureWaiting());
    }

    private void replaceTheEnsemble() throws Exception {
        deployment.stop(OTHERS);
        deployment.wipe(OTHERS);
        deployment.start(OTHERS, intended);
        Member second = deployment.host(2).member();
        Waiting.until(second::serves, second::text);
        deployment.application().write(second);
    }

    private void configureShadow() throws IOException {
        intended = THREE.withReconfigToggled().without(1).with(4, Layout.Line.OBSERVER);
        deployment.configure(intended.ids(), intended);
        // A shadow needs the highest id.
        waiting = deployment.host(4);
        configureWaiting("shadow.enabled=true");
    }

    private void replaceTheEnsembleOfAShadow() throws Exception {
        configureShadow();
        startAndWrite(intended.ids());
        waiting.stop();
        deployment.application().expectOnly(Set.of());
        replaceTheEnsemble();
        deployment.start(List.of(4));
    }
}
