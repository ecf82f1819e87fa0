package io.zookit.benchmarks;

/** An unbounded sequence of znodes in which each parent precedes its children, so that every prefix is a tree. */
interface TreeShape {
    /** Returns the path of the znode at an index. */
    String path(int index);

    /** Returns the data length of the znode at an index. */
    int valueBytes(int index);

    /**
     * Returns the shape that {@code --shape} selects.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    static TreeShape named(String name) {
        return switch (name) {
            case "flat" -> new Flat(LoadPaths.ROOT, 32);
            case "clickhouse" -> new ClickHouseShape();
            default -> throw new IllegalArgumentException("--shape takes flat or clickhouse, not '" + name + "'");
        };
    }

    /** A root, then its directories, then leaves of 100 bytes that are assigned to the directories round-robin. */
    record Flat(String root, int directories) implements TreeShape {
        @Override
        public String path(int index) {
            if (index == 0) {
                return root;
            }
            // The offsets give the names a fixed length without the cost of formatting.
            int directory = 1_000 + (index - 1) % directories;
            return index <= directories
                    ? root + "/" + directory
                    : root + "/" + directory + "/" + (1_000_000_000L + index);
        }

        @Override
        public int valueBytes(int index) {
            return index <= directories ? 0 : 100;
        }
    }
}
