package io.zookit.monitoring;

import io.zookit.monitoring.admin.AdminCommand;
import io.zookit.monitoring.admin.AdminCommands;
import io.zookit.monitoring.admin.Asked;
import io.zookit.monitoring.admin.Pieces;
import io.zookit.monitoring.admin.ProcessFacts;
import io.zookit.monitoring.metrics.Measured;
import io.zookit.monitoring.words.MachineFacts;
import io.zookit.monitoring.words.ServerFacts;
import io.zookit.monitoring.words.TraceMask;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.ServerBusyException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What people and monitoring systems may ask. The owner of the state looks, between two requests, and the thread that has asked waits and
 * does everything that takes time. Any thread but those of the pipeline.
 */
public final class Inspection {
    private static final long PATIENCE_MILLIS = 5_000;

    private final ServerFacts facts;
    private final Metrics metrics;
    private final Machine machine;
    private final TraceMask traces;
    private final Consumer<Consumer<@Nullable EnsembleFacts>> owner;
    private final BiConsumer<Boolean, Consumer<List<ObserverFacts>>> observers;
    private final Supplier<InetSocketAddress> clients;
    private final Supplier<Optional<InetSocketAddress>> secureClients;
    /** Made when one is asked for, since clients wait for the start. */
    private volatile @Nullable AdminCommands commands;

    /**
     * @param traces what the words for the trace mask tell and set
     * @param owner has the owner of the state do something between two requests, and tells it where the ensemble stands, {@code null}
     *     without one
     * @param observers tells a taker of the observers here, and counts them anew if that is wanted
     * @param clients where clients connect
     * @param secureClients where they connect by TLS alone
     */
    public Inspection(
            ServerFacts facts,
            Metrics metrics,
            Machine machine,
            TraceMask traces,
            Consumer<Consumer<@Nullable EnsembleFacts>> owner,
            BiConsumer<Boolean, Consumer<List<ObserverFacts>>> observers,
            Supplier<InetSocketAddress> clients,
            Supplier<Optional<InetSocketAddress>> secureClients) {
        this.facts = facts;
        this.metrics = metrics;
        this.machine = machine;
        this.traces = traces;
        this.owner = owner;
        this.observers = observers;
        this.clients = clients;
        this.secureClients = secureClients;
    }

    /**
     * All metrics.
     *
     * @throws ServerBusyException when there is no answer in time
     */
    public List<Metric> metrics() {
        MachineFacts found = MachineFacts.of(machine.openFiles(), machine.openFilesMax(), machine.plugins());
        Measured measured = askWithEnsemble(stands -> metrics.of(facts, found.with(stands)));
        return metrics.samples(measured, TimeUnit.NANOSECONDS.toMillis(facts.nowNanos()));
    }

    /** Whether clients are served; asks the owner of the state, so that a server that is stuck is not taken for ready. */
    public Health readiness() {
        try {
            return ask(() -> readiness(facts));
        } catch (ServerBusyException busy) {
            return new Health(false, String.valueOf(busy.getMessage()));
        }
    }

    private static Health readiness(ServerFacts facts) {
        if (!facts.serves()) {
            return new Health(
                    false,
                    facts.readsOnly() ? "there is no leader; only clients that read are served" : "there is no leader");
        }
        long hangs = facts.logHangsMillis();
        return new Health(
                true, hangs == 0 ? facts.mode() : facts.mode() + "; the log has not moved for " + hangs + " ms");
    }

    /** What a command is answered with while there is nothing to ask. */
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

    /** The commands of the admin server, in order of their names. */
    public List<Command> commands() {
        return allCommands().names();
    }

    /**
     * Runs a command of the admin server.
     *
     * @throws ServerBusyException when there is no answer in time
     */
    public CommandAnswer run(String name, Map<String, String> parameters) {
        AdminCommand command = allCommands().find(name);
        if (command == null) {
            return CommandAnswer.failed("Unknown command: " + name);
        }
        InetSocketAddress address = clients.get();
        int securePort = secureClients.get().map(InetSocketAddress::getPort).orElse(-1);
        ProcessFacts process = new ProcessFacts(
                command.asksSettings() ? machine.startConfiguration() : "",
                command.asksSettings() ? machine.properties() : Map.of(),
                address.getHostString() + ":" + address.getPort(),
                securePort);
        MachineFacts found = command.asksMachine() ? machine.facts() : MachineFacts.NOT_ASKED;
        List<ObserverFacts> observing = command.asksObservers() ? observing(command.resetsObservers()) : List.of();
        CommandAnswer begun = askWithEnsemble(
                stands -> command.answer(new Asked(facts, found.with(stands), process, observing, parameters)));
        return Pieces.completed(begun, step -> ask(step::getAsBoolean));
    }

    private List<ObserverFacts> observing(boolean reset) {
        CompletableFuture<List<ObserverFacts>> told = new CompletableFuture<>();
        observers.accept(reset, told::complete);
        return await(told);
    }

    /**
     * Has the owner of the state answer a question, between two requests.
     *
     * @throws ServerBusyException when there is no answer in time, and when it is the answer
     */
    public <T> T ask(Supplier<T> question) {
        return askWithEnsemble(stands -> question.get());
    }

    private <T> T askWithEnsemble(Function<@Nullable EnsembleFacts, T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        owner.accept(stands -> {
            try {
                answer.complete(question.apply(stands));
            } catch (RuntimeException failure) {
                // A question that fails is no reason to stop the server.
                answer.completeExceptionally(failure);
            }
        });
        return await(answer);
    }

    private static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException silent) {
            throw new ServerBusyException("the server has not answered for " + PATIENCE_MILLIS + " ms");
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new ServerBusyException("the thread that has asked is ending");
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof ServerBusyException busy) {
                throw busy;
            }
            throw new IllegalStateException("the server cannot tell", failure.getCause());
        }
    }
}
