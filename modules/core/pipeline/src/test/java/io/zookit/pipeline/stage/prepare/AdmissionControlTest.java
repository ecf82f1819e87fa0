package io.zookit.pipeline.stage.prepare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.ManualClock;
import io.zookit.fixtures.NearlyFullStorage;
import io.zookit.fixtures.SilentConnection;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.AccessControl;
import io.zookit.operation.CapacityError;
import io.zookit.operation.Limit;
import io.zookit.operation.Operation;
import io.zookit.operation.Operations;
import io.zookit.operation.ReadRequest;
import io.zookit.operation.Request;
import io.zookit.operation.UserNames;
import io.zookit.pipeline.Accounts;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.limits.ConnectionRate;
import io.zookit.pipeline.limits.FreeSpaceFloor;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.limits.RateRules;
import io.zookit.pipeline.limits.RequiredCredentials;
import io.zookit.pipeline.limits.SizeLimits;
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
    private static final long ARRIVAL = 5 * MILLI;
    private static final long FLOOR = 1_000;

    private final ManualClock clock = new ManualClock(0);
    private final NearlyFullStorage storage = new NearlyFullStorage();
    private final DiskSpaceMonitor diskSpace =
            new DiskSpaceMonitor(storage, new LogGrowthCounter(0, 0), FreeSpaceFloor.fixed(FLOOR), () -> 0);
    private final LimitViolations violations = new LimitViolations(clock);
    private final RateLimits rates = new RateLimits(
            RateRules.NONE,
            new UserNames(new AccessControl(Map.of(), Map.of(), true)),
            new RateReport(violations, line -> {}));
    private final Operations operations = new Operations();
    private final ReplyStage replies = Accounts.replies();
    private final SilentConnection transport = new SilentConnection();
    private final ClientConnection connection = new ClientConnection(1, transport, replies, List.of(), 0);

    private AdmissionControl admission(int waitMillisMax, String... schemes) {
        return admission(waitMillisMax, Staleness.NONE, schemes);
    }

    private AdmissionControl admission(int waitMillisMax, Staleness staleness, String... schemes) {
        Limits limits = new Limits(
                new RequiredCredentials(Set.of(schemes), RequiredCredentials.Certificate.OPTIONAL),
                false,
                1,
                waitMillisMax,
                staleness,
                0,
                0,
                FreeSpaceFloor.fixed(FLOOR),
                ConnectionRate.UNLIMITED,
                RateRules.NONE,
                SizeLimits.NONE,
                CapacityError.DEFAULT);
        return new AdmissionControl(limits, diskSpace, false, violations, rates, replies);
    }

    private Request request(OpCode code, Consumer<JuteWriter> body) {
        JuteWriter bytes = new JuteWriter(64);
        body.accept(bytes);
        Operation<?> operation = Objects.requireNonNull(operations.find(code.code()));
        return Request.decode(operation, 1, ByteBuffer.wrap(bytes.toByteArray()), ARRIVAL, false);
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

    private boolean isRefused(AdmissionControl admission, OpCode code, long waitedNanos, Consumer<JuteWriter> body) {
        Request request = request(code, body);
        Request admitted = Objects.requireNonNull(admission.admit(connection, request, ARRIVAL + waitedNanos));
        assertEquals(code, admitted.code());
        return admitted != request; // A refusal replaces the request.
    }

    @Test
    void aRequestThatWaitedTooLongIsRefusedExceptForCloseSessionAndPing() {
        AdmissionControl admission = admission(10);
        assertFalse(isRefused(admission, OpCode.CREATE, 10 * MILLI, AdmissionControlTest::create));
        assertTrue(isRefused(admission, OpCode.CREATE, 10 * MILLI + 1, AdmissionControlTest::create));
        assertTrue(isRefused(admission, OpCode.SYNC, 11 * MILLI, body -> body.writeString("/")));
        assertFalse(isRefused(admission, OpCode.PING, 11 * MILLI, body -> {}));
        assertFalse(isRefused(admission, OpCode.CLOSE_SESSION, 11 * MILLI, body -> {}));
        assertEquals(2, violations.count(Limit.WAITING_TIME));
    }

    @Test
    void withoutALimitARequestMayWaitForEver() {
        assertFalse(isRefused(admission(0), OpCode.CREATE, Long.MAX_VALUE / 2, AdmissionControlTest::create));
    }

    @Test
    void lowDiskSpaceRejectsOnlyWritesThatCanGrowData() {
        AdmissionControl admission = admission(0);
        storage.usableBytes(FLOOR - 1);
        diskSpace.measure();
        diskSpace.update();
        assertTrue(isRefused(admission, OpCode.CREATE, 0, AdmissionControlTest::create));
        assertTrue(isRefused(admission, OpCode.MULTI, 0, body -> {
            header(body, OpCode.DELETE, false);
            delete(body);
            header(body, OpCode.CREATE, false);
            create(body);
            header(body, OpCode.ERROR, true);
        }));
        assertFalse(isRefused(admission, OpCode.MULTI, 0, body -> {
            header(body, OpCode.DELETE, false);
            delete(body);
            header(body, OpCode.CHECK, false);
            delete(body);
            header(body, OpCode.ERROR, true);
        }));
        assertFalse(isRefused(admission, OpCode.DELETE, 0, AdmissionControlTest::delete));
        assertFalse(isRefused(admission, OpCode.CLOSE_SESSION, 0, body -> {}));
        assertFalse(isRefused(admission, OpCode.SYNC, 0, body -> body.writeString("/")));
        assertEquals(2, violations.count(Limit.FREE_SPACE));
    }

    /** A client tries another server only when its connection is closed, and a local session would not survive that. */
    @Test
    void lowDiskSpaceRedirectsClientsWhoseSessionCanMove() {
        storage.usableBytes(FLOOR - 1);
        diskSpace.measure();
        diskSpace.update();
        Request create = request(OpCode.CREATE, AdmissionControlTest::create);
        for (boolean inEnsemble : new boolean[] {false, true}) {
            AdmissionControl admission =
                    new AdmissionControl(Limits.none(), diskSpace, inEnsemble, violations, rates, replies);
            connection.session(Session.local(1, 1_000));
            assertFalse(refusal(admission, create).endsConnectionAfter(ErrorCode.OK));
            connection.session(new SessionTable<ClientConnection>().add(2, 1_000));
            assertEquals(inEnsemble, refusal(admission, create).endsConnectionAfter(ErrorCode.OK));
        }
    }

    private ReadRequest<?> refusal(AdmissionControl admission, Request request) {
        return (ReadRequest<?>) Objects.requireNonNull(admission.admit(connection, request, 0));
    }

    /** Returns whether a request is executed, and not dropped with its connection. */
    private boolean isAdmitted(AdmissionControl admission, OpCode code, long nowNanos) {
        return admission.admit(connection, request(code, AdmissionControlTest::create), nowNanos) != null;
    }

    @Test
    void anyOneOfTheRequiredSchemesSuffices() {
        AdmissionControl admission = admission(0, "digest", "x509");
        authenticate(new Id("ip", "127.0.0.1"));
        assertTrue(isAdmitted(admission, OpCode.SASL, 0), "SASL steps need no identity");
        assertFalse(transport.isClosed());
        assertFalse(isAdmitted(admission, OpCode.CREATE, 0));
        assertTrue(transport.isClosed());
        assertEquals(1, violations.count(Limit.UNAUTHENTICATED));
        authenticate(new Id("x509", "CN=a"));
        assertTrue(isAdmitted(admission, OpCode.CREATE, 0));
        assertTrue(isAdmitted(admission(0), OpCode.CREATE, 0));
    }

    @Test
    void onlyCloseSessionIsProcessedForAClosedConnection() {
        AdmissionControl admission = admission(0, new Staleness(true, false));
        assertTrue(isAdmitted(admission, OpCode.CREATE, Long.MAX_VALUE));
        connection.markClosed();
        assertFalse(isAdmitted(admission, OpCode.CREATE, 0));
        assertFalse(isAdmitted(admission, OpCode.PING, 0));
        assertTrue(isAdmitted(admission, OpCode.CLOSE_SESSION, 0));
        assertNull(admission.admit(connection, request(OpCode.CREATE, malformed -> {}), 0));
        assertEquals(3, violations.count(Limit.STALE));
        assertTrue(isAdmitted(admission(0), OpCode.CREATE, 0), "the check is disabled");
        assertTrue(isAdmitted(admission(0, new Staleness(false, true)), OpCode.CREATE, 0));
    }

    @Test
    void aRequestIsStaleWhenItHasWaitedLongerThanItsSessionsTimeout() {
        AdmissionControl admission = admission(0, new Staleness(false, true));
        assertTrue(isAdmitted(admission, OpCode.CREATE, Long.MAX_VALUE), "it has no session yet");
        connection.session(new SessionTable<ClientConnection>().add(7, 20));
        assertTrue(isAdmitted(admission, OpCode.CREATE, ARRIVAL + 20 * MILLI));
        assertFalse(isAdmitted(admission, OpCode.CREATE, ARRIVAL + 20 * MILLI + 1));
        assertTrue(isAdmitted(admission, OpCode.CLOSE_SESSION, ARRIVAL + 20 * MILLI + 1));
        assertTrue(isAdmitted(admission(0, new Staleness(true, false)), OpCode.CREATE, ARRIVAL + 20 * MILLI + 1));
    }

    private void authenticate(Id id) {
        connection.authenticate(new AuthVerdict(null, List.of(id), () -> true, List.of(), null, unused -> {}, null));
    }
}
