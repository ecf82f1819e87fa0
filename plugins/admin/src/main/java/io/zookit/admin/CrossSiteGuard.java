package io.zookit.admin;

import io.zookit.http.HttpRequest;
import io.zookit.spi.Settings;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects cross-site requests, which a browser sends on behalf of another website. Most commands need no password, so
 * other sites must not be able to run them through a browser that can reach the port. Non-browser clients are
 * unaffected.
 */
final class CrossSiteGuard {
    /** Matches {@code localhost} and IP addresses, which another site cannot use as its host name. */
    private static final Pattern OWN_NAME =
            Pattern.compile("(localhost|[0-9.]+|\\[[0-9a-fA-F:.]+])(:[0-9]+)?", Pattern.CASE_INSENSITIVE);

    private static final Pattern NAME = Pattern.compile("[a-z0-9_-]+(\\.[a-z0-9_-]+)*");

    private static final Pattern AUTHORITY = Pattern.compile("https?://([^/]+)/");

    private final Set<String> names;

    /**
     * Creates a guard that accepts these host names in addition to {@code localhost} and IP addresses.
     *
     * @param names the host names, in lower case and without a port
     */
    CrossSiteGuard(Set<String> names) {
        this.names = names;
    }

    /**
     * Creates a guard for the host names in the settings.
     *
     * @throws io.zookit.spi.SettingException if an entry is not a host name
     */
    static CrossSiteGuard of(Settings settings) {
        Set<String> names = Arrays.stream(settings.text("hostNames").orElse("").split(",", -1))
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        if (!names.stream().allMatch(name -> NAME.matcher(name).matches())) {
            throw settings.invalid("hostNames", "expected host names without a port, separated by commas");
        }
        return new CrossSiteGuard(names);
    }

    /**
     * Returns whether another site could read or embed the response. Following a link from another site is allowed.
     *
     * @param local whether the port is bound to loopback, where an unknown host name indicates DNS rebinding
     */
    boolean isForeign(HttpRequest request, boolean local) {
        boolean embedded = request.header("sec-fetch-site")
                        .filter("cross-site"::equals)
                        .isPresent()
                && request.header("sec-fetch-mode").filter("navigate"::equals).isEmpty();
        return embedded || (local && !hasKnownHost(request));
    }

    /**
     * Returns whether a request may change state. That is allowed if the request comes from a non-browser client, if
     * the user typed the URL, or if the user followed a link on a page that this port serves.
     */
    boolean mayChangeState(HttpRequest request) {
        Optional<String> site = request.header("sec-fetch-site");
        if (site.isPresent()) {
            return hasKnownHost(request)
                    && (site.get().equals("same-origin") || site.get().equals("none"));
        }
        // Browsers send Sec-Fetch-* headers only to localhost and over TLS. Without those headers, require a referrer
        // from this port. A missing referrer is rejected, because a page of another site can suppress its referrer.
        return !isBrowser(request) || (hasKnownHost(request) && hasOwnReferrer(request));
    }

    /**
     * Returns whether a request comes from a browser. A Mozilla user agent is not sufficient, because PowerShell sends
     * one too; the Accept-Language header, which PowerShell omits, must also be present. A web page cannot remove
     * either header without a CORS preflight.
     */
    private static boolean isBrowser(HttpRequest request) {
        return request.header("origin").isPresent()
                || (request.header("user-agent").orElse("").startsWith("Mozilla/")
                        && request.header("accept-language").isPresent());
    }

    private boolean hasOwnReferrer(HttpRequest request) {
        Matcher referrer = AUTHORITY.matcher(request.header("referer").orElse(""));
        return referrer.lookingAt()
                && (referrer.group(1).equalsIgnoreCase(request.header("host").orElse(""))
                        || isNamed(referrer.group(1)));
    }

    private boolean hasKnownHost(HttpRequest request) {
        return request.header("host")
                .map(host -> OWN_NAME.matcher(host).matches() || isNamed(host))
                .orElse(true);
    }

    private boolean isNamed(String host) {
        return names.contains(host.replaceFirst(":[0-9]+$", "").toLowerCase(Locale.ROOT));
    }
}
