package io.zookit.server;

import io.zookit.integrity.DataState;
import io.zookit.monitoring.Inspection;
import io.zookit.node.Node;
import io.zookit.operator.HistoryJobs;
import io.zookit.persistence.RecoveryProgress;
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
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The monitoring and management view of a server, available from startup through shutdown. Thread-safe. */
final class ServerWatch implements WatchedServer {
    private final RecoveryProgress recovery = new RecoveryProgress();
    private volatile @Nullable Inspection inspection;
    private volatile @Nullable EnsembleStatusCommand ensembleStatus;
    private volatile @Nullable StateAccess state;
    private volatile HistoryJobs history = HistoryJobs.OMITTED;
    private volatile @Nullable InProcessTransport inProcess;
    private volatile @Nullable LongSupplier changeCount;
    private volatile List<PluginPages> pages = List.of();
    private volatile Supplier<DataState> dataState = () -> DataState.OK;
    /** The final liveness result, set when the server stops serving: whether the stop was requested, and its reason. */
    private volatile @Nullable Health end;

    /** Returns the tracker to which recovery reports its progress. */
    RecoveryProgress recovery() {
        return recovery;
    }

    /** Sets the plugins' web pages. Called before any plugin is started. */
    void shows(List<PluginPages> all) {
        pages = all;
    }

    /** Records that the server accepts clients. From now on, queries are delegated to the pipeline. */
    void serves(Node node, InProcessTransport clients, ThreadFactory probeThreads) {
        ensembleStatus = new EnsembleStatusCommand(node, probeThreads);
        state = node.operators().administration;
        inProcess = clients;
        inspection = node.operators().inspection;
        changeCount = node::changeCount;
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
        Inspection running = inspection;
        return running == null ? List.of() : running.metrics();
    }

    @Override
    public Health life() {
        Health ended = end;
        if (ended != null) {
            return ended;
        }
        return new Health(true, inspection == null ? recovery.text() : "running");
    }

    @Override
    public Health readiness() {
        Health ended = end;
        if (ended != null) {
            return new Health(false, ended.reason());
        }
        Inspection running = inspection;
        DataState data = dataState.get();
        if (data.awaitsRepair()) {
            return new Health(false, "this member has " + data.text() + " data and is waiting for its repair");
        }
        return running == null ? new Health(false, recovery.text()) : running.readiness();
    }

    @Override
    public List<Command> commands() {
        Inspection running = inspection;
        if (running == null) {
            return List.of();
        }
        return Stream.concat(running.commands().stream(), Stream.of(new Command(EnsembleStatusCommand.NAME, List.of())))
                .sorted(Comparator.comparing(Command::name))
                .toList();
    }

    @Override
    public CommandAnswer run(String command, Map<String, String> parameters) {
        Inspection running = inspection;
        EnsembleStatusCommand status = ensembleStatus;
        if (running == null || status == null || end != null) {
            return Inspection.notServing();
        }
        return command.equals(EnsembleStatusCommand.NAME) ? status.run() : running.run(command, parameters);
    }

    @Override
    public OptionalLong changeCount() {
        LongSupplier count = changeCount;
        return count == null || end != null ? OptionalLong.empty() : OptionalLong.of(count.getAsLong());
    }

    @Override
    public Optional<StateAccess> state() {
        // The ACLs that protect this access are part of the data.
        return end == null && dataState.get().isTrusted() ? Optional.ofNullable(state) : Optional.empty();
    }

    void setDataState(Supplier<DataState> source) {
        dataState = source;
    }

    /** Sets the history of the opened storage. */
    void setHistory(HistoryJobs jobs) {
        history = jobs;
    }

    @Override
    public Optional<HistoryAccess> history() {
        return state().isPresent() ? history.access() : Optional.empty();
    }

    @Override
    public List<PluginPages> pages() {
        return pages;
    }

    @Override
    public Connection connect(PeerFacts peer, ByteReceiver answers) {
        InProcessTransport clients = inProcess;
        if (clients == null || end != null) {
            throw new ServerBusyException(readiness().reason());
        }
        return clients.connect(peer, answers);
    }
}
