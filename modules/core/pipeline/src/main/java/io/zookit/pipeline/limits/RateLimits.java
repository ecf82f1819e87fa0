package io.zookit.pipeline.limits;

import io.zookit.model.Id;
import io.zookit.model.ZnodePath;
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
    private boolean hasNoRules = true;
    private final List<Limiter> paths = new ArrayList<>();
    private final Map<String, Limiter> users = new HashMap<>();
    private @Nullable RateRule wildcardRule;
    private final Map<String, Limiter> wildcardUsers = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Limiter> eldest) {
            return size() > USERS_MAX;
        }
    };
    private final UserNames names;
    private final RateReport report;

    /** The limiters that apply to the current request. Reused to avoid allocation. */
    private final List<Limiter> applicable = new ArrayList<>();

    /**
     * Creates the limiter.
     *
     * @param report counts and logs the requests that exceed a limit
     */
    public RateLimits(RateRules rules, UserNames names, RateReport report) {
        this.names = names;
        this.report = report;
        applyRules(rules);
    }

    /** Replaces the rules. If they differ from the current ones, all rates are measured from the start. */
    public void rules(RateRules changed) {
        if (!changed.equals(rules)) {
            applyRules(changed);
        }
    }

    private void applyRules(RateRules rules) {
        this.rules = rules;
        this.enforced = rules.enforced();
        this.hasNoRules = rules.isEmpty();
        paths.clear();
        users.clear();
        wildcardUsers.clear();
        rules.paths().forEach(rule -> paths.add(new Limiter(rule, rule.name(), Limit.PATH_RATE)));
        RateRule wildcard = null;
        for (RateRule rule : rules.users()) {
            if (rule.name().equals(RateRule.EACH)) {
                wildcard = rule;
            } else {
                users.put(rule.name(), new Limiter(rule, rule.name(), Limit.USER_RATE));
            }
        }
        this.wildcardRule = wildcard;
    }

    /** The rate limiter of one path or user. */
    private static final class Limiter {
        private final RateRule rule;
        private final String name;
        private final Limit limit;
        private final RequestRate rate;

        Limiter(RateRule rule, String name, Limit limit) {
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
        if (hasNoRules) {
            return false;
        }
        report.reportIfDue(nowNanos);
        if (request == null
                || (request.path() == null && request.requests().isEmpty())
                || AccessControl.isSuper(identities)) {
            return false;
        }
        applicable.clear();
        for (int i = 0; i < paths.size(); i++) {
            if (isBelow(request, paths.get(i).name)) {
                applicable.add(paths.get(i));
            }
        }
        addUsers(identities);
        return checkAndCount(nowNanos);
    }

    private boolean checkAndCount(long nowNanos) {
        boolean exceeded = false;
        for (int i = 0; i < applicable.size(); i++) {
            Limiter limiter = applicable.get(i);
            if (!limiter.rate.allows(nowNanos)) {
                exceeded = true;
                report.above(limiter.limit, limiter.rule, limiter.name, enforced, nowNanos);
            }
        }
        if (exceeded && enforced) {
            return true;
        }
        for (int i = 0; i < applicable.size(); i++) {
            if (applicable.get(i).rate.allows(nowNanos)) {
                applicable.get(i).rate.take(nowNanos);
            }
        }
        return false;
    }

    private static boolean isBelow(RequestBody request, String root) {
        String path = request.path();
        if (path != null) {
            return ZnodePath.isWithin(path, root);
        }
        for (RequestBody part : request.requests()) {
            if (part.path() != null && ZnodePath.isWithin(part.path(), root)) {
                return true;
            }
        }
        return false;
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
        if (wildcardRule == null && !users.containsKey(UserNames.ANYONE)) {
            return;
        }
        for (String name : names.of(identities)) {
            if (name.equals(UserNames.ANYONE)) {
                addNamed(name);
            }
            if (wildcardRule != null && !users.containsKey(name)) {
                RateRule rule = wildcardRule;
                applicable.add(wildcardUsers.computeIfAbsent(
                        shortened(name), user -> new Limiter(rule, user, Limit.USER_RATE)));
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
        Limiter named = users.get(name);
        if (named != null) {
            applicable.add(named);
        }
    }
}
