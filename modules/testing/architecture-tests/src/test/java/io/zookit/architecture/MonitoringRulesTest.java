package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that every metric in the dashboard, the alerts and the monitoring page exists. */
class MonitoringRulesTest {
    private static final Path ROOT = SourceTree.root();
    private static final Path FILES = ROOT.resolve("deploy/monitoring");
    private static final Pattern EXPRESSION_IN_JSON = Pattern.compile("\"expr\": \"((?:[^\"\\\\]|\\\\.)*)\"");
    private static final Pattern EXPRESSION_IN_YAML = Pattern.compile("(?m)^ +expr: '([^']*)'$");
    private static final Path CATALOG =
            ROOT.resolve("modules/core/monitoring/src/main/resources/io/zookit/monitoring/metrics/metrics.txt");
    private static final Pattern MEASURED_CATALOG_ENTRY =
            Pattern.compile("(?m)^(\\w+)\\S* (\\w+) (?!Always 0|Has no series)(.+)$");
    private static final String MARKER = "<!-- MonitoringRulesTest generates the next three sections. -->\n";
    private static final Pattern NAME = Pattern.compile("(?<![\\w.])[a-z][a-z0-9_]*");
    /** The calls that register or report a metric. */
    private static final Pattern REPORTED = Pattern.compile(
            "(?:(?:metrics(?:\\(\\))?|measurements)\\s*\\.(?!get)\\w+|\\.measured|new NamespaceCounters)\\(\\s*\"(\\w+)\"");

    /** The descriptions of the metrics that differ only in their operation, and the text of the row that they share. */
    private static final Map<String, String> FAMILIES = Map.of(
            "Completed \\w+ requests\\.",
            "Completed requests of that type.",
            "ClickHouse Keeper \\w+ operations received.*",
            "ClickHouse Keeper operations of that type received, alone or as parts. A leader includes forwarded ones.");

    /** Matches label selectors, durations and label lists. */
    private static final Pattern NOT_METRIC_NAMES = Pattern.compile("\\{[^}]*}|\\[[^]]*]|\\bby \\([^)]*\\)");
    /** PromQL keywords and functions, and the one metric that Prometheus generates itself. */
    private static final Set<String> PROMQL_NAMES =
            Set.of("sum", "max", "rate", "increase", "unless", "and", "or", "by", "up", "time");

    /** The metrics of kube-state-metrics for the backup job. */
    private static final Set<String> KUBERNETES =
            Set.of("kube_cronjob_status_last_successful_time", "kube_cronjob_created");

    private static Set<String> namesIn(Pattern expressions, String text) {
        Set<String> names = new TreeSet<>();
        for (Matcher expression = expressions.matcher(text); expression.find(); ) {
            String stripped = NOT_METRIC_NAMES
                    .matcher(expression.group(1).replace("\\\"", "\""))
                    .replaceAll(" ");
            for (Matcher name = NAME.matcher(stripped); name.find(); ) {
                names.add(name.group());
            }
        }
        names.removeAll(PROMQL_NAMES);
        names.removeAll(KUBERNETES);
        return names;
    }

    /** Returns whether a metric exists. The JVM's metrics come from a library, and {@code Naming} lists those it renames. */
    private static boolean exists(String name) {
        String catalogue = SourceTree.textOf(CATALOG);
        String process = SourceTree.textOf(
                ROOT.resolve("plugins/metrics-prometheus/src/main/java/io/zookit/metrics/prometheus/Naming.java"));
        String gateway = SourceTree.textOf(
                ROOT.resolve("modules/tools/gateway/src/main/java/io/zookit/gateway/GatewayMetrics.java"));
        String summary = name.replaceFirst("_(sum|count)$", "");
        return Pattern.compile("(?m)^\\S+ " + name + " ").matcher(catalogue).find()
                || Pattern.compile("(?m)^summary\\S* " + summary + " ")
                        .matcher(catalogue)
                        .find()
                || process.contains("\"" + name + "\"")
                || gateway.contains("\"" + name + "\"");
    }

    private static void assertKnown(Set<String> names, int atLeast) {
        Set<String> unknown = new TreeSet<>(names);
        unknown.removeIf(MonitoringRulesTest::exists);
        assertEquals(Set.of(), unknown);
        assertTrue(names.size() >= atLeast, names::toString);
    }

