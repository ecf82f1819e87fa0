package io.zookit.pipeline.member.state;

import io.zookit.spi.consensus.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * Holds the attributes (key-value pairs) that this server publishes to the other members, and the latest reports about
 * all members. The consensus plugin accepts only the complete set of attributes, so this class merges those of all
 * components.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class MemberAttributes {
    private final Consumer<Map<String, String>> publisher;
    private final Map<String, String> own = new ConcurrentSkipListMap<>();
    private final List<Consumer<List<MemberReport>>> listeners = new ArrayList<>();
    private List<MemberReport> reports = List.of();
    private boolean started;

    /**
     * Creates an empty set of attributes.
     *
     * @param publisher passes the attributes to the consensus; not called before the first reports show that the consensus has started
     */
    public MemberAttributes(Consumer<Map<String, String>> publisher) {
        this.publisher = publisher;
    }

    /** Sets an attribute of this server. Each change is sent to every member, so attributes should change rarely. */
    public void put(String key, String value) {
        if (!value.equals(own.put(key, value)) && started) {
            publisher.accept(own());
        }
    }

    /** Removes an attribute of this server, if it is set. */
    public void remove(String key) {
        if (own.remove(key) != null && started) {
            publisher.accept(own());
        }
    }

    /** Returns a copy of this server's attributes. Thread-safe. */
    public Map<String, String> own() {
        return Map.copyOf(own);
    }

    /** Returns whether this server has set an attribute. */
    public boolean has(String key) {
        return own.containsKey(key);
    }

    /** Returns the latest report about each member, including this server, or an empty list before the first role. */
    public List<MemberReport> reports() {
        return reports;
    }

    /** Adds a listener that receives the reports whenever they change. */
    public void onReports(Consumer<List<MemberReport>> listener) {
        listeners.add(listener);
    }

    /** Stores the reports that the consensus has delivered. */
    public void reported(List<MemberReport> members) {
        reports = List.copyOf(members);
        if (!started) {
            started = true;
            if (!own.isEmpty()) {
                publisher.accept(own());
            }
        }
        listeners.forEach(listener -> listener.accept(reports));
    }
}
