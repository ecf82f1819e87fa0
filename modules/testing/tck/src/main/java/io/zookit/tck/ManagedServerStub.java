package io.zookit.tck;

import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.Clearance;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.StoredSnapshot;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The stub server that {@link ManagementContract} passes to the plugin under test. It authorizes no client, and records
 * every access to its data. Thread-safe.
 */
final class ManagedServerStub implements WatchedServer, StateAccess, CallerAccess {
    private static final long VALUE = 48_611;
    /**
     * A string that this stub includes in its metrics, health results and command results while it is serving, so that
     * a test can search the plugin's output for it.
     */
    static final String MARKER = Long.toString(VALUE);

    enum Phase {
        RECOVERING,
        BUSY,
        SERVING
    }

    private final List<String> dataAccesses = new CopyOnWriteArrayList<>();
    private volatile Phase phase = Phase.SERVING;

    void enter(Phase next) {
        phase = next;
    }

    List<String> dataAccesses() {
        return List.copyOf(dataAccesses);
    }

    private boolean hasRecovered() {
        Phase now = phase;
        if (now == Phase.BUSY) {
            throw new ServerBusyException("busy");
        }
        return now == Phase.SERVING;
    }

    @Override
    public List<Metric> metrics() {
        return hasRecovered()
                ? List.of(new Metric("gauge", Metric.Type.GAUGE, "A gauge.", List.of(new Sample("gauge", VALUE))))
                : List.of();
    }

    @Override
    public Health life() {
        return new Health(true, readiness().reason());
    }

    @Override
    public Health readiness() {
        return phase == Phase.SERVING ? new Health(true, MARKER) : new Health(false, "not serving");
    }

    @Override
    public List<Command> commands() {
        return phase == Phase.RECOVERING ? List.of() : List.of(new Command("monitor", List.of("mntr")));
    }

    @Override
    public CommandAnswer run(String command, Map<String, String> parameters) {
        return hasRecovered() ? new CommandAnswer(Map.of("gauge", VALUE), null) : CommandAnswer.failed("not serving");
    }

    @Override
    public Optional<StateAccess> state() {
        return phase == Phase.RECOVERING ? Optional.empty() : Optional.of(this);
    }

    @Override
    public Clearance clearance(PeerFacts client, String scheme, byte[] credentials) {
        return Clearance.DENIED;
    }

    /** Accepts any credentials, and grants no privilege. */
    @Override
    public Optional<CallerAccess> authenticate(PeerFacts client, String scheme, byte[] credentials) {
        return Optional.of(this);
    }

    @Override
    public Optional<CallerAccess> guestAccess(PeerFacts client) {
        return Optional.of(this);
    }

    @Override
    public Optional<CallerAccess> userAccess(PeerFacts client, String scheme, byte[] credentials) {
        return Optional.of(this);
    }

    @Override
    public boolean has(Privilege privilege) {
        return false;
    }

    @Override
    public StoredSnapshot takeSnapshot() {
        dataAccesses.add("takeSnapshot");
        throw new ServerBusyException("the test server has no data");
    }

    @Override
    public long restore(Consumer<SnapshotSink> content) {
        dataAccesses.add("restore");
        throw new ServerBusyException("the test server has no data");
    }
}
