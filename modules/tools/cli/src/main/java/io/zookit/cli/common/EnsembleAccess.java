package io.zookit.cli.common;

import io.zookit.backup.ConnectionSettings;
import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.MembershipLookup;
import io.zookit.health.QueryException;
import io.zookit.health.StatusCollector;
import io.zookit.health.StatusQuery;
import io.zookit.kernel.NamedThreads;
import io.zookit.memberstatus.Alarm;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.SocketNetwork;
import io.zookit.memberstatus.WriteCheck;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.Endpoint;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects a command to a running ensemble: collects its status, and opens administrative sessions. Not thread-safe. */
public final class EnsembleAccess {
    static final String SUPERUSER_ADVICE = "Authenticate as the superuser with --auth digest:super:PASSWORD or "
            + ServerOptions.ENVIRONMENT + ". If zoo.cfg defines no superuser, see \"Credentials\" in docs/runbook.md.";

    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration DETAILS_LIFETIME = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 100;
    private static final int SERVER_SHIFT = 56;

    private final ConnectionSettings connection;
    private final List<Endpoint> servers;
    private final int probeMillis;
    private final Duration lookupLifetime;
    private final SocketNetwork network;
    private final StatusCollector collector;
    private final Map<Endpoint, Lookup> cachedLookups = new ConcurrentHashMap<>();
    private final Map<Endpoint, Long> lastTestWriteNanos = new ConcurrentHashMap<>();

    private record Lookup(long nanos, Optional<MembershipLookup.Identity> result) {}

    /**
     * Creates an instance without connecting.
     *
     * @param probeMillis the time after which a member is reported as unreachable
     * @param lookupLifetime how long a membership that was read through a session is reused; each session costs two
     *     transactions
     * @throws IllegalArgumentException if an address or a TLS property is invalid
     */
    public EnsembleAccess(ConnectionSettings connection, int probeMillis, Duration lookupLifetime) {
        this.connection = connection;
        this.servers = Endpoint.parseAll(connection.servers());
        this.probeMillis = probeMillis;
        this.lookupLifetime = lookupLifetime;
        this.network = new SocketNetwork(connection.secureSockets(), probeMillis);
        this.collector = new StatusCollector(
                network, new SessionLookup(), new NamedThreads("tool", "status"), System::currentTimeMillis);
    }

    /** Returns the addresses that the user has given. */
    public List<Endpoint> servers() {
        return servers;
    }

    /** Returns whether the user has given a password for the superuser. A server accepts a wrong one too, as that of an ordinary user. */
    public boolean claimsSuperuser() {
        return connection.credentials().stream()
                .anyMatch(given ->
                        given.scheme().equals("digest") && given.secret().startsWith("super:"));
    }

    /** Returns whether the connections use TLS. */
    public boolean isSecure() {
        return network.isSecure();
    }

    /** Returns the response to {@code srvr}. The line ends make an HTTP port respond at once too. */
    public String srvr(Endpoint server) throws ProbeException {
        return network.request(server, "srvr\r\n\r\n");
    }

    /** Returns whether a Zookit server serves clients at an address. */
    boolean runsZookit(Endpoint server) {
        try {
            return srvr(server).contains("zookit");
        } catch (ProbeException silent) {
            return false;
        }
    }

    /** Prepends the chroot of the given addresses to a path. */
    public String withChroot(String path) {
        return connection.toServer(path);
    }

    public EnsembleStatus status() throws InterruptedException {
        return collector.collect(servers);
    }

    /** Returns the status after a test write through each serving member. */
    public EnsembleStatus statusAfterWrites() throws InterruptedException {
        return collector.collect(servers, this::checkWrite);
    }

