package io.zookit.server;

import io.zookit.integrity.DataState;
import io.zookit.monitoring.Inspection;
import io.zookit.pipeline.Node;
import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.snapshotting.RecoveryProgress;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.HistoryAccess;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The monitoring and management view of a server, available from startup through shutdown. Thread-safe. */
final class ManagementView implements WatchedServer {
    private final RecoveryProgress recovery = new RecoveryProgress();
    private volatile Supplier<String> startup = recovery::text;
    private volatile @Nullable Serving serving;
    private volatile List<PluginPages> pages = List.of();
    /** The final liveness result, set when the server stops serving: whether the stop was requested, and its reason. */
    private volatile @Nullable Health end;

    /** Sets the text with which the probes describe the current step of the startup. */
    void startsUp(Supplier<String> progress) {
        startup = progress;
    }

    /** Returns the tracker to which recovery reports its progress. */
    RecoveryProgress recovery() {
        return recovery;
    }

    /** Sets the plugins' web pages. Called before any plugin is started. */
    void shows(List<PluginPages> all) {
        pages = all;
    }

    /** The components of a server that accepts clients. */
    record Serving(
            Node node, InProcessTransport clients, HistoryJobs history, Optional<EnsembleStatusCommand> status) {}

    /** Records that the server accepts clients. From now on, queries are delegated to the pipeline. */
    void serves(Serving components) {
        serving = components;
    }

    private @Nullable Inspection inspection() {
        Serving current = serving;
        return current == null ? null : current.node().inspection();
    }

    /** Returns the components, unless the server is starting or has stopped. */
    private Optional<Serving> active() {
        return end == null ? Optional.ofNullable(serving) : Optional.empty();
    }

    /** Returns the serving server, if its data is trusted. The ACLs that protect the access to the data are part of that data. */
    private Optional<Serving> trusted() {
        return active().filter(current -> current.node().dataState().isTrusted());
    }

    /**
     * Records that the server has permanently stopped serving clients.
     *
     * @param alive true for a requested shutdown, false for a failure
     */
    void ends(String reason, boolean alive) {
        if (end == null) {
            end = new Health(alive, reason);
        }
    }

    @Override
    public List<Metric> metrics() {
        Health ended = end;
        if (ended != null) {
            throw new ServerBusyException(ended.reason());
        }
        Inspection running = inspection();
        return running == null ? List.of() : running.metrics();
    }

    @Override
    public Health life() {
        Health ended = end;
        if (ended != null) {
            return ended;
        }
        return new Health(true, serving == null ? startup.get() : "running");
    }

    @Override
    public Health readiness() {
        return readiness(false);
    }

    @Override
    public Health readinessExcludingQuorum() {
        return readiness(true);
    }

    private Health readiness(boolean excludesQuorum) {
        Health ended = end;
        if (ended != null) {
            return new Health(false, ended.reason());
        }
        Inspection running = inspection();
        DataState data = active().map(current -> current.node().dataState()).orElse(DataState.OK);
        if (data.awaitsRepair()) {
            return new Health(
                    false,
                    "this member has " + data.text() + " data and is waiting for its repair"
                            + active().map(current -> ". " + current.node().repairObstacle())
                                    .orElse(""));
        }
        return running == null ? new Health(false, startup.get()) : running.readiness(excludesQuorum);
    }

    @Override
    public List<Command> commands() {
        Serving current = serving;
        if (current == null) {
            return List.of();
        }
        Stream<Command> status = current.status().stream().map(_ -> new Command(EnsembleStatusCommand.NAME, List.of()));
        return Stream.concat(current.node().inspection().commands().stream(), status)
                .sorted(Comparator.comparing(Command::name))
                .toList();
    }

    @Override
    public CommandAnswer run(String command, Map<String, String> parameters) {
        return active().map(current -> command.equals(EnsembleStatusCommand.NAME)
                                && current.status().isPresent()
                        ? current.status().get().run()
                        : current.node().inspection().run(command, parameters, List.of()))
                .orElseGet(Inspection::notServing);
    }

    @Override
    public OptionalLong changeCount() {
        return active().map(current -> OptionalLong.of(current.node().changeCount()))
                .orElse(OptionalLong.empty());
    }

    @Override
    public Optional<StateAccess> state() {
        return trusted().map(current -> current.node().administration());
    }

    @Override
    public Optional<HistoryAccess> history() {
        return trusted().flatMap(current -> current.history().access());
    }

    @Override
    public List<PluginPages> pages() {
        return pages;
    }

    @Override
    public Connection connect(PeerFacts peer, ByteReceiver answers) {
        return active().orElseThrow(() -> new ServerBusyException(readiness().reason()))
                .clients()
                .connect(peer, answers);
    }
}
