package io.zookit.auth.sasl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Maps Kerberos principals to user names with the {@code auth_to_local} rules of Kerberos and Hadoop. A rule is either
 * {@code DEFAULT}, which takes the first component of a principal in the default realm, or
 * {@code RULE:[count:form](filter)s/from/to/g}. The first matching rule applies.
 */
final class NameRules {
    private static final Pattern FORMAT = Pattern.compile("RULE:\\[(\\d):([^\\]]*)\\]");
    private static final Pattern FILTER = Pattern.compile("\\(([^)]*)\\)");
    private static final Pattern SUBSTITUTION = Pattern.compile("s/([^/]*)/([^/]*)/(g?)");
    private static final Pattern COMPONENT = Pattern.compile("\\$(\\d)");
    private static final String DEFAULT = "DEFAULT";

    private final List<Rule> rules;

    private NameRules(List<Rule> rules) {
        this.rules = rules;
    }

    private interface Rule {
        Optional<String> apply(PrincipalName name);
    }

    /**
     * Parses a list of rules, optionally separated by whitespace.
     *
     * @param defaultRealm the realm to which {@code DEFAULT} applies
     * @throws IllegalArgumentException if a rule is invalid; the message describes the problem
     */
    static NameRules parse(String text, String defaultRealm) {
        List<Rule> rules = new ArrayList<>();
        String rest = text.strip();
        while (!rest.isEmpty()) {
            if (rest.startsWith(DEFAULT)) {
                rules.add(name -> name.realm().equals(defaultRealm)
                        ? Optional.of(name.components().get(0))
                        : Optional.empty());
                rest = rest.substring(DEFAULT.length()).strip();
                continue;
            }
            Matcher format = matchPrefix(FORMAT, rest);
            if (format == null) {
                throw new IllegalArgumentException("invalid rule at \"" + rest + "\"");
            }
            rest = rest.substring(format.end());
            Matcher filter = matchPrefix(FILTER, rest);
            rest = filter == null ? rest : rest.substring(filter.end());
            Matcher substitution = matchPrefix(SUBSTITUTION, rest);
            rest = substitution == null ? rest : rest.substring(substitution.end());
            rules.add(rule(format, filter, substitution));
            rest = rest.strip();
        }
        return new NameRules(List.copyOf(rules));
    }

    private static @Nullable Matcher matchPrefix(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.lookingAt() ? matcher : null;
    }

    private static Rule rule(Matcher format, @Nullable Matcher filter, @Nullable Matcher substitution) {
        int count = Integer.parseInt(format.group(1));
        String template = format.group(2);
        if (COMPONENT.matcher(template).results().anyMatch(part -> Integer.parseInt(part.group(1)) > count)) {
            throw new IllegalArgumentException("\"" + template + "\" refers to more than " + count + " components");
        }
        try {
            Pattern filterPattern = filter == null ? null : Pattern.compile(filter.group(1));
            Pattern from = substitution == null ? null : Pattern.compile(substitution.group(1));
            if (from != null && substitution != null) {
                validateReplacement(from, substitution.group(2));
            }
            return name -> {
                if (name.components().size() != count) {
                    return Optional.empty();
                }
                String user = COMPONENT
                        .matcher(template)
                        .replaceAll(part -> Matcher.quoteReplacement(component(name, part.group(1))));
                if (filterPattern != null && !filterPattern.matcher(user).matches()) {
                    return Optional.empty();
                }
                if (from != null && substitution != null) {
                    Matcher found = from.matcher(user);
                    // The third group is the flag g, for replacing all matches.
                    user = substitution.group(3).isEmpty()
                            ? found.replaceFirst(substitution.group(2))
                            : found.replaceAll(substitution.group(2));
                }
                return Optional.of(user);
            };
        } catch (PatternSyntaxException invalid) {
            throw new IllegalArgumentException("invalid regular expression: " + invalid.getDescription(), invalid);
        }
    }

    /**
     * Validates the replacement string of a rule at parse time. A reference to a missing capturing group would
     * otherwise fail only when a client logs in.
     */
    private static void validateReplacement(Pattern from, String to) {
        try {
            // Prefix an empty alternative, so that the pattern matches the empty string and the replacement is
            // evaluated. The capturing groups stay the same.
            var _ = Pattern.compile("|" + from.pattern()).matcher("").replaceFirst(to);
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            throw new IllegalArgumentException(
                    "\"" + to + "\" is not a valid replacement: " + invalid.getMessage(), invalid);
        }
    }

    private static String component(PrincipalName name, String number) {
        int component = Integer.parseInt(number);
        return component == 0 ? name.realm() : name.components().get(component - 1);
    }

    /** Returns the user name for a principal, or empty if no rule matches or the result is not a simple name. */
    Optional<String> user(PrincipalName name) {
        if (name.realm().isEmpty()) {
            return Optional.of(name.components().get(0));
        }
        return rules.stream()
                .map(rule -> rule.apply(name))
                .flatMap(Optional::stream)
                .findFirst()
                .filter(user -> !PrincipalName.hasParts(user) && !user.isEmpty());
    }
}