    /** A metric with a misspelled name would silently be reported as 0. */
    @Test
    void theCodeAndTheCatalogNameTheSameMetrics() {
        String code = SourceTree.here().all().stream()
                .filter(module -> !Set.of("tools", "testing").contains(module.group()))
                .flatMap(module -> module.sources().stream())
                .map(SourceTree::textOf)
                .collect(Collectors.joining());
        List<String> catalog = MEASURED_CATALOG_ENTRY
                .matcher(SourceTree.textOf(CATALOG))
                .results()
                .map(metric -> metric.group(2))
                .toList();

        Set<String> unknown = namesIn(REPORTED, code);
        unknown.removeAll(catalog);
        assertEquals(Set.of(), unknown, "not in the catalog");

        Set<String> unmeasured = new TreeSet<>(catalog);
        // These two families are named after their operations at runtime.
        unmeasured.removeIf(name -> name.matches("(op_count|keeper)_.*") || code.contains('"' + name + '"'));
        assertEquals(Set.of(), unmeasured, "not in the code");
    }

    @Test
    void dashboardQueriesOnlyExistingMetrics() {
        assertKnown(namesIn(EXPRESSION_IN_JSON, SourceTree.textOf(FILES.resolve("dashboard.json"))), 20);
    }

    @Test
    void alertsQueryOnlyExistingMetrics() {
        assertKnown(namesIn(EXPRESSION_IN_YAML, SourceTree.textOf(FILES.resolve("alerts.yml"))), 15);
    }

    /** One Prometheus server may monitor several independent ensembles. */
    @Test
    void noAlertAggregatesAcrossEnsembles() {
        Pattern ungroupedAggregation = Pattern.compile("\\b(sum|max|min|avg|count)\\b(?! by \\(job\\))");
        Matcher expression = EXPRESSION_IN_YAML.matcher(SourceTree.textOf(FILES.resolve("alerts.yml")));
        Set<String> violations = new TreeSet<>();
        while (expression.find()) {
            if (ungroupedAggregation.matcher(expression.group(1)).find()) {
                violations.add(expression.group(1));
            }
        }
        assertEquals(Set.of(), violations);
    }

    /** Generates the middle of the metrics page, with a table for each type. */
    @Test
    void thePageMatchesTheCatalog() throws IOException {
        Map<String, String> headings = Map.of("counter", "Counters", "gauge", "Gauges", "summary", "Summaries");
        Map<String, Map<String, String>> tables = new TreeMap<>();
        for (Matcher metric = MEASURED_CATALOG_ENTRY.matcher(SourceTree.textOf(CATALOG)); metric.find(); ) {
            tables.computeIfAbsent(headings.get(metric.group(1)), absent -> new TreeMap<>())
                    .put(metric.group(2), metric.group(3));
        }
        String actual = SourceTree.textOf(ROOT.resolve("docs/reference/metrics.md"));
        StringBuilder page = new StringBuilder(actual.substring(0, actual.indexOf(MARKER)) + MARKER);
        tables.forEach((heading, rows) -> {
            page.append("\n## " + heading + "\n\n| Metric | Meaning |\n| --- | --- |\n");
            Map<String, StringJoiner> namesByMeaning = new LinkedHashMap<>();
            rows.forEach((name, meaning) -> namesByMeaning
                    .computeIfAbsent(sharedMeaning(meaning), _ -> new StringJoiner(", "))
                    .add("`" + name + "`"));
            namesByMeaning.forEach((meaning, names) -> page.append("| " + names + " | " + meaning + " |\n"));
        });
        page.append(actual.substring(actual.indexOf("\n## JMX\n")));
        Files.writeString(Path.of("target/metrics.md"), page);
        assertTrue(
                actual.contentEquals(page),
                "The page is out of date. Run: cp modules/testing/architecture-tests/target/metrics.md docs/reference/metrics.md");
    }

    private static String sharedMeaning(String meaning) {
        return FAMILIES.entrySet().stream()
                .filter(family -> meaning.matches(family.getKey()))
                .findFirst()
                .map(Map.Entry::getValue)
                .orElse(meaning);
    }

    @Test
    void everyAlertLinksToASectionOfTheRunbook() {
        String runbook = SourceTree.textOf(ROOT.resolve("docs/runbook.md"))
                .toLowerCase(Locale.ROOT)
                .replace(' ', '-');
        String[] alerts = SourceTree.textOf(FILES.resolve("alerts.yml")).split("- alert: ", -1);
        for (int i = 1; i < alerts.length; i++) {
            Matcher link = Pattern.compile("runbook: \"docs/runbook.md#(.+)\"").matcher(alerts[i]);
            assertTrue(link.find() && runbook.contains("\n##-" + link.group(1) + "\n"), alerts[i]);
        }
    }
}
