package io.zookit.pipeline.member.peer;

import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.spi.consensus.MemberReport;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the settings that must be equal on all members. For each one, a member publishes the value that it uses, followed by any others that it
 * accepts during a rolling change. Members that do not publish a setting are not compared.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class SharedSettings {
    private static final Logger LOG = LoggerFactory.getLogger(SharedSettings.class);
    private static final String PREFIX = "shared.";

    private static final String AUTH = "plugin.auth";

    /** The schemes that other keys add to {@code plugin.auth}, which an operator may never have set. */
    private static final Map<String, String> IMPLIED_BY = Map.of("x509", "a TLS client port", "sasl", "a JAAS file");

    private final Map<String, List<String>> own;
    private @Nullable String differences;

    /** @param own the values of each key, without secrets or spaces */
    public SharedSettings(Map<String, List<String>> own, MemberAttributes attributes) {
        this.own = Map.copyOf(own);
        own.forEach((key, values) -> attributes.put(PREFIX + key, String.join(" ", values)));
        attributes.onReports(this::reported);
    }

    /** Names the keys in which connected members differ from this one, and those members. Returns {@code null} if there are none. */
    public @Nullable String differences() {
        return differences;
    }

    /** Returns this server's value of a key, or {@code null} if it shares none, as a shadow does. */
    public @Nullable String ownValue(String key) {
        return own.containsKey(key) ? own.get(key).get(0) : null;
    }

    private void reported(List<MemberReport> members) {
        SortedMap<String, SortedSet<Long>> found = new TreeMap<>();
        SortedSet<String> remedies = new TreeSet<>();
        for (MemberReport member : members) {
            own.forEach((key, values) -> {
                String published = member.attributes().get(PREFIX + key);
                if (member.connected() && published != null && !agree(values, List.of(published.split(" ", -1)))) {
                    found.computeIfAbsent(key, absent -> new TreeSet<>()).add(member.id());
                    if (key.equals(AUTH)) {
                        remedies.addAll(impliedSchemeRemedies(values.get(0), published));
                    }
                }
            });
        }
        String text = found.entrySet().stream()
                .map(each -> each.getKey() + " (server" + (each.getValue().size() > 1 ? "s " : " ")
                        + each.getValue().stream().map(String::valueOf).collect(Collectors.joining(", ")) + ")")
                .collect(Collectors.joining(", ", "", String.join("", remedies)));
        if (!text.isEmpty() && !text.equals(differences)) {
            LOG.warn("Other members differ from this one in {}. Use the same settings on all members", text);
        }
        differences = text.isEmpty() ? null : text;
    }

    /** Returns a clause for each implied scheme that only one of two sets, such as {@code [ip,x509]}, contains. */
    private static List<String> impliedSchemeRemedies(String first, String second) {
        return IMPLIED_BY.entrySet().stream()
                .filter(scheme -> contains(first, scheme.getKey()) != contains(second, scheme.getKey()))
                .map(scheme -> "; " + scheme.getValue() + " enables the scheme " + scheme.getKey() + ", so add it to "
                        + AUTH + " on members without one")
                .toList();
    }

    private static boolean contains(String set, String name) {
        return List.of(set.split("[\\[,\\]]", -1)).contains(name);
    }

    private static boolean agree(List<String> first, List<String> second) {
        return first.contains(second.get(0)) && second.contains(first.get(0));
    }
}