    /** Commits a transaction that changes nothing. A success is not tested again for the lifetime of a lookup. */
    private WriteCheck.Result checkWrite(Endpoint server, @Nullable Long serverId) {
        Long last = lastTestWriteNanos.get(server);
        if (last != null && System.nanoTime() - last < lookupLifetime.toNanos()) {
            return WriteCheck.Result.NOT_CHECKED;
        }
        CompletableFuture<WriteCheck.Result> result = new CompletableFuture<>();
        try (Client client = connect(List.of(server), why -> result.complete(WriteCheck.Result.NOT_CHECKED))) {
            var _ = client.multi(List.of(new Change.Check(ZnodePath.ZOOKEEPER, Client.ANY_VERSION)))
                    .whenComplete((done, failure) -> result.complete(
                            failure == null ? WriteCheck.Result.COMPLETED : WriteCheck.Result.NOT_CHECKED));
            WriteCheck.Result found = result.completeOnTimeout(
                            WriteCheck.Result.TIMED_OUT, 2L * probeMillis, TimeUnit.MILLISECONDS)
                    .join();
            if (serverId != null && client.sessionId() != 0 && !wasOpenedBy(client, serverId)) {
                // A gateway or a load balancer has chosen another member.
                return WriteCheck.Result.NOT_CHECKED;
            }
            if (found == WriteCheck.Result.COMPLETED) {
                lastTestWriteNanos.put(server, System.nanoTime());
            }
            return found;
        }
    }

    /** Returns whether a member has created a client's session. A session id contains the low byte of the server id. */
    private static boolean wasOpenedBy(Client client, long serverId) {
        return client.sessionId() >>> SERVER_SHIFT == (serverId & 0xff);
    }

    /** Returns the status, including servers that are not members yet. */
    public EnsembleStatus statusWith(Endpoint... others) throws InterruptedException {
        return collector.collect(serversWith(others));
    }

    private List<Endpoint> serversWith(Endpoint... others) {
        return Stream.concat(servers.stream(), Stream.of(others)).distinct().toList();
    }

    /**
     * Collects the status repeatedly until it meets a condition or the timeout elapses, and returns the last status.
     */
    public EnsembleStatus await(Duration timeout, Predicate<EnsembleStatus> condition) throws InterruptedException {
        return await(servers, timeout, condition);
    }

    /** Like {@link #await}, including a server that is not a member yet. */
    public EnsembleStatus awaitWith(Endpoint other, Duration timeout, Predicate<EnsembleStatus> condition)
            throws InterruptedException {
        return await(serversWith(other), timeout, condition);
    }

