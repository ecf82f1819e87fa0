package io.zookit.authorization.file;

import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rules of a policy file. Only the rules with the longest matching path apply to a request, so a subtree can be more
 * restricted than its parent. Never modified after parsing.
 *
 * @param rules the permissions by path and identity
 * @param pathLengthMax the length of the longest path in the rules
 */
record Policy(Map<String, Map<Id, Integer>> rules, int pathLengthMax) {
    /** @throws IllegalArgumentException if a line is invalid */
    static Policy parse(String file, List<String> lines) {
        Map<String, Map<Id, Integer>> rules = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                Rule.parse(lines.get(i))
                        .ifPresent(rule -> add(rule, rules.computeIfAbsent(rule.path(), path -> new HashMap<>())));
            } catch (IllegalArgumentException invalid) {
                throw new IllegalArgumentException(file + ", line " + (i + 1) + ": " + invalid.getMessage(), invalid);
            }
        }
        return new Policy(
                rules, rules.keySet().stream().mapToInt(String::length).max().orElse(0));
    }

    private static void add(Rule rule, Map<Id, Integer> ofPath) {
        boolean closed = ofPath.getOrDefault(Id.ANYONE, -1) == 0;
        if (!ofPath.isEmpty() && closed != (rule.permissions() == 0)) {
            throw new IllegalArgumentException(
                    "the rules of a path add up, so - cannot be combined with a rule that grants a permission");
        }
        ofPath.merge(rule.identity(), rule.permissions(), (one, other) -> one | other);
    }

    /** Returns the permissions of a client on a znode. */
    int permissions(List<Id> identities, String path) {
        Map<Id, Integer> granted = nearestRules(path);
        int permissions = granted.getOrDefault(Id.ANYONE, 0);
        for (Id identity : identities) {
            permissions |= granted.getOrDefault(identity, 0);
        }
        return permissions;
    }

    private Map<Id, Integer> nearestRules(String path) {
        // Skip the ancestors that are longer than every rule, so that a very deep path costs no more than a short one.
        int end = path.length() <= pathLengthMax ? path.length() : path.lastIndexOf('/', pathLengthMax);
        while (end > 0) {
            Map<Id, Integer> found = rules.get(path.substring(0, end));
            if (found != null) {
                return found;
            }
            end = path.lastIndexOf('/', end - 1);
        }
        return rules.getOrDefault(ZnodePath.ROOT, Map.of());
    }

    /** Returns whether a client has all permissions on every znode. */
    boolean allowsEverything(List<Id> identities) {
        return rules.containsKey(ZnodePath.ROOT)
                && rules.keySet().stream().allMatch(path -> permissions(identities, path) == Permissions.ALL);
    }

    int ruleCount() {
        return rules.values().stream().mapToInt(Map::size).sum();
    }
}
