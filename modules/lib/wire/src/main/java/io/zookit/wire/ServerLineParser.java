package io.zookit.wire;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Parses the value of a {@link ServerLine}. Several addresses are separated by {@code |}, and the role may follow any of
 * them. Whitespace around a field is ignored and so, as in ZooKeeper, is a trailing separator.
 */
final class ServerLineParser {
    private static final String FORM =
            "expected host:quorumPort:electionPort[:participant|observer][;[clientHost:]clientPort[;[clientHost:]securePort]].";

    private ServerLineParser() {}

    static ServerLine parse(long id, String value) {
        List<String> sections = split(value, ";");
        if (sections.size() > 3) {
            throw new MembershipFormatException(FORM);
        }
        List<ServerLine.Address> addresses = new ArrayList<>();
        Set<Boolean> roles = new HashSet<>();
        for (String address : split(sections.get(0), "\\|")) {
            List<String> fields = fields(address);
            if (fields.size() == 2) {
                throw new MembershipFormatException("the election port is missing. " + FORM);
            }
            if (fields.size() < 3 || fields.size() > 4 || fields.contains("")) {
                throw new MembershipFormatException(FORM);
            }
            addresses.add(new ServerLine.Address(fields.get(0), port(fields.get(1)), port(fields.get(2))));
            if (fields.size() == 4) {
                roles.add(isVoter(fields.get(3)));
            }
        }
        if (roles.size() > 1) {
            throw new MembershipFormatException("all addresses of a server must have the same role.");
        }
        return new ServerLine(id, addresses, !roles.contains(false), clientText(sections, 1), clientText(sections, 2));
    }

    private static String clientText(List<String> sections, int index) {
        return index < sections.size()
                ? client(sections.get(index)).map(Endpoint::toString).orElse("")
                : "";
    }

    /** Parses {@code [host:]port}. Returns empty for an empty text. */
    static Optional<Endpoint> client(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        List<String> fields = fields(text);
        int last = fields.size() - 1;
        String host = String.join(":", fields.subList(0, last));
        // A stored membership can contain an IPv6 client address without brackets.
        if (last > 1 && (last == 2 || !host.matches("[0-9a-fA-F:.]+(%.+)?"))) {
            throw new MembershipFormatException(FORM);
        }
        return Optional.of(new Endpoint(host.isEmpty() ? "0.0.0.0" : host, port(fields.get(last))));
    }

    /** Splits text at colons. The first field may be an IPv6 address in brackets, which are removed. */
    private static List<String> fields(String text) {
        if (!text.startsWith("[")) {
            return split(text, ":");
        }
        int end = text.indexOf("]:");
        if (end < 2) {
            throw new MembershipFormatException("an IPv6 address is written as [address]:port. " + FORM);
        }
        List<String> fields = split(text.substring(end + 2), ":");
        fields.addFirst(text.substring(1, end));
        return fields;
    }

    /** Returns the stripped parts of a text without the empty ones at its end, but at least one. */
    static List<String> split(String text, String separator) {
        List<String> parts = new ArrayList<>();
        for (String part : text.split(separator, -1)) {
            parts.add(part.strip());
        }
        while (parts.size() > 1 && parts.getLast().isEmpty()) {
            parts.removeLast();
        }
        return parts;
    }

    private static int port(String text) {
        int port;
        try {
            port = Integer.parseInt(text);
        } catch (NumberFormatException notANumber) {
            port = -1;
        }
        if (port < 0 || port > Endpoint.PORT_MAX) {
            throw new MembershipFormatException(text + " is not a port number. " + FORM);
        }
        return port;
    }

    private static boolean isVoter(String role) {
        return switch (role.toLowerCase(Locale.ROOT)) {
            case "participant" -> true;
            case "observer" -> false;
            default -> throw new MembershipFormatException(role + " is not a role: expected participant or observer.");
        };
    }
}
