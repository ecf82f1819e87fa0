package io.zookit.monitoring;

import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.WaitMessage;
import io.zookit.model.Id;
import io.zookit.monitoring.admin.AdminCommand;
import io.zookit.monitoring.admin.AdminCommand.Need;
import io.zookit.monitoring.admin.AdminCommands;
import io.zookit.monitoring.admin.ChunkedResult;
import io.zookit.monitoring.admin.CommandContext;
import io.zookit.monitoring.admin.ProcessFacts;
import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.monitoring.fourletter.ServerFacts;
import io.zookit.monitoring.fourletter.TraceMask;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.wire.Wait;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves metrics, readiness checks and admin commands. The state thread reads the server state between two requests,
 * while the calling thread waits and does all slow work.
 *
 * <p>Thread-safe, but must not be called from a pipeline thread.
 */
public final class Inspection {
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Runs tasks on the state thread. */
    public interface StateThread {
        /** Runs a task between two requests. It receives the ensemble status, which is {@code null} on a standalone server. */
        void execute(Consumer<@Nullable EnsembleFacts> task);
    }

    /** Reports the observers that are connected to this server. */
    public interface Observers {
        /** Passes the observers to a callback, and resets their statistics if requested. */
        void report(boolean reset, Consumer<List<ObserverFacts>> callback);
    }

    private final ServerFacts facts;
    private final Metrics metrics;
    private final RuntimeInfo runtime;
    private final TraceMask traces;
    private final StateThread stateThread;
    private final Observers observers;
    private final Supplier<InetSocketAddress> clients;
    private final Supplier<Optional<InetSocketAddress>> secureClients;
    /** Created on first use, to keep startup short. */
    private volatile @Nullable AdminCommands commands;

    /**
     * Creates the inspection service of a server.
     *
     * @param traces the trace mask that the trace mask commands read and set
     * @param clients supplies the address of the client port
     * @param secureClients supplies the address of the TLS-only client port, if there is one
     */
    public Inspection(
            ServerFacts facts,
            Metrics metrics,
            RuntimeInfo runtime,
            TraceMask traces,
            StateThread stateThread,
            Observers observers,
            Supplier<InetSocketAddress> clients,
            Supplier<Optional<InetSocketAddress>> secureClients) {
        this.facts = facts;
        this.metrics = metrics;
        this.runtime = runtime;
        this.traces = traces;
        this.stateThread = stateThread;
        this.observers = observers;
        this.clients = clients;
        this.secureClients = secureClients;
    }

    /**
     * Returns all metrics.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public List<Metric> metrics() {
        RuntimeFacts collected = RuntimeFacts.of(runtime.openFiles(), runtime.openFilesMax(), runtime.plugins());
        Measurements measurements =
                callWithEnsembleFacts(ensembleFacts -> metrics.of(facts, collected.with(ensembleFacts)));
        List<Metric> standard = metrics.samples(measurements, TimeUnit.NANOSECONDS.toMillis(facts.nowNanos()));
        return Stream.concat(standard.stream(), runtime.pluginMetrics().stream())
                .toList();
    }

    /**
     * Returns whether the server is serving clients, and its plugins are ready. The check runs on the state thread, so that a stalled server is
     * not reported as ready.
     *
     * @param excludesQuorum whether a member that {@link ServerFacts#hasLostQuorum has lost its quorum} is ready too
     */
    public Health readiness(boolean excludesQuorum) {
        try {
            Health server = callOnStateThread(() -> readiness(facts, excludesQuorum));
            List<String> failures = server.good() ? runtime.readinessFailures() : List.of();
            return failures.isEmpty() ? server : new Health(false, String.join("; ", failures));
        } catch (ServerBusyException busy) {
            return new Health(false, String.valueOf(busy.getMessage()));
        }
    }

    private static Health readiness(ServerFacts facts, boolean excludesQuorum) {
        if (!facts.serves()) {
            String reads = facts.readsOnly() ? "; only clients that read are served" : "";
            Optional<Wait> obstacle = facts.currentWait().filter(wait -> !wait.equals(Wait.ELECTING));
            return new Health(
                    excludesQuorum && facts.hasLostQuorum() && !facts.isDraining(),
                    (facts.currentWait().isEmpty() ? "the server has no lease of its database" : "there is no leader")
                            + reads
                            + obstacle.map(wait -> ". " + WaitMessage.of(wait)).orElse(""));
        }
        if (facts.isDraining()) {
            return new Health(false, "the server is drained and accepts no clients");
        }
        long stall = facts.logHangsMillis();
        return new Health(
                true, stall == 0 ? facts.mode() : facts.mode() + "; the log has made no progress for " + stall + " ms");
    }

