package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Documents;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** Evaluates the rules of Istio's AuthorizationPolicy in the namespace prod, as its ztunnel does. Fails on a field that it does not model. */
record MeshPolicy(List<Map<String, Object>> rules) {
    static MeshPolicy of(Chart chart) {
        Object spec = Documents.at(chart.resource("AuthorizationPolicy", ""), "spec");
        assertEquals("DENY", Documents.text(spec, "action"));
        return new MeshPolicy(Documents.list(spec, "rules"));
    }

    /** @param principal the client's identity; empty outside the mesh */
    boolean denies(String principal, String address, int port) {
        Predicate<String> isPrincipal = pattern -> !principal.isEmpty()
                && (pattern.startsWith("*") ? principal.endsWith(pattern.substring(1)) : principal.equals(pattern));
        Map<String, Predicate<String>> attributes = Map.of(
                "principals", isPrincipal,
                "source.principal", isPrincipal,
                "serviceaccounts", name -> principal.endsWith("/ns/prod/sa/" + name),
                "source.ip", block -> contains(block, address),
                "ports", number -> Integer.parseInt(number) == port);
        return rules.stream()
                .anyMatch(rule -> anyMatches(rule, "to", "operation", attributes)
                        && anyMatches(rule, "from", "source", attributes)
                        && (!rule.containsKey("when")
                                || Documents.list(rule, "when").stream().allMatch(when -> holds(when, attributes))));
    }

    private static boolean anyMatches(
            Object rule, String clause, String key, Map<String, Predicate<String>> attributes) {
        return Documents.list(rule, clause).stream()
                .anyMatch(entry -> Documents.map(Documents.at(entry, key)).entrySet().stream()
                        .allMatch(field -> matches(
                                field.getKey(),
                                field.getValue(),
                                attribute(field.getKey().replaceFirst("^not", ""), attributes))));
    }

    private static boolean holds(Map<String, Object> condition, Map<String, Predicate<String>> attributes) {
        return condition.entrySet().stream()
                .filter(field -> !field.getKey().equals("key"))
                .allMatch(field -> matches(
                        field.getKey(), field.getValue(), attribute(Documents.text(condition, "key"), attributes)));
    }

    private static Predicate<String> attribute(String name, Map<String, Predicate<String>> attributes) {
        return Objects.requireNonNull(attributes.get(name.toLowerCase(Locale.ROOT)), name);
    }

    private static boolean matches(String field, Object values, Predicate<String> attribute) {
        return ((List<?>) values).stream().map(String.class::cast).anyMatch(attribute) != field.startsWith("not");
    }

    private static boolean contains(String block, String address) {
        String[] parts = block.split("/", 2);
        return (number(parts[0]) ^ number(address)) >>> (Integer.SIZE - Integer.parseInt(parts[1])) == 0;
    }

    private static int number(String address) {
        return ByteBuffer.wrap(Inet4Address.ofLiteral(address).getAddress()).getInt();
    }
}
