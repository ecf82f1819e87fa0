package io.zookit.history;

import io.zookit.history.HistoryRequest.Method;
import io.zookit.spi.storage.HistoryException;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends history queries to a server, whose {@link HistoryResponder} executes them. Not thread-safe. */
public final class RemoteHistory implements HistoryQueries {
    /** Carries requests to one server. */
    @FunctionalInterface
    public interface Exchange {
        /**
         * Sends a request, and passes the parts of the response to a consumer.
         *
         * @param path the znode that the request is about, or empty
         */
        void send(String path, byte[] request, Consumer<byte[]> response);
    }

    private static final Listener NO_CHANGES = change -> {};

    private final Exchange exchange;
    private final long pageBytes;
    private final QueryLimits limits;
    private final Set<String> warnings = new LinkedHashSet<>();

    /**
     * Creates the object without sending a request.
     *
     * @param pageBytes the size after which a list of changes continues in another response, so that a slow listener does not occupy the server
     * @param limits the limits for a subtree that is too large for the server, and is reconstructed here
     */
    public RemoteHistory(Exchange exchange, long pageBytes, QueryLimits limits) {
        this.limits = limits;
        this.exchange = exchange;
        this.pageBytes = pageBytes;
    }

    /** Returns whether the server's log lacks transactions that the server has applied, even after a short wait. */
    public boolean lags() {
        return call("", new HistoryRequest(Method.LAG, null, 0), JuteReader::readBoolean);
    }

    @Override
    public HistoryRange range() {
        return call("", new HistoryRequest(Method.RANGE, null, 0), HistoryCodec::readRange);
    }

    @Override
    public End end() {
        return call("", new HistoryRequest(Method.END, null, 0), in -> new End(in.readLong(), in.readLong()));
    }

    @Override
    public boolean contains(Moment moment) {
        return call("", new HistoryRequest(Method.CONTAINS, moment, 0), JuteReader::readBoolean);
    }

    @Override
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    @Override
    public void changes(
            String path, boolean recursive, @Nullable Moment since, @Nullable Moment until, Listener listener) {
        Moment last = until == null ? Moment.ofZxid(end().zxid()) : until;
        HistoryRequest request = new HistoryRequest(Method.CHANGES, recursive, since, last, pageBytes, false);
        long nextZxid;
        while ((nextZxid = call(path, request, listener, JuteReader::readLong)) != 0) {
            request =
                    new HistoryRequest(Method.MORE_CHANGES, recursive, Moment.ofZxid(nextZxid), last, pageBytes, false);
        }
    }

    @Override
    public PastSubtree read(String path, boolean recursive, @Nullable Moment at) {
        Scope scope = new Scope(path, recursive, true);
        var records = new RecordStream.Decoder<>(_ -> new SubtreeState(scope, limits, _ -> true), limits.checkpoint());
        exchange.send(path, new HistoryRequest(Method.READ, recursive, null, at, 0, true).encode(), records);
        SubtreeState state = records.sink();
        return decode(
                records.rest(),
                NO_CHANGES,
                in -> state == null ? HistoryCodec.readSubtree(in) : state.subtree(in.readLong()));
    }

    @Override
    public DeletedSubtree lastDeletion(String path, @Nullable Moment before, long pauseMillis) {
        return deleted(path, Method.LAST_DELETION, before, pauseMillis);
    }

    @Override
    public List<Deletion> deletions(String path, @Nullable Moment before, long pauseMillis) {
        return call(
                path,
                new HistoryRequest(Method.DELETIONS, before, pauseMillis),
                in -> HistoryCodec.readList(in, HistoryCodec::readDeletion));
    }

    @Override
    public RankedDeletions rankedDeletions(String path, @Nullable Moment before, long pauseMillis) {
        return call(path, new HistoryRequest(Method.RANKED_DELETIONS, before, pauseMillis), HistoryCodec::readRanked);
    }

    @Override
    public DeletedSubtree deletion(String path, long lastZxid, long pauseMillis) {
        return deleted(path, Method.DELETION, Moment.ofZxid(lastZxid), pauseMillis);
    }

    @Override
    public DeletedSubtree deletedSince(String path, Moment since) {
        return deleted(path, Method.DELETED_SINCE, since, 0);
    }

    private DeletedSubtree deleted(String path, Method method, @Nullable Moment moment, long pauseMillis) {
        var records = new RecordStream.Decoder<>(
                header -> new DeletedZnodes(HistoryCodec.readFound(header, path), limits), limits.checkpoint());
        exchange.send(path, new HistoryRequest(method, false, null, moment, pauseMillis, true).encode(), records);
        DeletedZnodes znodes = records.sink();
        return decode(
                records.rest(), NO_CHANGES, in -> znodes == null ? HistoryCodec.readDeleted(in) : znodes.result());
    }

    private <T> T call(String path, HistoryRequest request, Function<JuteReader, T> result) {
        return call(path, request, NO_CHANGES, result);
    }

    private <T> T call(String path, HistoryRequest request, Listener listener, Function<JuteReader, T> result) {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        exchange.send(path, request.encode(), response::writeBytes);
        return decode(response.toByteArray(), listener, result);
    }

    private <T> T decode(byte[] response, Listener listener, Function<JuteReader, T> result) {
        JuteReader in = JuteReader.of(response);
        while (true) {
            byte type = in.readByte();
            switch (type) {
                case HistoryCodec.CHANGE -> listener.change(HistoryCodec.readChange(in));
                case HistoryCodec.GAP -> listener.gap(in.readLong(), in.readLong());
                case HistoryCodec.RESULT -> {
                    T value = result.apply(in);
                    warnings.addAll(in.readStrings());
                    return value;
                }
                case HistoryCodec.FAILURE ->
                    throw new HistoryException(
                            HistoryException.Reason.valueOf(in.readRequiredString()), in.readRequiredString());
                default -> throw new WireFormatException("unknown record type " + type + " in a history response");
            }
        }
    }
}
