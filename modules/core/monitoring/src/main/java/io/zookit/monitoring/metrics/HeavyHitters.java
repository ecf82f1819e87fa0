package io.zookit.monitoring.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the keys with the largest sums among any number of keys, in bounded memory. Implements the Space-Saving
 * algorithm (Metwally, Agrawal, El Abbadi: Efficient computation of frequent and top-k elements in data streams, 2005):
 * a key without a counter takes over the smallest counter, inherits its sum, and records that sum as its maximum error.
 *
 * <p>Every key whose sum exceeds the total divided by the number of counters has a counter. The reported sum of a key
 * never exceeds its true sum.
 *
 * @param <K> the key type
 */
public final class HeavyHitters<K> {
    private final int countersMax;
    private final Map<K, Counter<K>> byKey;
    /** A binary min-heap, ordered by sum. */
    private final List<Counter<K>> heap;

    /**
     * Creates an empty tracker.
     *
     * @param countersMax the maximum number of keys tracked at a time
     */
    public HeavyHitters(int countersMax) {
        this.countersMax = countersMax;
        this.byKey = new HashMap<>();
        this.heap = new ArrayList<>();
    }

    private static final class Counter<K> {
        private K key;
        private long sum;
        private long error;
        private int place;

        Counter(K key, int place) {
            this.key = key;
            this.place = place;
        }
    }

    /**
     * A key and its sum.
     *
     * @param sum a lower bound of the true sum
     */
    public record Hit<K>(K key, long sum) {}

    /** Adds to the sum of a key. */
    public void add(K key, long weight) {
        Counter<K> counter = byKey.get(key);
        if (counter == null) {
            counter = heap.size() < countersMax ? another(key) : smallest(key);
            byKey.put(key, counter);
        }
        counter.sum += weight;
        sink(counter);
    }

    private Counter<K> another(K key) {
        Counter<K> counter = new Counter<>(key, heap.size());
        heap.add(counter);
        rise(counter);
        return counter;
    }

    private Counter<K> smallest(K key) {
        Counter<K> counter = heap.get(0);
        byKey.remove(counter.key);
        counter.key = key;
        counter.error = counter.sum;
        return counter;
    }

    /** Sifts a counter up. A new counter has a sum of 0 and therefore moves to the root. */
    private void rise(Counter<K> counter) {
        while (counter.place > 0 && heap.get((counter.place - 1) / 2).sum > counter.sum) {
            swap(counter, heap.get((counter.place - 1) / 2));
        }
    }

    private void sink(Counter<K> counter) {
        while (true) {
            int left = 2 * counter.place + 1;
            if (left >= heap.size()) {
                return;
            }
            boolean hasSmallerRight = left + 1 < heap.size() && heap.get(left + 1).sum < heap.get(left).sum;
            Counter<K> below = heap.get(hasSmallerRight ? left + 1 : left);
            if (below.sum >= counter.sum) {
                return;
            }
            swap(counter, below);
        }
    }

    private void swap(Counter<K> one, Counter<K> other) {
        int place = one.place;
        one.place = other.place;
        other.place = place;
        heap.set(one.place, one);
        heap.set(other.place, other);
    }

    /** Returns all keys whose guaranteed sum is positive, largest sum first. */
    public List<Hit<K>> hits() {
        return heap.stream()
                .filter(counter -> counter.sum > counter.error)
                .map(counter -> new Hit<>(counter.key, counter.sum - counter.error))
                .sorted(Comparator.comparingLong((Hit<K> hit) -> hit.sum()).reversed())
                .toList();
    }
}
