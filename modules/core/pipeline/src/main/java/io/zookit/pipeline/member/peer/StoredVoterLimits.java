package io.zookit.pipeline.member.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.integrity.StoredValues;
import io.zookit.operation.DataLimit.Budget;
import io.zookit.spi.storage.ValueStore;
import io.zookit.tree.HeapLayout;
import io.zookit.wire.StoredValue;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * Keeps the data limits of the voters in the value {@code voterLimits}, so that the limit of a voter that is down survives
 * restarts of the others. Each line has a server id, its limit, its reserve, its region size, and whether it compresses references.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class StoredVoterLimits {
    private static final String LINE = "(-?[0-9]{1,18} ){4}(true|false)";

    private final ValueStore values;
    private final Executor background;
    private SortedMap<Long, Budget> limits = new TreeMap<>();

    /**
     * Reads the stored limits. A damaged value counts as absent, because the voters report their limits again.
     *
     * @param background runs the writes, in order
     */
    public StoredVoterLimits(ValueStore values, Executor background) {
        this.values = values;
        this.background = background;
        byte[] stored = StoredValues.ifIntact(values, StoredValue.VOTER_LIMITS.key());
        for (String line : stored == null
                ? List.<String>of()
                : new String(stored, UTF_8).lines().toList()) {
            if (line.matches(LINE)) {
                String[] fields = line.split(" ", -1);
                HeapLayout layout = new HeapLayout(Boolean.parseBoolean(fields[4]), Long.parseLong(fields[3]));
                limits.put(
                        Long.parseLong(fields[0]),
                        new Budget(Long.parseLong(fields[1]), layout, Long.parseLong(fields[2])));
            }
        }
    }

    SortedMap<Long, Budget> limits() {
        return limits;
    }

    /** Stores the limits, unless they are unchanged. */
    void save(SortedMap<Long, Budget> current) {
        if (current.equals(limits)) {
            return;
        }
        limits = current;
        StringBuilder text = new StringBuilder();
        current.forEach((id, budget) -> text.append(id + " " + budget.bytes() + " " + budget.reserveBytes() + " "
                + budget.layout().regionBytes() + " " + budget.layout().compressedReferences() + "\n"));
        background.execute(
                () -> values.put(StoredValue.VOTER_LIMITS.key(), text.toString().getBytes(UTF_8)));
    }
}
