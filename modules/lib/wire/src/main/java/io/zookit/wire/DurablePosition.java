package io.zookit.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is known to have been in the log. It is stored outside the log, so that it reveals a log file that was shortened,
 * deleted or replaced by an older copy. The stored form is one line of hexadecimal numbers: the format version, then the
 * components in order.
 *
 * <p>A running member does not update the end of the log. That end applies only while the accepted epoch is unchanged, because a server
 * that ignores this value, such as Apache ZooKeeper, may have truncated the log in a later epoch.
 *
 * @param lastZxid a lower bound for the end of the history, or 0
 * @param acceptedEpoch the accepted epoch when {@code lastZxid} was recorded
 * @param unconfirmed whether the data was copied from one member and has not been compared with that of the others
 * @param epochEnds the last zxid of recent epochs, oldest first. Zxids alone do not show that the end of an epoch is missing
 */
public record DurablePosition(long lastZxid, long acceptedEpoch, boolean unconfirmed, List<Long> epochEnds) {
    public static final DurablePosition UNKNOWN = new DurablePosition(0, 0, false, List.of());

    private static final int HEX = 16;
    private static final long VERSION = 1;
    private static final int FIXED_FIELDS = 4;
    private static final int EPOCHS_MAX = 64;

    /** Returns {@link #UNKNOWN} for any text that is not in this format version. */
    public static DurablePosition parse(String text) {
        if (!text.matches("1( [0-9a-f]{1,16}){3,100}")) {
            return UNKNOWN;
        }
        List<Long> numbers = Stream.of(text.split(" ", -1))
                .map(number -> Long.parseUnsignedLong(number, HEX))
                .toList();
        return new DurablePosition(
                numbers.get(1), numbers.get(2), numbers.get(3) != 0, numbers.subList(FIXED_FIELDS, numbers.size()));
    }

    public String text() {
        return Stream.concat(Stream.of(VERSION, lastZxid, acceptedEpoch, unconfirmed ? 1L : 0L), epochEnds.stream())
                .map(Long::toHexString)
                .collect(Collectors.joining(" "));
    }

    public DurablePosition withEnd(long zxid, long epoch) {
        return new DurablePosition(zxid, epoch, unconfirmed, epochEnds);
    }

    public DurablePosition withUnconfirmed(boolean value) {
        return new DurablePosition(lastZxid, acceptedEpoch, value, epochEnds);
    }

    public DurablePosition withEpochEnd(long zxid) {
        List<Long> ends =
                new ArrayList<>(epochEnds.subList(Math.max(0, epochEnds.size() + 1 - EPOCHS_MAX), epochEnds.size()));
        ends.add(zxid);
        return new DurablePosition(lastZxid, acceptedEpoch, unconfirmed, List.copyOf(ends));
    }

    // Written by hand because the first call of a record's generated equals or hashCode takes 20 ms or more.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DurablePosition that
                && lastZxid == that.lastZxid
                && acceptedEpoch == that.acceptedEpoch
                && unconfirmed == that.unconfirmed
                && epochEnds.equals(that.epochEnds);
    }

    @Override
    public int hashCode() {
        return Objects.hash(lastZxid, acceptedEpoch, unconfirmed, epochEnds);
    }

    public boolean exceeds(long zxid) {
        return lastZxid > zxid || epochEnds.stream().anyMatch(end -> end > zxid);
    }

    public DurablePosition upTo(long zxid) {
        return new DurablePosition(
                Math.min(lastZxid, zxid),
                acceptedEpoch,
                unconfirmed,
                epochEnds.stream().filter(end -> end <= zxid).toList());
    }
}
