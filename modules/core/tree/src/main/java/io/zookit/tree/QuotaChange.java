package io.zookit.tree;

import org.jspecify.annotations.Nullable;

/** A change in a quota's usage, in znodes and bytes. */
record QuotaChange(String path, long count, long bytes) {
    static final QuotaChange NONE = new QuotaChange("", 0, 0);

    QuotaChange plus(QuotaChange other) {
        return new QuotaChange(path, count + other.count, bytes + other.bytes);
    }

    /**
     * Returns the difference, or {@code null} if it is zero, so that a map's merge or compute method removes the entry.
     */
    @Nullable
    QuotaChange minus(QuotaChange other) {
        QuotaChange left = new QuotaChange(other.path, count - other.count, bytes - other.bytes);
        return left.count == 0 && left.bytes == 0 ? null : left;
    }
}
