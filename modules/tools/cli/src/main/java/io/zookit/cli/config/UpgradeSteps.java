package io.zookit.cli.config;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Mode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tables of {@code docs/reference/upgrade-steps.md}, which the build copies into this module. */
record UpgradeSteps(int currentBuild, List<Step> steps) {
    private static final String PAGE = "upgrade-steps.md";
    private static final String HEADING = "## Build ";
    private static final Pattern ROW = Pattern.compile("\\| (.+?) \\| (.+?) \\| (.+) \\|");

    /**
     * A change that can require action.
     *
     * @param build the first build that has the change
     * @param scope an audience such as {@code scripts}, or keys in backticks, each of which may end with a wildcard
     */
    record Step(int build, String scope, String change, String action) {
        List<String> keys() {
            return scope.startsWith("`") ? List.of(plain(scope).split(", ")) : List.of();
        }

        /** Returns the setting or the audience to which this step applies, unless the configuration rules it out. */
        Optional<String> subject(Config config) {
            if (keys().isEmpty()) {
                boolean excluded = scope.equals("ensembles") && config.mode() == Mode.STANDALONE;
                return excluded ? Optional.empty() : Optional.of(scope);
            }
            return config.entries().stream()
                    .map(ConfigEntry::key)
                    .filter(key -> keys().stream().anyMatch(pattern -> matches(pattern, key)))
                    .findFirst();
        }

        private static boolean matches(String pattern, String key) {
            // A plugin's spelling of a key has a prefix, as in consensus.zab.tcpKeepAlive.
            return pattern.endsWith("*")
                    ? ("." + key).contains("." + pattern.replace("*", ""))
                    : ("." + key).endsWith("." + pattern);
        }
    }

    static UpgradeSteps load() {
        try (InputStream page = Objects.requireNonNull(UpgradeSteps.class.getResourceAsStream(PAGE), PAGE)) {
            return parse(new String(page.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static UpgradeSteps parse(String page) {
        List<Step> steps = new ArrayList<>();
        int build = 0;
        int newest = 0;
        for (String line : page.substring(page.indexOf(HEADING)).lines().toList()) {
            if (line.startsWith(HEADING)) {
                build = Integer.parseInt(line.substring(HEADING.length()));
                newest = Math.max(newest, build);
            } else if (!line.isBlank() && Stream.of("| Applies to", "| ---").noneMatch(line::startsWith)) {
                Matcher row = ROW.matcher(line);
                if (!row.matches()) {
                    throw new IllegalStateException("Malformed row in " + PAGE + ": " + line);
                }
                steps.add(new Step(build, row.group(1), plain(row.group(2)), plain(row.group(3))));
            }
        }
        return new UpgradeSteps(newest, List.copyOf(steps));
    }

    private static String plain(String markdown) {
        return markdown.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                .replace("`", "")
                .replace("\\|", "|");
    }

    /** Prints the steps after {@code oldBuild} that can apply to a configuration, and a summary. */
    void print(int oldBuild, Config config, PrintWriter out) {
        int printed = 0;
        for (Step step : steps) {
            Optional<String> subject = step.subject(config);
            if (step.build() > oldBuild && subject.isPresent()) {
                out.println("UPGRADE build " + step.build() + ", " + subject.get() + ": " + step.change() + ".");
                out.println("  Action: " + step.action() + ".");
                printed++;
            }
        }
        out.println("upgrade steps to review from build " + oldBuild + " to build " + currentBuild + ": " + printed
                + " (see docs/reference/" + PAGE + ")");
    }
}
