package com.example.zookit.paths;

import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rules of a policy file. Only the rules with the longest matching path apply to a request, so a subtree can be more
 * restricted than its parent. Never modified after parsing.
 *
 * @param rules the permissions by path and identity
 * @param pathLengthMax the length of the longest path in the rules
 */
record Policy(Map<String, Map<Id, Integer>> rules, int pathLengthMax) {
    private static final Pattern RULE = Pattern.compile("(\\S+)\\s+([cdrwa]+|-)\\s+([a-z0-9-]+):(.+)");
    /** The letters of the permissions, in the order of their bits. */
    private static final String LETTERS = "rwcda";

    /** @throws IllegalArgumentException if a line is invalid */
    static Policy parse(String file, List<String> lines) {
        Map<String, Map<Id, Integer>> rules = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            // Some editors begin a file with a byte order mark.
            String line = lines.get(i)
                    .replace("\uFEFF", "")
                    .replaceFirst("(^|\\s)#.*", "")
                    .strip();
            if (line.isEmpty()) {
                continue;
            }
            // The messages do not quote the line, because it may contain a password hash.
            String where = file + ", line " + (i + 1) + ": ";
            Matcher rule = RULE.matcher(line);
            if (!rule.matches()) {
                throw new IllegalArgumentException(where + "expected PATH PERMISSIONS SCHEME:ID");
            }
            String problem = ZnodePath.problem(rule.group(1));
            if (problem != null) {
                throw new IllegalArgumentException(where + problem);
            }
            Id identity = new Id(rule.group(3), rule.group(4));
            if (identity.scheme().equals("digest") && !identity.id().contains(":")) {
                // Any client can log in under any digest user name, so only the hash identifies it.
                throw new IllegalArgumentException(where + "expected digest:USER:HASH");
            }
            if (identity.scheme().equals("ip") && identity.id().contains("/")) {
                throw new IllegalArgumentException(
                        where + "expected a single address, because identities match exactly");
            }
            Map<Id, Integer> ofPath = rules.computeIfAbsent(rule.group(1), path -> new HashMap<>());
            ofPath.merge(identity, bits(rule.group(2)), (one, other) -> one | other);
            if (ofPath.containsValue(0) && ofPath.values().stream().anyMatch(granted -> granted != 0)) {
                throw new IllegalArgumentException(
                        where + "the rules of a path add up, so - cannot deny what another rule grants");
            }
        }
        return new Policy(
                rules, rules.keySet().stream().mapToInt(String::length).max().orElse(0));
    }

    private static int bits(String letters) {
        return letters.chars()
                .filter(letter -> letter != '-')
                .map(letter -> 1 << LETTERS.indexOf(letter))
                .reduce(0, (one, other) -> one | other);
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
