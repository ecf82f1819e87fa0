package io.zookit.assembly.faults;

import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.client.ClientOptions;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Sends the requests of {@code move-leader}, {@code drain} and {@code member}, without the cost of starting {@code zkTool.sh}. Like an operator, it
 * repeats a request that an election has interrupted. The ensemble must run with {@link #SUPERUSER}.
 */
final class EnsembleOperator {
    /** The line of {@code zoo.cfg} that defines the superuser of these requests. */
    static final String SUPERUSER = "DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    private static final String CREDENTIALS = "super:test";
    private static final int RESPONSE_SECONDS = 10;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Ensemble ensemble;
    private final Workload workload;
    private String lastFailure = "none";

    EnsembleOperator(Ensemble ensemble, Workload workload) {
        this.ensemble = ensemble;
        this.workload = workload;
    }

    void transferLeadership(Member successor) throws Exception {
        workload.await(
                () -> {
                    Member leader = ensemble.leader().orElse(null);
                    if (leader != null && leader != successor) {
                        send(leader.connectString(), client -> client.transferLeadership(successor.id()));
                        LockSupport.parkNanos(RETRY_NANOS);
                    }
                    return leader == successor;
                },
                () -> "server " + successor.id() + " leads after a transfer; last failure: " + lastFailure);
    }

    void drain(Member member, boolean draining) throws Exception {
        workload.await(
                () -> send(member.connectString(), client -> client.drain(draining)),
                () -> "server " + member.id() + " accepts the drain request; last failure: " + lastFailure);
    }

    /** Makes a member a voter or an observer. */
    void changeRole(Member member, boolean observer) throws Exception {
        String line = member.line(observer ? "observer" : "participant", member.clientPort());
        String servers = ensemble.connectStringWithout(member);
        workload.await(
                () -> send(servers, client -> client.reconfigure(line, null, null, -1)),
                () -> "the ensemble accepts " + line + "; last failure: " + lastFailure);
        workload.await(
                () -> member.serves() && member.mode().equals("observer") == observer,
                () -> "server " + member.id() + " serves as " + line);
    }

    /** Returns whether the request succeeded. */
    private boolean send(String servers, Function<io.zookit.client.Client, CompletableFuture<?>> request)
            throws InterruptedException {
        ClientOptions options = ClientOptions.of(servers);
        Map<String, String> properties = new HashMap<>(
                ensemble.production().map(ProductionSecurity::properties).orElse(Map.of()));
        // Apache ZooKeeper ignores the flag. A drained member accepts no other sessions.
        properties.put(ClientOptions.ADMINISTRATIVE, "true");
        try (var client = io.zookit.client.Client.connect(options.withProperties(properties))) {
            client.authenticate("digest", CREDENTIALS.getBytes(StandardCharsets.UTF_8))
                    .get(RESPONSE_SECONDS, TimeUnit.SECONDS);
            request.apply(client).get(RESPONSE_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            lastFailure = e.toString();
            LockSupport.parkNanos(RETRY_NANOS);
            return false;
        }
    }
}
