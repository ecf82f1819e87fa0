package io.zookit.history;

import io.zookit.spi.storage.HistoryException;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A call of {@link HistoryQueries} that is sent to a server. The parameters that its method lacks are ignored.
 *
 * @param moment the only moment of the method, or the last one of {@link Method#CHANGES}
 * @param number the pause of a deletion in milliseconds, or the size of a page of changes in bytes
 * @param acceptsRecords whether the response may be a {@link RecordStream}. Release 1.4.0 neither sends nor reads this field
 */
record HistoryRequest(
        Method method,
        boolean recursive,
        @Nullable Moment since,
        @Nullable Moment moment,
        long number,
        boolean acceptsRecords) {
    /** The methods of {@link HistoryQueries}, and {@link RemoteHistory#lags}. Their names are part of the protocol. */
    enum Method {
        RANGE,
        END,
        LAG,
        CONTAINS,
        CHANGES,
        /** A later page of {@link #CHANGES}. */
        MORE_CHANGES,
        READ,
        LAST_DELETION,
        DELETIONS,
        RANKED_DELETIONS,
        DELETION,
        DELETED_SINCE
    }

    HistoryRequest(Method method, @Nullable Moment moment, long number) {
        this(method, false, null, moment, number, false);
    }

    byte[] encode() {
        JuteWriter out = new JuteWriter(64);
        out.writeString(method.name());
        out.writeBoolean(recursive);
        write(out, since);
        write(out, moment);
        out.writeLong(number);
        out.writeBoolean(acceptsRecords);
        return out.toByteArray();
    }

    private static void write(JuteWriter out, @Nullable Moment moment) {
        out.writeBoolean(moment != null);
        if (moment != null) {
            out.writeLong(moment.value());
            out.writeBoolean(moment.isTime());
        }
    }

    static HistoryRequest decode(byte[] bytes) {
        JuteReader in = JuteReader.of(bytes);
        String name = in.readRequiredString();
        Method method = Stream.of(Method.values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new HistoryException(
                        HistoryException.Reason.INVALID, "The server's version does not support this query."));
        return new HistoryRequest(
                method,
                in.readBoolean(),
                readMoment(in),
                readMoment(in),
                in.readLong(),
                in.remaining() > 0 && in.readBoolean());
    }

    private static @Nullable Moment readMoment(JuteReader in) {
        return in.readBoolean() ? new Moment(in.readLong(), in.readBoolean()) : null;
    }

    Moment requiredMoment() {
        if (moment == null) {
            throw new HistoryException(HistoryException.Reason.INVALID, "The query lacks a zxid or a time.");
        }
        return moment;
    }
}
