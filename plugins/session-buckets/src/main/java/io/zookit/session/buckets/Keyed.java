package io.zookit.session.buckets;

/** An element of a {@code LongTable} that holds its own key. */
abstract class Keyed {
    final long key;

    Keyed(long key) {
        this.key = key;
    }
}
