package io.zookit.cli.config;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Mode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The steps in the resource {@code upgrade-steps.txt}, which describes its format. */
record UpgradeSteps(int currentBuild, List<Step> steps) {
    private static final String FILE = "upgrade-steps.txt";
    private static final String CURRENT = "current build ";
    private static final Set<String> AUDIENCES =
            Set.of("servers", "ensembles", "scripts", "containers", "applications", "plugins");

    /** The kinds of steps, in the order in which they are printed. */
    enum Kind {
        BLOCKING("Blocking steps, to complete before you upgrade:"),
        MIXED("Limits until all members and programs are upgraded:"),
        INFO("Informational steps:");

        private final String heading;

        Kind(String heading) {
            this.heading = heading;
        }
    }

    /**
     * The net change for an installation of the builds {@code first} to {@code last}.
     *
     * @param scope an audience such as {@code scripts}, or keys, each of which may end with a wildcard
     */
    record Step(int first, int last, Kind kind, String scope, String change, String action) {
        List<String> keys() {
            return AUDIENCES.contains(scope) ? List.of() : List.of(scope.split(", "));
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
        try (InputStream file = Objects.requireNonNull(UpgradeSteps.class.getResourceAsStream(FILE), FILE)) {
            List<String> lines = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
            return new UpgradeSteps(
                    Integer.parseInt(lines.get(0).substring(CURRENT.length())),
                    lines.stream().skip(1).map(UpgradeSteps::parse).toList());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Step parse(String line) {
        String[] cells = line.split(" \\| ", 5);
        String[] builds = cells[0].split("-", 2);
        Kind kind = Kind.valueOf(cells[1].toUpperCase(Locale.ROOT));
        return new Step(Integer.parseInt(builds[0]), Integer.parseInt(builds[1]), kind, cells[2], cells[3], cells[4]);
    }

    /**
     * Prints the steps from {@code oldBuild} that can apply to a configuration, and a summary.
     *
     * @param all whether to print the informational steps too
     */
    void print(int oldBuild, Config config, boolean all, PrintWriter out) {
        List<Step> applicable = steps.stream()
                .filter(step -> step.first() <= oldBuild && oldBuild <= step.last())
                .filter(step -> step.subject(config).isPresent())
                .toList();
        int printed = 0;
        for (Kind kind : Kind.values()) {
            List<Step> ofKind =
                    applicable.stream().filter(step -> step.kind() == kind).toList();
            if (ofKind.isEmpty()) {
                continue;
            }
            if (kind == Kind.INFO && !all) {
                out.println("Add --verbose for " + ofKind.size()
                        + " informational steps, such as changes that affect scripts.");
                continue;
            }
            out.println(kind.heading);
            for (Step step : ofKind) {
                out.println("UPGRADE " + BuildNumber.nameOf(step.last() + 1) + ", "
                        + step.subject(config).orElseThrow() + ": " + step.change() + ".");
                out.println("  Action: " + step.action() + ".");
            }
            printed += ofKind.size();
        }
        out.println("upgrade steps to review from " + BuildNumber.nameOf(oldBuild) + " to "
                + BuildNumber.nameOf(currentBuild) + ": " + printed + " (see docs/reference/upgrade-steps.md)");
    }
}
