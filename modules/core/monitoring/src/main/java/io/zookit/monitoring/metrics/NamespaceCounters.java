package io.zookit.monitoring.metrics;

/**
 * Byte counts per namespace, which is the first element of a path: {@code app} for {@code /app/lock}. Long names are
 * truncated. Not thread-safe.
 */
public final class NamespaceCounters implements MetricRegistry.Source {
    private final String metric;
    private final KeyedSummaries summaries = new KeyedSummaries();
    /** Caches the last namespace, because consecutive requests usually share it. */
    private String lastName = "";

    private Summary last = new Summary();

    /** @param metric the name under which the counts are reported */
    public NamespaceCounters(String metric) {
        this.metric = metric;
    }

    /**
     * Records a request for a znode.
     *
     * @param path the znode's path; the root belongs to no namespace and is ignored
     */
    public void add(String path, long bytes) {
        int end = path.indexOf('/', 1);
        int length = (end < 0 ? path.length() : end) - 1;
        if (length <= 0) {
            return;
        }
        if (length != lastName.length() || !path.startsWith(lastName, 1)) {
            lastName = ShortKey.of(path, 1, 1 + length);
            last = summaries.of(lastName);
        }
        last.add(bytes);
    }

    @Override
    public void reset() {
        summaries.reset();
        lastName = "";
    }

    @Override
    public void writeTo(Measurements measurements) {
        measurements.put(metric, summaries.values());
    }
}
