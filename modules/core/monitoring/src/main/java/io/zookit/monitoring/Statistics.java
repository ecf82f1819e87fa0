package io.zookit.monitoring;

import io.zookit.model.OpCode;
import io.zookit.monitoring.fourletter.ServerFacts.Latency;
import io.zookit.monitoring.fourletter.ServerFacts.ProposalSizes;
import io.zookit.monitoring.metrics.Counter;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.monitoring.metrics.SummarySnapshot;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The request statistics that several stages update, or that commands such as {@code srvr} report. All other metrics belong to their
 * components; see {@link MetricRegistry}. Used only by the state thread, unless a method states otherwise.
 */
public final class Statistics implements MetricRegistry.Source {
    /** Reported as a size when no value has been recorded. */
    private static final long NONE = -1;

    private final Counter received;
    private final Counter sent;
    private final Counter watchBytes;
    private final Counter disconnects;
    private final Summary readLatency;
    private final Summary updateLatency;
    private final OperationCounts operations;
    private final Summary responseBytes = new Summary();
    private final Summary proposalBytes = new Summary();
    private final AtomicLong connectionChanges = new AtomicLong();
    private final LogStallTimer logStalls = new LogStallTimer();
    private long lastResponseBytes;
    private long lastProposalBytes;

    public Statistics(MetricRegistry metrics) {
        received = metrics.counter("packets_received");
        sent = metrics.counter("packets_sent");
        watchBytes = metrics.counter("watch_bytes");
        disconnects = metrics.counter("connection_drop_count");
        readLatency = metrics.summaryOfNanos("readlatency");
        updateLatency = metrics.summaryOfNanos("updatelatency");
        operations = metrics.register(new OperationCounts());
        metrics.register(this);
    }

    public void countReceived() {
        received.increment();
    }

    /** Records a sent response. */
    public void countResponse(int bytes) {
        sent.increment();
        lastResponseBytes = bytes;
        responseBytes.add(bytes);
    }

    /** Records a sent watch event. */
    public void countEvent(int bytes) {
        sent.increment();
        watchBytes.add(bytes);
    }

    /** Records a sent connect response. */
    public void countConnected() {
        sent.increment();
        connectionChanges.incrementAndGet();
    }

    /** Records that the connection of a session has closed. */
    public void countDisconnected() {
        disconnects.increment();
        connectionChanges.incrementAndGet();
    }

    /** Records a proposed transaction. */
    public void countProposal(int bytes) {
        lastProposalBytes = bytes;
        proposalBytes.add(bytes);
    }

    /** Records a completed request. */
    public void countOperation(OpCode operation) {
        operations.add(operation);
    }

    /** Records the latency of a completed request. */
    public void latency(long nanos, boolean update) {
        (update ? updateLatency : readLatency).add(nanos);
    }

    /** Returns the latency over all requests, both reads and updates. */
    public Latency latency() {
        SummarySnapshot reads = readLatency.values();
        SummarySnapshot updates = updateLatency.values();
        if (reads.count() == 0 || updates.count() == 0) {
            SummarySnapshot values = reads.count() == 0 ? updates : reads;
            return new Latency(values.least(), values.average(), values.greatest());
        }
        double sum = reads.average() * reads.count() + updates.average() * updates.count();
        return new Latency(
                Math.min(reads.least(), updates.least()),
                sum / (reads.count() + updates.count()),
                Math.max(reads.greatest(), updates.greatest()));
    }

    /** Returns how often a session has connected or disconnected. It is never reset. Thread-safe. */
    public long connectionChangeCount() {
        return connectionChanges.get();
    }

    /** Returns the tracker of log stalls, which the log thread updates. */
    public LogStallTimer logStalls() {
        return logStalls;
    }

    public long received() {
        return received.value();
    }

    public long sent() {
        return sent.value();
    }

    public long lastResponseBytes() {
        return lastResponseBytes;
    }

    /** Returns the number of transactions that this server has proposed. */
    long proposalCount() {
        return proposalBytes.count();
    }

    /** Returns the sizes of this server's proposals. */
    public ProposalSizes proposalSizes() {
        SummarySnapshot bytes = proposalBytes.values();
        return bytes.count() == 0
                ? new ProposalSizes(NONE, NONE, NONE)
                : new ProposalSizes(lastProposalBytes, bytes.least(), bytes.greatest());
    }

    @Override
    public void writeTo(Measurements measurements) {
        SummarySnapshot responses = responseBytes.values();
        measurements.put("last_client_response_size", lastResponseBytes);
        measurements.put("max_client_response_size", responses.greatest());
        measurements.put("min_client_response_size", responses.least());
        measurements.put("response_bytes", responses.sum());
        measurements.put("prep_processor_request_queued", received.value());
    }

    @Override
    public void reset() {
        responseBytes.reset();
        proposalBytes.reset();
        lastResponseBytes = 0;
    }
}
