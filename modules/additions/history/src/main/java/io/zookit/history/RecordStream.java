package io.zookit.history;

import io.zookit.model.Txn;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WireFormatException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Carries the calls of a {@link StateSink} from a server to a tool, which then reconstructs a subtree that is too large for the server's memory. Each call
 * is a {@link HistoryCodec#RECORD} at the start of the response.
 */
final class RecordStream {
    /** Starts a new sink. It is repeated if a snapshot turns out to be unusable, or a file is purged. */
    private static final byte BEGIN = 1;

    private static final byte ZNODE = 2;
    private static final byte TRANSACTION = 3;
    private static final byte NEARBY_DELETE = 4;
    private static final int PREFIX_BYTES = 1 + Integer.BYTES;

    private RecordStream() {}

    /** @param flush runs after each record */
    record Encoder(Scope scope, JuteWriter out, Runnable flush) implements StateSink {
        Encoder begin(Consumer<JuteWriter> header) {
            write(BEGIN, () -> header.accept(out));
            return this;
        }

        @Override
        public void znode(PastZnode znode) {
            write(ZNODE, () -> HistoryCodec.writeZnode(out, znode));
        }

        @Override
        public void transaction(LoggedTxn logged) {
            if (logged.txn() instanceof Txn.CloseSession
                    || Writes.of(logged.txn()).stream().anyMatch(write -> scope.contains(Writes.path(write)))) {
                write(TRANSACTION, () -> TxnCodec.write(out, logged.header(), logged.txn(), null));
            }
        }

        @Override
        public void nearbyDelete(long zxid, String path, long creates) {
            write(NEARBY_DELETE, () -> {
                out.writeLong(zxid);
                out.writeString(path);
                out.writeLong(creates);
            });
        }

        private void write(byte type, Runnable body) {
            out.writeByte(HistoryCodec.RECORD);
            int start = out.beginFrame();
            out.writeByte(type);
            body.run();
            out.endFrame(start);
            flush.run();
        }
    }

    /** Receives the parts of a response. It passes each complete record to a sink at once, and keeps what follows the records. */
    static final class Decoder<T extends StateSink> implements Consumer<byte[]> {
        private final Function<JuteReader, T> sinks;
        private final Runnable checkpoint;
        private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
        private long neededBytes = PREFIX_BYTES;
        private @Nullable T sink;

        /** @param sinks creates a sink from the header of a stream */
        Decoder(Function<JuteReader, T> sinks, Runnable checkpoint) {
            this.sinks = sinks;
            this.checkpoint = checkpoint;
        }

        @Override
        public void accept(byte[] part) {
            pending.writeBytes(part);
            if (pending.size() < neededBytes) {
                return;
            }
            ByteBuffer in = ByteBuffer.wrap(pending.toByteArray());
            while ((neededBytes = nextRecordBytes(in)) <= in.remaining()) {
                decode(new JuteReader(in.slice(in.position() + PREFIX_BYTES, (int) neededBytes - PREFIX_BYTES)));
                in.position(in.position() + (int) neededBytes);
            }
            pending.reset();
            pending.write(in.array(), in.position(), in.remaining());
        }

        private static long nextRecordBytes(ByteBuffer in) {
            if (in.remaining() < PREFIX_BYTES) {
                return PREFIX_BYTES;
            }
            return in.get(in.position()) == HistoryCodec.RECORD
                    ? PREFIX_BYTES + Integer.toUnsignedLong(in.getInt(in.position() + 1))
                    : Long.MAX_VALUE;
        }

        private void decode(JuteReader in) {
            checkpoint.run();
            switch (in.readByte()) {
                case BEGIN -> sink = sinks.apply(in);
                case ZNODE -> Objects.requireNonNull(sink).znode(HistoryCodec.readZnode(in));
                case TRANSACTION -> Objects.requireNonNull(sink).transaction(TxnCodec.read(in));
                case NEARBY_DELETE ->
                    Objects.requireNonNull(sink).nearbyDelete(in.readLong(), in.readRequiredString(), in.readLong());
                default -> throw new WireFormatException("unknown record in a history response");
            }
        }

        /** Returns the last sink, or {@code null} if the response had no records. */
        @Nullable
        T sink() {
            return sink;
        }

        byte[] rest() {
            return pending.toByteArray();
        }
    }
}
