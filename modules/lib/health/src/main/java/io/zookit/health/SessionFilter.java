package io.zookit.health;

import io.zookit.model.Zxid;
import java.net.Inet6Address;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tests whether a text contains a filter, ignoring case. A session id or an IP address also matches as the server spells it. */
public final class SessionFilter implements Predicate<String> {
    /** An address as Java and the logs print it, which may follow a slash and have a port. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:[\\w.-]*/)?(?:\\[([0-9a-f:.]+)(?:%\\w+)?]|([0-9.]{7,15})|([0-9a-f.]*:[0-9a-f.]*:[0-9a-f:.]*))(:[0-9]+)?");

    private final Set<String> spellings = new HashSet<>();

    /** Creates a filter. An empty one matches everything. */
    public SessionFilter(String filter) {
        String text = filter.strip().toLowerCase(Locale.ROOT);
        spellings.add(text.matches("/.+/") ? text.substring(0, text.length() - 1) : text);
        // A short number is a port or a part of an id.
        if (text.matches("0x0[0-9a-f]{1,15}|0[0-9a-f]{15}|-?[0-9]{12,20}")) {
            addIds(text);
        }
        Matcher address = ADDRESS.matcher(text);
        if (address.matches()) {
            String port = address.group(4) == null ? "" : address.group(4);
            if (address.group(2) != null) {
                spellings.add(address.group(2) + port);
            } else {
                addIpv6(address.group(1) != null ? address.group(1) : address.group(3), port);
            }
        }
    }

    private void addIds(String text) {
        try {
            SessionId.candidates(text).forEach(id -> spellings.add(Zxid.text(id)));
        } catch (IllegalArgumentException tooLarge) {
            // The filter is then only text.
        }
    }

    private void addIpv6(String literal, String port) {
        try {
            String host = Inet6Address.ofLiteral(literal).getHostAddress();
            spellings.add(port.isEmpty() ? host : host + (host.contains(":") ? "]" : "") + port);
        } catch (IllegalArgumentException noAddress) {
            // The filter is then only text.
        }
    }

    @Override
    public boolean test(String text) {
        return spellings.stream().anyMatch(text.toLowerCase(Locale.ROOT)::contains);
    }
}
