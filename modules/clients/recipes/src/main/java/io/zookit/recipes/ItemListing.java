package io.zookit.recipes;

import io.zookit.client.Children;
import io.zookit.model.Stat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The items of a queue at one time, oldest first. Consumers remove the names of completed items. Later items have higher
 * numbers, so one listing serves until none of its items is free. Thread-safe.
 *
 * @param zxid the last change of the queue's children that the listing reflects
 * @param missesMax how many completed items one take may probe before a new listing is cheaper
 */
record ItemListing(Queue<String> names, long zxid, int missesMax) {
    private static final int MISSES_MIN = 16;
    /** About this many listed names cost as much as probing one item in a batch. */
    private static final int NAMES_PER_MISS = 4;

    static ItemListing empty() {
        return new ItemListing(new ConcurrentLinkedQueue<>(), 0, 0);
    }

    static ItemListing of(Children children, String prefix) {
        List<String> names = SequentialNames.sorted(children).stream()
                .filter(name -> name.startsWith(prefix))
                .toList();
        return new ItemListing(
                new ConcurrentLinkedQueue<>(names),
                children.stat().pzxid(),
                MISSES_MIN + names.size() / NAMES_PER_MISS);
    }

    /** Returns whether the queue's znode is newer than this listing. Names repeat after a server has removed the empty queue. */
    boolean predates(Stat queue) {
        return queue.czxid() > zxid;
    }
}
