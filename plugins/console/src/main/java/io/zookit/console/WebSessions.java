package io.zookit.console;

import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.regex.Pattern;

/**
 * Maps requests to web sessions. A user has a cookie with an unguessable token, and the credentials stay in server
 * memory. A guest is a browser on the local machine, with the permissions of an anonymous client, if the client ports
 * would admit it. Users and guests are both called <em>visitors</em>. No one else can access znodes.
 *
 * <p>The numbers of users and guests are limited, and the least recently seen are evicted first. Thread-safe.
 */
final class WebSessions implements AutoCloseable {
    static final long IDLE_MILLIS = 30 * 60_000;
    private static final String IDLE_HEADER = "console-idle-millis";
    private static final Pattern POLLS = Pattern.compile(ConsolePages.PATH + "/api/(stats|visitor)");
    private static final int USERS_MAX = 64;
    private static final int GUESTS_MAX = 16;
    private static final int TOKEN_BYTES = 32;

    private final WatchedServer server;
    private final Users users;
    private final boolean allowsWrites;
    private final ServerClock clock;
    private final LoginRateLimiter attempts;
    private final SecureRandom random = new SecureRandom();
    private final SessionCache cache;
    private final IdleSessionReaper reaper;
    // Both guarded by this.
    private final Map<String, Login> logins = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<GuestKey, WebSession> guests = new LinkedHashMap<>(16, 0.75f, true);

    /** The properties that determine a guest's identity on the server. */
    private record GuestKey(InetAddress address, List<X509Certificate> certificates) {}

    /** A user at one address. */
    private record Login(WebSession visitor, InetAddress address) {}

    /**
     *
     * @param allowsWrites whether users may change znodes
     * @param cache the caches of per-visitor state
     * @param threads creates the thread that expires idle visitors
     */
    WebSessions(
            WatchedServer server,
            Users users,
            boolean allowsWrites,
            ServerClock clock,
            SessionCache cache,
            ThreadFactory threads) {
        this.server = server;
        this.users = users;
        this.allowsWrites = allowsWrites;
        this.clock = clock;
        this.attempts = new LoginRateLimiter(clock);
        this.cache = cache;
        this.reaper = new IdleSessionReaper(this::removeIdle, threads);
    }

    /** Whether anyone can log in. */
    boolean canLogIn() {
        return !users.ids().isEmpty();
    }

    /**
     * Returns the visitor that sent a request, or empty if a login is required. Only {@link #reader} and {@link #writer} grant access to znodes,
     * because a guest is also returned while the server starts and cannot check its admission.
     */
    Optional<WebSession> of(PageRequest request) {
        removeIdle();
        Optional<WebSession> visitor = user(request);
        WebSession removed = null;
        if (visitor.isEmpty()
                && PageRequest.isLocal(request.client(), request.headers())
                && server.state()
                        .map(state -> state.guestAccess(request.client()).isPresent())
                        .orElse(true)) {
            synchronized (this) {
                visitor = Optional.of(guest(request.client()));
                removed = guests.size() > GUESTS_MAX ? removeFirst(guests) : null;
            }
        }
        if (removed != null) {
            removed.close();
        }
        if (visitor.isPresent()) {
            reaper.watch();
        }
        return visitor;
    }

    /** Returns the visitor of a request that reads znodes. */
    WebSession reader(PageRequest request) {
        WebSession visitor = of(request).orElseThrow(RefusedException::loginRequired);
        if (visitor.user() == null && visitor.adminAccess(request.client()).isEmpty()) {
            throw new ServerBusyException(server.readiness().reason());
        }
        return visitor;
    }

    /** Returns the visitor of a request that changes znodes. */
    WebSession writer(PageRequest request) {
        return of(request)
                .filter(WebSession::writes)
                .orElseThrow(() -> new RefusedException(
                        RefusedException.FORBIDDEN,
                        "changing znodes requires a login and management.console.writes=true"));
    }

    private synchronized Optional<WebSession> user(PageRequest request) {
        String token = Cookies.token(request);
        Login login = token == null ? null : logins.get(token);
        if (login == null
                || !login.address().equals(request.client().remoteAddress().getAddress())) {
            return Optional.empty();
        }
        long nowMillis = clock.monotonicMillis();
        long idleMillis = Math.min(reportedIdleMillis(request), login.visitor().idleMillis(nowMillis));
        return Optional.of(login.visitor().markUsed(nowMillis - idleMillis));
    }

