package io.zookit.pipeline.limits;

import io.zookit.model.Id;
import io.zookit.operation.AccessControl;
import io.zookit.operation.Limit;
import io.zookit.operation.RequestBody;
import io.zookit.operation.UserNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies the request rate limits per path and per user. Not thread-safe; used only by the state thread.
 *
 * <p>A rejected request does not count against any limit, so clients that retry do not lock themselves out. The
 * superuser is never rejected, because it may need to repair the problem.
 */
public final class RateLimits {
    /** The most users tracked under the wildcard rule. The least recently active user is evicted first. */
    static final int USERS_MAX = 10_000;

    private static final int NAME_CHARS_MAX = 100;

    private RateRules rules = RateRules.NONE;
    private boolean enforced;
    private boolean none = true;
    private final List<Limited> paths = new ArrayList<>();
    private final Map<String, Limited> users = new HashMap<>();
    private @Nullable RateRule eachUser;
    private final Map<String, Limited> otherUsers = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Limited> eldest) {
            return size() > USERS_MAX;
        }
    };
    private final UserNames names;
    private final RateReport report;
    private final List<Limited> concerned = new ArrayList<>();

    /**
     * Creates the limiter.
     *
     * @param report counts and logs the requests that exceed a limit
     */
    public RateLimits(RateRules rules, UserNames names, RateReport report) {
        this.names = names;
        this.report = report;
        use(rules);
    }

    /** Replaces the rules. If they differ from the current ones, all rates are measured from the start. */
    public void rules(RateRules changed) {
        if (!changed.equals(rules)) {
            use(changed);
        }
    }

    private void use(RateRules rules) {
        this.rules = rules;
        this.enforced = rules.enforced();
        this.none = rules.isEmpty();
        paths.clear();
        users.clear();
        otherUsers.clear();
        rules.paths().forEach(rule -> paths.add(new Limited(rule, rule.name(), Limit.PATH_RATE)));
        RateRule each = null;
        for (RateRule rule : rules.users()) {
            if (rule.name().equals(RateRule.EACH)) {
                each = rule;
            } else {
                users.put(rule.name(), new Limited(rule, rule.name(), Limit.USER_RATE));
            }
        }
        this.eachUser = each;
    }

    /** The rate limiter of one path or user. */
    private static final class Limited {
        private final RateRule rule;
        private final String name;
        private final Limit limit;
        private final RequestRate rate;

        Limited(RateRule rule, String name, Limit limit) {
            this.rule = rule;
            this.name = name;
            this.limit = limit;
            this.rate = new RequestRate(rule.perSecond());
        }
    }

    /**
     * Counts a request and returns whether it must be rejected.
     *
     * @param request the request body; a request without a path, such as a ping, is never limited
     * @param identities the client's identities
     */
    public boolean refuses(@Nullable RequestBody request, List<Id> identities, long nowNanos) {
        if (none) {
            return false;
        }
        report.reportIfDue(nowNanos);
        if (request == null
                || (request.path() == null && request.requests().isEmpty())
                || AccessControl.isSuper(identities)) {
            return false;
        }
        concerned.clear();
        for (int i = 0; i < paths.size(); i++) {
            if (isBelow(request, paths.get(i).name)) {
                concerned.add(paths.get(i));
            }
        }
        addUsers(identities);
        return decide(nowNanos);
    }

    private boolean decide(long nowNanos) {
        boolean above = false;
        for (int i = 0; i < concerned.size(); i++) {
            Limited each = concerned.get(i);
            if (!each.rate.allows(nowNanos)) {
                above = true;
                report.above(each.limit, each.rule, each.name, enforced, nowNanos);
            }
        }
        if (above && enforced) {
            return true;
        }
        for (int i = 0; i < concerned.size(); i++) {
            if (concerned.get(i).rate.allows(nowNanos)) {
                concerned.get(i).rate.take(nowNanos);
            }
        }
        return false;
    }

    private static boolean isBelow(RequestBody request, String top) {
        String path = request.path();
        if (path != null) {
            return isBelow(path, top);
        }
        for (RequestBody part : request.requests()) {
            if (part.path() != null && isBelow(part.path(), top)) {
                return true;
            }
        }
        return false;
    }

    static boolean isBelow(String path, String top) {
        return path.startsWith(top)
                && (path.length() == top.length() || top.length() == 1 || path.charAt(top.length()) == '/');
    }

    /**
     * Adds the user limits that apply. A named rule can match any identity, including an address. The wildcard rule
     * applies by authenticated user.
     */
    private void addUsers(List<Id> identities) {
        if (!users.isEmpty()) {
            for (Id identity : identities) {
                addNamed(names.name(identity));
            }
        }
        if (eachUser == null && !users.containsKey(UserNames.ANYONE)) {
            return;
        }
        for (String name : names.of(identities)) {
            if (name.equals(UserNames.ANYONE)) {
                addNamed(name);
            }
            if (eachUser != null && !users.containsKey(name)) {
                RateRule rule = eachUser;
                concerned.add(
                        otherUsers.computeIfAbsent(shortened(name), user -> new Limited(rule, user, Limit.USER_RATE)));
            }
        }
    }

    /** Bounds the memory of a retained name. The hash keeps most long names with a common prefix apart. */
    private static String shortened(String name) {
        return name.length() <= NAME_CHARS_MAX
                ? name
                : name.substring(0, NAME_CHARS_MAX) + "..." + Integer.toHexString(name.hashCode());
    }

    private void addNamed(String name) {
        Limited named = users.get(name);
        if (named != null) {
            concerned.add(named);
        }
    }
}