    private EnsembleStatus await(List<Endpoint> queried, Duration timeout, Predicate<EnsembleStatus> condition)
            throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (true) {
            EnsembleStatus status = collector.collect(queried);
            if (condition.test(status) || System.nanoTime() - deadlineNanos >= 0) {
                return status;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Starts to open an administrative session with one of the servers, with the user's credentials. */
    public Client connect(List<Endpoint> candidates) {
        return connect(candidates, why -> {});
    }

    private Client connect(List<Endpoint> candidates, Consumer<String> rejected) {

        String connectString = candidates.stream().map(Endpoint::toString).collect(Collectors.joining(","));
        return connection.open(ClientOptions.of(connectString)
                .withSessionTimeout(SESSION_TIMEOUT)
                .withTroubleListener(rejected));
    }

    private final class SessionLookup implements MembershipLookup {
        @Override
        public Optional<Identity> identify(Endpoint server) {
            Lookup known = cachedLookups.get(server);
            if (known == null || System.nanoTime() - known.nanos() >= lifetimeNanos(known)) {
                known = new Lookup(System.nanoTime(), readMembership(server));
                cachedLookups.put(server, known);
            }
            return known.result();
        }

        /** Only a certificate problem explains why a member rejects this tool. Any other report would hide the rejection. */
        @Override
        public Optional<MemberStatus> relayed(long serverId) {
            return isSecure()
                    ? readRelayed(serverId).filter(report -> report.raises(Alarm.CERTIFICATE_PROBLEM))
                    : Optional.empty();
        }
    }

    private Optional<MemberStatus> readRelayed(long serverId) {
        List<Endpoint> known = Stream.concat(cachedLookups.keySet().stream(), servers.stream())
                .distinct()
                .toList();
        try (QuerySession session = QuerySession.openFirst(this, known).orElse(null)) {
            return session == null ? Optional.empty() : StatusQuery.complete(session, serverId);
        } catch (ToolException | QueryException unavailable) {
            // The status output reports that the member was not checked.
            return Optional.empty();
        } catch (InterruptedException abandoned) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private long lifetimeNanos(Lookup lookup) {
        boolean hasDetails =
                lookup.result().map(MembershipLookup.Identity::details).isPresent();
        return Math.min(lookupLifetime.toNanos(), hasDetails ? DETAILS_LIFETIME.toNanos() : Long.MAX_VALUE);
    }

    /** Returns the figures that a server shows only to operators, or {@code null} if the user is none or the server has no queries. */
    private @Nullable MemberStatus details(Endpoint server, Client client) throws InterruptedException {
        try {
            return runsZookit(server)
                    ? StatusQuery.complete(new QuerySession(client)).orElse(null)
                    : null;
        } catch (ToolException | QueryException refused) {
            return null;
        }
    }

    /** Reads the membership through a session with one server. Returns empty if that fails. */
    public Optional<MembershipLookup.Identity> readMembership(Endpoint server) {
        try (Client client = connect(List.of(server))) {
            byte[] config = client.get(ZnodePath.CONFIG, null)
                    .get(2L * probeMillis, TimeUnit.MILLISECONDS)
                    .bytes();
            return Optional.of(new MembershipLookup.Identity(
                    (int) (client.sessionId() >>> SERVER_SHIFT),
                    config == null ? "" : new String(config, StandardCharsets.UTF_8),
                    details(server, client)));
        } catch (ExecutionException | TimeoutException unreadable) {
            // No error is needed here, because the status output reports the membership as unknown.
            return Optional.empty();
        } catch (InterruptedException abandoned) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /**
     * Waits for the response to an administrative request.
     *
     * @return true if it has succeeded, false if the connection was lost and the outcome is unknown
     * @throws ToolException if it was rejected or not sent. Its cause has the error code
     */
    public static boolean confirmed(CompletableFuture<?> request) {
        try {
            Client.await(request);
            return true;
        } catch (ClientException failure) {
            // A server executes nothing that follows rejected credentials.
            if (failure.mayHaveHappened() && failure.code() != ErrorCode.AUTH_FAILED) {
                return false;
            }
            ToolException refused = refusal(explain(failure).orElse(String.valueOf(failure.getMessage())));
            refused.initCause(failure);
            throw refused;
        } catch (IllegalStateException failure) {
            throw failure.getCause() instanceof ToolException refused ? refused : failure;
        }
    }

    public static Optional<String> explain(ClientException failure) {
        return Optional.ofNullable(
                switch (failure.code()) {
                    case NO_AUTH ->
                        "Permission denied: this command requires write permission on " + ZnodePath.CONFIG
                                + ", like reconfig, in its ACL and in any authorization policy. " + SUPERUSER_ADVICE;
                    case AUTH_FAILED -> Console.reason(failure) + ".";
                    case SESSION_CLOSED_REQUIRE_SASL_AUTH ->
                        "The server requires authentication. Provide credentials for a scheme in its enforce.auth.schemes.";
                    case RECONFIG_DISABLED -> "Reconfiguration is disabled. Set reconfigEnabled=true on all members.";
                    case RECONFIG_IN_PROGRESS, BAD_VERSION ->
                        "Another membership change is in progress or has just completed. Check the status and retry.";
                    case NEW_CONFIG_NO_QUORUM ->
                        "The leader rejected the change: the connected voters would not form a quorum.";
                    case BAD_ARGUMENTS ->
                        "The leader rejected the change as invalid, for example because of a duplicate address or too few voters."
                                + " Its log has the reason.";
                    default -> null;
                });
    }

    /** Returns the exception for an operation that was refused or did not complete. */
    public static ToolException refusal(String message) {
        return new ToolException(message, ExitCodes.FINDINGS);
    }
}