    /**
     * Returns the time since the user's last input. The page reports it, because it also sends requests by itself: it polls, and reloads what has
     * changed. Without a report, every request but a poll is an activity.
     */
    private static long reportedIdleMillis(PageRequest request) {
        String reported = request.headers().getOrDefault(IDLE_HEADER, "");
        if (reported.matches("[0-9]{1,18}")) {
            return Long.parseLong(reported);
        }
        return POLLS.matcher(request.path()).matches() ? IDLE_MILLIS : 0;
    }

    /**
     * Removes visitors that have been idle for 30 minutes, with their credentials.
     *
     * @return the milliseconds until the next expiry, or {@link IdleSessionReaper#NO_VISITOR} if no visitors remain
     */
    long removeIdle() {
        long nowMillis = clock.monotonicMillis();
        List<WebSession> removed = new ArrayList<>();
        long maxIdle = IdleSessionReaper.NO_VISITOR;
        synchronized (this) {
            logins.values().removeIf(login -> collectIfIdle(login.visitor(), nowMillis, removed));
            guests.values().removeIf(guest -> collectIfIdle(guest, nowMillis, removed));
            for (WebSession each : all()) {
                maxIdle = Math.max(maxIdle, each.idleMillis(nowMillis));
            }
        }
        removed.forEach(WebSession::close);
        return maxIdle == IdleSessionReaper.NO_VISITOR ? IdleSessionReaper.NO_VISITOR : IDLE_MILLIS - maxIdle;
    }

    /** Returns whether a visitor has been idle for too long, and if so, adds it to {@code removed}. */
    private static boolean collectIfIdle(WebSession visitor, long nowMillis, List<WebSession> removed) {
        return visitor.idleMillis(nowMillis) >= IDLE_MILLIS && removed.add(visitor);
    }

    private List<WebSession> all() {
        List<WebSession> all = new ArrayList<>(guests.values());
        logins.values().forEach(login -> all.add(login.visitor()));
        return all;
    }

    private WebSession guest(PeerFacts client) {
        GuestKey key = new GuestKey(client.remoteAddress().getAddress(), client.certificates());
        return guests.computeIfAbsent(key, _ -> new WebSession(server, client, null, false, canLogIn(), cache))
                .markUsed(clock.monotonicMillis());
    }

    private static <T> T removeFirst(Map<?, T> all) {
        Iterator<T> each = all.values().iterator();
        T first = each.next();
        each.remove();
        return first;
    }

    /**
     * Logs a user in.
     *
     * @param credentials {@code user:password}
     * @return the value of the cookie
     */
    String logIn(PageRequest request, String credentials) {
        PeerFacts client = request.client();
        InetAddress address = client.remoteAddress().getAddress();
        if (!attempts.mayTry(address)) {
            throw new RefusedException(
                    RefusedException.TOO_MANY, "too many failed logins from this address; try again in a minute");
        }
        if (!users.have(credentials)) {
            attempts.failed(address);
            throw new RefusedException(RefusedException.UNKNOWN, "invalid user name or password");
        }

        byte[] tokenBytes = new byte[TOKEN_BYTES];
        random.nextBytes(tokenBytes);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(tokenBytes);
        WebSession user = new WebSession(server, client, credentials, allowsWrites, true, cache)
                .markUsed(clock.monotonicMillis());
        Login removed = null;
        synchronized (this) {
            logins.put(token, new Login(user, address));
            if (logins.size() > USERS_MAX) {
                removed = removeFirst(logins);
            }
        }
        if (removed != null) {
            removed.visitor().close();
        }
        reaper.watch();
        return token;
    }

    /** Logs out the user that sent the request, if any. */
    void logOut(PageRequest request) {
        String token = Cookies.token(request);
        Login login;
        synchronized (this) {
            login = token == null ? null : logins.remove(token);
        }
        if (login != null) {
            login.visitor().close();
        }
    }

    @Override
    public void close() {
        reaper.close();
        List<WebSession> removed;
        synchronized (this) {
            removed = all();
            logins.clear();
            guests.clear();
        }
        removed.forEach(WebSession::close);
    }
}