    /**
     * Returns the complete status of this member.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public MemberStatus memberStatus() {
        return callOnStateThread(() -> facts.memberStatus(true));
    }

    /** Returns the address of the plaintext client port, or of the TLS port if there is no other. */
    public InetSocketAddress clientAddress() {
        return clients.get();
    }

    /** Returns the response to a command that arrives while the server is not serving. */
    public static CommandAnswer notServing() {
        return AdminCommand.notServing();
    }

    private AdminCommands allCommands() {
        AdminCommands all = commands;
        if (all == null) {
            all = new AdminCommands(traces);
            commands = all;
        }
        return all;
    }

    /** Returns the admin server commands, sorted by name. */
    public List<Command> commands() {
        return allCommands().names();
    }

    /**
     * Runs an admin server command.
     *
     * @param identities those of the caller, which determine the paths and users that it sees; empty for an anonymous one, and for one that
     *     lacks the credentials that the client ports require
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public CommandAnswer run(String name, Map<String, String> parameters, List<Id> identities) {
        AdminCommand command = allCommands().find(name);
        if (command == null) {
            return CommandAnswer.failed("Unknown command: " + name);
        }
        // Collect the slow inputs on the calling thread, so that the state thread only builds the response.
        ProcessFacts process = processFacts(command);
        RuntimeFacts collected =
                command.needs(Need.MACHINE) ? runtime.facts(command.needs(Need.SIZES)) : RuntimeFacts.NOT_COLLECTED;
        List<ObserverFacts> observed =
                command.needs(Need.OBSERVERS) ? queryObservers(command.needs(Need.OBSERVERS_RESET)) : List.of();
        CommandAnswer partial = callWithEnsembleFacts(ensembleFacts -> command.answer(new CommandContext(
                facts,
                collected.with(ensembleFacts),
                process,
                observed,
                parameters,
                identities,
                facts.pathMask(identities))));
        // A long result is completed in steps, between which the state thread serves requests.
        return ChunkedResult.completed(partial, step -> callOnStateThread(step::getAsBoolean));
    }

    private ProcessFacts processFacts(AdminCommand command) {
        InetSocketAddress address = clients.get();
        return new ProcessFacts(
                command.needs(Need.SETTINGS) ? runtime.startConfiguration() : "",
                command.needs(Need.SETTINGS) ? runtime.properties() : Map.of(),
                address.getPort() == 0 ? "" : address.getHostString() + ":" + address.getPort(),
                secureClients.get().map(InetSocketAddress::getPort).orElse(-1));
    }

    private List<ObserverFacts> queryObservers(boolean reset) {
        CompletableFuture<List<ObserverFacts>> result = new CompletableFuture<>();
        observers.report(reset, result::complete);
        return await(result);
    }

    /**
     * Runs a query on the state thread, between two requests, and waits for the result.
     *
     * @throws ServerBusyException if the state thread does not respond in time, or if the query itself throws this
     *     exception
     */
    public <T> T callOnStateThread(Supplier<T> query) {
        return callWithEnsembleFacts(ensembleFacts -> query.get());
    }

    private <T> T callWithEnsembleFacts(Function<@Nullable EnsembleFacts, T> query) {
        CompletableFuture<T> result = new CompletableFuture<>();
        stateThread.execute(ensembleFacts -> {
            try {
                result.complete(query.apply(ensembleFacts));
            } catch (RuntimeException failure) {
                // Pass the failure to the caller, because it would stop the server on this thread.
                result.completeExceptionally(failure);
            }
        });
        return await(result);
    }

    private static <T> T await(CompletableFuture<T> result) {
        try {
            return result.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException timeout) {
            throw new ServerBusyException("the server has not responded for " + TIMEOUT_MILLIS + " ms");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ServerBusyException("the calling thread was interrupted");
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof ServerBusyException busy) {
                throw busy;
            }
            throw new IllegalStateException("the server status is unavailable", failure.getCause());
        }
    }

    /** Waits briefly between two queries that poll the state thread. */
    public static void pause() {
        LockSupport.parkNanos(PAUSE_NANOS);
        if (Thread.currentThread().isInterrupted()) {
            throw new ServerBusyException("the calling thread was interrupted");
        }
    }
}
