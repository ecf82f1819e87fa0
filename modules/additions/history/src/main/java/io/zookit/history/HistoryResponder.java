package io.zookit.history;

import io.zookit.spi.storage.HistoryException;
import io.zookit.wire.JuteWriter;
import java.util.function.Consumer;

/** Executes one request of a {@link RemoteHistory} on a server, and streams the response. Not thread-safe. */
public final class HistoryResponder {
    private static final int FLUSH_BYTES = 32 << 10;

    private final Consumer<byte[]> output;
    private final JuteWriter out = new JuteWriter(FLUSH_BYTES);
    private long flushedBytes;

    /** Creates a responder that passes the parts of its response to a consumer, which may block. */
    public HistoryResponder(Consumer<byte[]> output) {
        this.output = output;
    }

    /**
     * Responds to a request, also if its query throws a {@link HistoryException}.
     *
     * @param appliedZxid the last transaction that the server has applied
     */
    public void respond(History history, long appliedZxid, String path, byte[] request) {
        try {
            Runnable result = execute(history, appliedZxid, path, HistoryRequest.decode(request));
            out.writeByte(HistoryCodec.RESULT);
            result.run();
            out.writeStrings(history.warnings());
        } catch (HistoryException failure) {
            out.writeByte(HistoryCodec.FAILURE);
            out.writeString(failure.reason().name());
            out.writeString(String.valueOf(failure.getMessage()));
        }
        flush();
    }

    /** Runs a query, and returns the action that writes its result. */
    private Runnable execute(History history, long appliedZxid, String path, HistoryRequest request) {
        // The page size in bytes for changes, and the longest pause in milliseconds for deletions.
        long number = request.number();
        return switch (request.method()) {
            case RANGE -> writing(history.range(), range -> HistoryCodec.writeRange(out, range));
            case END -> writing(history.end(), end -> HistoryCodec.writeLongs(out, end.zxid(), end.timeMillis()));
            case LAG -> writing(history.awaitLog(null, appliedZxid).isPresent(), out::writeBoolean);
            case CONTAINS -> writing(history.contains(request.requiredMoment()), out::writeBoolean);
            case CHANGES, MORE_CHANGES -> writing(new Page(number).write(history, path, request), out::writeLong);
            case READ -> read(history, new Scope(path, request.recursive(), true), request);
            case LAST_DELETION -> deleted(history, history.findLastDeletion(path, request.moment(), number), request);
            case DELETIONS ->
                writing(
                        history.deletions(path, request.moment(), number),
                        deletions -> HistoryCodec.writeList(out, deletions, HistoryCodec::writeDeletion));
            case RANKED_DELETIONS ->
                writing(
                        history.rankedDeletions(path, request.moment(), number),
                        ranked -> HistoryCodec.writeRanked(out, ranked));
            case DELETION ->
                deleted(
                        history,
                        history.findDeletion(path, request.requiredMoment().value(), number),
                        request);
            case DELETED_SINCE -> deleted(history, history.findDeletedSince(path, request.requiredMoment()), request);
        };
    }

    private Runnable read(History history, Scope scope, HistoryRequest request) {
        long zxid = history.zxidOf(request.moment());
        try {
            return writing(
                    history.collect(scope, zxid),
                    subtree -> HistoryCodec.writeSubtree(out, subtree, this::flushIfFull));
        } catch (HistoryException failure) {
            RecordStream.Encoder records = recordsInstead(failure, scope, request);
            history.replay(scope, zxid, () -> records.begin(header -> {}));
            return writing(zxid, out::writeLong);
        }
    }

    private Runnable deleted(History history, FoundDeletion found, HistoryRequest request) {
        try {
            return writing(
                    history.collect(found), deleted -> HistoryCodec.writeDeleted(out, deleted, this::flushIfFull));
        } catch (HistoryException failure) {
            RecordStream.Encoder records = recordsInstead(failure, found.scope(), request);
            history.replay(found, () -> records.begin(header -> HistoryCodec.writeFound(header, found)));
            return () -> {};
        }
    }

    /** Rethrows a failure unless the tool can reconstruct the subtree itself. Records are the second choice, because they include every overwritten value. */
    private RecordStream.Encoder recordsInstead(HistoryException failure, Scope scope, HistoryRequest request) {
        if (failure.reason() != HistoryException.Reason.TOO_LARGE || !request.acceptsRecords()) {
            throw failure;
        }
        return new RecordStream.Encoder(scope, out, this::flushIfFull);
    }

    private static <T> Runnable writing(T result, Consumer<T> writer) {
        return () -> writer.accept(result);
    }

    private void flushIfFull() {
        if (out.size() >= FLUSH_BYTES) {
            flush();
        }
    }

    private void flush() {
        flushedBytes += out.size();
        output.accept(out.toByteArray());
        out.clear();
    }

    /** Writes changes until a size is reached. A page ends between two transactions. */
    private final class Page implements HistoryQueries.Listener {
        private final long bytesMax;
        private long zxid;

        Page(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        /** Returns the zxid with which the next page begins, or 0 if this is the last. */
        long write(History history, String path, HistoryRequest request) {
            Moment since = request.since();
            if (since != null && request.method() == HistoryRequest.Method.MORE_CHANGES) {
                // A purge since the previous page may have removed the next transactions.
                long oldestZxid = history.range().fromZxid();
                if (oldestZxid >= since.value()) {
                    gap(since.value() - 1, oldestZxid);
                }
            }
            try {
                history.changes(path, request.recursive(), request.since(), request.moment(), this);
                return 0;
            } catch (ArchivedLog.StopException full) {
                return zxid;
            }
        }

        @Override
        public void change(ZnodeChange change) {
            boolean beginsTransaction = zxid != 0 && change.header().zxid() != zxid;
            zxid = change.header().zxid();
            if (beginsTransaction && flushedBytes + out.size() >= bytesMax) {
                throw new ArchivedLog.StopException();
            }
            out.writeByte(HistoryCodec.CHANGE);
            HistoryCodec.writeChange(out, change);
            flushIfFull();
        }

        @Override
        public void gap(long afterZxid, long untilZxid) {
            out.writeByte(HistoryCodec.GAP);
            HistoryCodec.writeLongs(out, afterZxid, untilZxid);
        }
    }
}
