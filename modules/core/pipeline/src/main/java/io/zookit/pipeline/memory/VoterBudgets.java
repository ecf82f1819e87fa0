package io.zookit.pipeline.memory;

import io.zookit.operation.DataLimit;
import io.zookit.operation.DataLimit.Budget;
import io.zookit.pipeline.ensemble.MemberAttributes;
import io.zookit.pipeline.limits.HeapBudget;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.tree.HeapLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that the data fits into the heap of every voter. Each server publishes its own memory limit for data, and
 * enforces the limits of all voters. The limit of a disconnected voter still applies, because that voter
 * must be able to load the data when it rejoins.
 */
public final class VoterBudgets {
    private static final Logger LOG = LoggerFactory.getLogger(VoterBudgets.class);

    private static final String LIMIT = "data.limitBytes";
    private static final String COMPRESSED = "heap.compressedReferences";
    private static final String REGION = "heap.regionBytes";

    private VoterBudgets() {}

    /**
     * Publishes this server's data limit and keeps {@code limit} up to date: it enforces this server's budget
     * immediately, and the budgets of all voters as their reports arrive.
     */
    public static void connect(HeapBudget heap, MemberAttributes attributes, DataLimit limit) {
        List<Budget> own = heap.dataBytes() == 0 ? List.of() : List.of(new Budget(heap.dataBytes(), heap.layout()));
        if (!own.isEmpty()) {
            attributes.put(LIMIT, Long.toString(heap.dataBytes()));
            attributes.put(COMPRESSED, Boolean.toString(heap.compressedReferences()));
            attributes.put(REGION, Long.toString(heap.regionBytes()));
        }
        limit.budgets(own);
        attributes.onReports(reports -> limit.budgets(budgets(own, reports)));
    }

    private static List<Budget> budgets(List<Budget> own, List<MemberReport> reports) {
        List<Budget> all = new ArrayList<>(own);
        for (MemberReport member : reports) {
            Map<String, String> values = member.attributes();
            if (member.voter() && values.containsKey(LIMIT)) {
                try {
                    HeapLayout layout = new HeapLayout(
                            Boolean.parseBoolean(values.get(COMPRESSED)),
                            Long.parseLong(values.getOrDefault(REGION, "0")));
                    all.add(new Budget(Long.parseLong(values.get(LIMIT)), layout));
                } catch (NumberFormatException invalid) {
                    LOG.warn(
                            "Server {} reported an invalid data limit (limits.dataBytes); ignoring the value",
                            member.id());
                }
            }
        }
        return all;
    }
}
