package io.zookit.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * A synthetic tree that resembles the metadata of replicated ClickHouse tables. Four fifths of the znodes belong to tables
 * whose directories have 1 to 100 children. The others are the deduplication blocks of one table, in a single directory.
 * On average, a path has about 115 bytes and a value about 50.
 */
final class ClickHouseShape implements TreeShape {
    private static final String TABLES = "/clickhouse/tables";
    private static final List<String> TOP = List.of("/clickhouse", TABLES);
    private static final String SHARD = "/shard-01";
    private static final int PART_NAME_BYTES = 22;

    /** The znodes of each table. In a path, {@code @} is replaced by a number that depends on the table. */
    private final List<Entry> entries = new ArrayList<>();

    private final String largeDirectory = table(0) + SHARD + "/async_blocks/";
    private final int period;

    /** A znode, with its path relative to the table. A path that ends with a slash is completed with a block id. */
    private record Entry(String path, int valueBytes) {}

    ClickHouseShape() {
        entries.add(new Entry("", 0));
        add("", 0, "", "/async_blocks", "/block_numbers", "/blocks", "/log", "/mutations", "/replicas", "/zero_copy");
        add("/", 300, "metadata", "columns");
        add("/block_numbers/", 0, "202401", "202402", "202403");
        for (int number = 0; number < 100; number++) {
            add("/blocks/", PART_NAME_BYTES, "");
        }
        for (int number = 10; number < 30; number++) {
            add("/log/", 180, "log-0000@" + number);
        }
        for (int replica = 0; replica < 3; replica++) {
            String path = "/replicas/chi-analytics-0-" + replica;
            add(path, 0, "", "/flags", "/parts", "/queue");
            add(path, 8, "/is_lost", "/log_pointer", "/metadata_version", "/mutation_pointer");
            add(path, 300, "/metadata", "/columns");
            for (int number = 10; number < 50; number++) {
                add(path + "/parts/", 80, part(number));
            }
        }
        for (int number = 10; number < 20; number++) {
            add("/zero_copy/" + part(number), 0, "", "/blob-@", "/blob-@/chi-analytics-0-0");
        }
        period = entries.size() * 5 / 4;
    }

    @Override
    public String path(int index) {
        if (index < TOP.size()) {
            return TOP.get(index);
        }
        int table = (index - TOP.size()) / period;
        int entry = (index - TOP.size()) % period;
        if (entry >= entries.size()) {
            return largeDirectory + blockId(index);
        }
        String path = table(table) + entries.get(entry).path.replace("@", Integer.toString(1_000 + table % 9_000));
        return path.endsWith("/") ? path + blockId(index) : path;
    }

    @Override
    public int valueBytes(int index) {
        if (index < TOP.size()) {
            return 0;
        }
        int entry = (index - TOP.size()) % period;
        return entry < entries.size() ? entries.get(entry).valueBytes : PART_NAME_BYTES;
    }

    private void add(String prefix, int valueBytes, String... suffixes) {
        for (String suffix : suffixes) {
            entries.add(new Entry(SHARD + prefix + suffix, valueBytes));
        }
    }

    private static String part(int number) {
        return "202403_@" + number + "_@" + number + "_0";
    }

    private static String table(int number) {
        SplittableRandom random = new SplittableRandom(number);
        return TABLES + "/" + new UUID(random.nextLong(), random.nextLong());
    }

    private static String blockId(int index) {
        SplittableRandom random = new SplittableRandom(index);
        return "202403_" + (random.nextLong() >>> 1) + "_" + (random.nextLong() >>> 1);
    }
}
