package io.zookit.pipeline.stage.prepare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.AccessControl;
import io.zookit.operation.Limit;
import io.zookit.operation.Operation;
import io.zookit.operation.Operations;
import io.zookit.operation.ReadRequest;
import io.zookit.operation.Request;
import io.zookit.operation.UserNames;
import io.zookit.pipeline.Accounts;
import io.zookit.pipeline.ManualClock;
import io.zookit.pipeline.NearlyFullStorage;
import io.zookit.pipeline.SilentConnection;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.limits.ConnectionRate;
import io.zookit.pipeline.limits.FreeSpaceFloor;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.limits.RateRules;
import io.zookit.pipeline.limits.Staleness;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.session.Session;
import io.zookit.session.SessionTable;
import io.zookit.wire.JuteWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class AdmissionControlTest {
    private static final long MILLI = 1_000_000;
    private static final long FLOOR = 1_000;

    private final ManualClock clock = new ManualClock(0);
    private final NearlyFullStorage storage = new NearlyFullStorage();
    private final LogGrowthCounter logGrowth = new LogGrowthCounter(0, 0);
    private final DiskSpaceMonitor diskSpace =
            new DiskSpaceMonitor(storage, logGrowth, FreeSpaceFloor.fixed(FLOOR), () -> 0);
    private final LimitViolations violations = new LimitViolations(clock);
    private final RateLimits rates = new RateLimits(
            RateRules.NONE, new UserNames(new AccessControl(Map.of(), true)), new RateReport(violations, line -> {}));
    private final Operations operations = new Operations();
    private final ReplyStage replies = Accounts.replies();
    private final SilentConnection transport = new SilentConnection();
    private final ClientConnection connection = new ClientConnection(1, transport, replies, List.of(), 0);

    private AdmissionControl step(int waitMillisMax, String... schemes) {
        return step(waitMillisMax, Staleness.NONE, schemes);
    }

    private AdmissionControl step(int waitMillisMax, Staleness staleness, String... schemes) {
        Limits limits = new Limits(
                Set.of(schemes),
                false,
                1,
                waitMillisMax,
                staleness,
                0,
                0,
                FreeSpaceFloor.fixed(FLOOR),
                ConnectionRate.UNLIMITED,
                RateRules.NONE);
        return new AdmissionControl(limits, diskSpace, false, violations, rates, replies);
    }

    private Request request(OpCode code, Consumer<JuteWriter> body) {
        JuteWriter bytes = new JuteWriter(64);
        body.accept(bytes);
        Operation<?> operation = Objects.requireNonNull(operations.find(code.code()));
        return Request.decode(operation, 1, ByteBuffer.wrap(bytes.toByteArray()), 5 * MILLI, false);
    }

    private static void create(JuteWriter body) {
        body.writeString("/a");
        body.writeBuffer(new byte[1]);
        body.writeAcls(Acl.OPEN_UNSAFE);
        body.writeInt(0);
    }

    private static void delete(JuteWriter body) {
        body.writeString("/a");
        body.writeInt(-1);
    }

    private static void header(JuteWriter body, OpCode code, boolean done) {
        body.writeInt(code.code());
        body.writeBoolean(done);
        body.writeInt(-1);
    }

    private boolean isRefused(AdmissionControl step, OpCode code, long waitedNanos, Consumer<JuteWriter> body) {
        Request request = request(code, body);
        Request admitted = Objects.requireNonNull(step.admit(connection, request, 5 * MILLI + waitedNanos));
        assertEquals(code, admitted.code());
        return admitted != request;
    }

    @Test
    void aRequestThatWaitedTooLongIsNotCarriedOutButEndsAndPingsAre() {
        AdmissionControl step = step(10);
        assertFalse(isRefused(step, OpCode.CREATE, 10 * MILLI, AdmissionControlTest::create));
        assertTrue(isRefused(step, OpCode.CREATE, 10 * MILLI + 1, AdmissionControlTest::create));
        assertTrue(isRefused(step, OpCode.SYNC, 11 * MILLI, body -> body.writeString("/")));
        assertFalse(isRefused(step, OpCode.PING, 11 * MILLI, body -> {}));
        assertFalse(isRefused(step, OpCode.CLOSE_SESSION, 11 * MILLI, body -> {}));
        assertEquals(2, violations.count(Limit.WAITING_TIME));
    }

    @Test
    void withoutALimitARequestMayWaitForEver() {
        assertFalse(isRefused(step(0), OpCode.CREATE, Long.MAX_VALUE / 2, AdmissionControlTest::create));
    }

    @Test
    void lowDiskSpaceRejectsOnlyWritesThatCanGrowData() {
        AdmissionControl step = step(0);
        storage.usableBytes(FLOOR - 1);
        diskSpace.beginCycle(0);
        assertTrue(isRefused(step, OpCode.CREATE, 0, AdmissionControlTest::create));
        assertTrue(isRefused(step, OpCode.MULTI, 0, body -> {
            header(body, OpCode.DELETE, false);
            delete(body);
            header(body, OpCode.CREATE, false);
            create(body);
            header(body, OpCode.ERROR, true);
        }));
        assertFalse(isRefused(step, OpCode.MULTI, 0, body -> {
            header(body, OpCode.DELETE, false);
            delete(body);
            header(body, OpCode.CHECK, false);
            delete(body);
            header(body, OpCode.ERROR, true);
        }));
        assertFalse(isRefused(step, OpCode.DELETE, 0, AdmissionControlTest::delete));
        assertFalse(isRefused(step, OpCode.CLOSE_SESSION, 0, body -> {}));
        assertFalse(isRefused(step, OpCode.SYNC, 0, body -> body.writeString("/")));
        assertEquals(2, violations.count(Limit.FREE_SPACE));
    }

    /** A client looks for another server only when its connection is closed, and a local session would not survive that. */
    @Test
    void lowDiskSpaceRedirectsClientsWhoseSessionCanMove() {
        storage.usableBytes(FLOOR - 1);
        diskSpace.beginCycle(0);
        Request create = request(OpCode.CREATE, AdmissionControlTest::create);
        for (boolean hasOthers : new boolean[] {false, true}) {
            AdmissionControl step =
                    new AdmissionControl(Limits.none(), diskSpace, hasOthers, violations, rates, replies);
            connection.session(Session.local(1, 1_000));
            assertFalse(refusal(step, create).endsConnectionAfter(ErrorCode.OK));
            connection.session(new SessionTable<ClientConnection>().add(2, 1_000));
            assertEquals(hasOthers, refusal(step, create).endsConnectionAfter(ErrorCode.OK));
        }
    }

    private ReadRequest<?> refusal(AdmissionControl step, Request request) {
        return (ReadRequest<?>) Objects.requireNonNull(step.admit(connection, request, 0));
    }

    @Test
    void theFloorFitsTheDataBetweenItsBounds() {
        FreeSpaceFloor floor = new FreeSpaceFloor(16, 128);
        assertEquals(16, floor.bytes(0));
        assertEquals(16, floor.bytes(8));
        assertEquals(100, floor.bytes(50));
        assertEquals(128, floor.bytes(64));
        assertEquals(128, floor.bytes(Long.MAX_VALUE));
        assertEquals(0, FreeSpaceFloor.NONE.bytes(Long.MAX_VALUE));
        storage.usableBytes(20);
        DiskSpaceMonitor little = new DiskSpaceMonitor(storage, logGrowth, floor, () -> 1);
        little.beginCycle(0);
        assertFalse(little.isLow());
        DiskSpaceMonitor much = new DiskSpaceMonitor(storage, logGrowth, floor, () -> 11);
        much.beginCycle(0);
        assertTrue(much.isLow());
    }

    @Test
    void bytesWrittenInACycleCountBeforeTheNextDiskCheck() {
        storage.usableBytes(2 * FLOOR);
        diskSpace.beginCycle(0);
        logGrowth.add((int) FLOOR);
        assertFalse(diskSpace.isLow());
        logGrowth.add(1);
        assertTrue(diskSpace.isLow());
        diskSpace.beginCycle(1);
        assertFalse(diskSpace.isLow(), "the log had the room already");
    }

    @Test
    void diskIsCheckedOnceASecondAndRecoveryIsDetected() {
        storage.usableBytes(FLOOR - 1);
        diskSpace.beginCycle(-5_000);
        diskSpace.beginCycle(-4_001);
        assertEquals(1, storage.spaceChecks());
        assertTrue(diskSpace.isLow());
        storage.usableBytes(FLOOR);
        diskSpace.beginCycle(-4_001);
        assertTrue(diskSpace.isLow());
        diskSpace.beginCycle(-4_000);
        assertFalse(diskSpace.isLow());
        assertEquals(2, storage.spaceChecks());
    }

    @Test
    void fastLogGrowthTriggersAnImmediateDiskCheck() {
        storage.usableBytes(FLOOR);
        diskSpace.beginCycle(0);
        logGrowth.add((int) FLOOR / 8 - 1);
        storage.usableBytes(FLOOR - 1);
        diskSpace.beginCycle(1);
        assertFalse(diskSpace.isLow());
        logGrowth.add(1);
        diskSpace.beginCycle(1);
        assertTrue(diskSpace.isLow());
        diskSpace.beginCycle(2);
        assertEquals(2, storage.spaceChecks());
    }

    @Test
    void snapshotMustKeepTheMinimumFreeSpaceOrHalfOfItWhenAlreadyLow() {
        storage.usableBytes(FLOOR + 50);
        diskSpace.beginCycle(0);
        assertTrue(diskSpace.hasRoomFor(50));
        assertFalse(diskSpace.hasRoomFor(51));
        storage.usableBytes(FLOOR - 10);
        diskSpace.beginCycle(1_000);
        assertTrue(diskSpace.hasRoomFor(FLOOR / 2 - 10));
        assertFalse(diskSpace.hasRoomFor(FLOOR / 2 - 9));
        assertTrue(new DiskSpaceMonitor(storage, logGrowth, FreeSpaceFloor.NONE, () -> 0).hasRoomFor(Long.MAX_VALUE));
    }

    @Test
    void remainingSnapshotSizeCountsAsUsedSpace() {
        storage.usableBytes(FLOOR + 50);
        diskSpace.reserve(51);
        diskSpace.beginCycle(0);
        assertTrue(diskSpace.isLow());
        diskSpace.reserve(0);
        diskSpace.beginCycle(1_000);
        assertFalse(diskSpace.isLow());
    }

    @Test
    void diskSpaceIsNotCheckedWithoutAMinimum() {
        DiskSpaceMonitor careless = new DiskSpaceMonitor(storage, logGrowth, FreeSpaceFloor.NONE, () -> 0);
        careless.beginCycle(0);
        assertEquals(0, storage.spaceChecks());
        assertFalse(careless.isLow());
    }

    /** Whether a request is carried out, and not dropped with its connection. */
    private boolean isAdmitted(AdmissionControl step, OpCode code, long nowNanos) {
        return step.admit(connection, request(code, AdmissionControlTest::create), nowNanos) != null;
    }

    @Test
    void anyOneOfTheRequiredSchemesSuffices() {
        AdmissionControl step = step(0, "digest", "x509");
        prove(new Id("ip", "127.0.0.1"));
        assertTrue(isAdmitted(step, OpCode.SASL, 0), "a step of proving it is no request for more");
        assertFalse(transport.isClosed());
        assertFalse(isAdmitted(step, OpCode.CREATE, 0));
        assertTrue(transport.isClosed());
        assertEquals(1, violations.count(Limit.PROOF));
        prove(new Id("x509", "CN=a"));
        assertTrue(isAdmitted(step, OpCode.CREATE, 0));
        assertTrue(isAdmitted(step(0), OpCode.CREATE, 0));
    }

    @Test
    void onlyCloseSessionIsProcessedForAClosedConnection() {
        AdmissionControl step = step(0, new Staleness(true, false));
        assertTrue(isAdmitted(step, OpCode.CREATE, Long.MAX_VALUE));
        connection.markClosed();
        assertFalse(isAdmitted(step, OpCode.CREATE, 0));
        assertFalse(isAdmitted(step, OpCode.PING, 0));
        assertTrue(isAdmitted(step, OpCode.CLOSE_SESSION, 0));
        assertNull(step.admit(connection, request(OpCode.CREATE, malformed -> {}), 0));
        assertEquals(3, violations.count(Limit.STALE));
        assertTrue(isAdmitted(step(0), OpCode.CREATE, 0), "it is not switched on");
        assertTrue(isAdmitted(step(0, new Staleness(false, true)), OpCode.CREATE, 0));
    }

    @Test
    void aRequestIsStaleWhenItHasWaitedLongerThanItsSessionsTimeout() {
        AdmissionControl step = step(0, new Staleness(false, true));
        assertTrue(isAdmitted(step, OpCode.CREATE, Long.MAX_VALUE), "it has no session yet");
        connection.session(new SessionTable<ClientConnection>().add(7, 20));
        assertTrue(isAdmitted(step, OpCode.CREATE, 25 * MILLI));
        assertFalse(isAdmitted(step, OpCode.CREATE, 25 * MILLI + 1));
        assertTrue(isAdmitted(step, OpCode.CLOSE_SESSION, 25 * MILLI + 1));
        assertTrue(isAdmitted(step(0, new Staleness(true, false)), OpCode.CREATE, 25 * MILLI + 1));
    }

    private void prove(Id id) {
        connection.authenticate(new AuthVerdict(null, List.of(id), () -> true, List.of(), null, unused -> {}, null));
    }

    @Test
    void aFullLogVolumeStopsWritesButNotSnapshots() {
        storage.usableBytes(10 * FLOOR);
        storage.logBytes(FLOOR - 1);
        diskSpace.measure();
        assertTrue(diskSpace.isLow());
        assertTrue(diskSpace.hasRoomFor(9 * FLOOR));
        assertFalse(diskSpace.hasRoomFor(9 * FLOOR + 1));
        assertTrue(diskSpace.hasRoomToReclaim(9 * FLOOR + 1));
    }

    @Test
    void eachVolumeIsChargedOnlyForItsOwnFiles() {
        LogGrowthCounter growth = new LogGrowthCounter(0, 0);
        DiskSpaceMonitor volumes = new DiskSpaceMonitor(storage, growth, new FreeSpaceFloor(10, 500), () -> 200);
        storage.usableBytes(300);
        storage.logBytes(1_000);
        volumes.measure();
        volumes.reserve(200);
        growth.add(800);
        assertEquals(90, volumes.snapshotBytesBeforeFloor());
        assertEquals(190, volumes.logBytesBeforeFloor());
        assertEquals(90, volumes.bytesBeforeFloor());
        assertFalse(volumes.isLow());
        volumes.reserve(291);
        assertTrue(volumes.isLow());
    }
}
