package io.zookit.cli.config;

import io.zookit.cli.common.Timestamps;
import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Problem;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.KeyProperty;
import io.zookit.config.keys.NetworkKey;
import io.zookit.model.Escapes;
import io.zookit.model.Zxid;
import io.zookit.server.ServerHeap;
import io.zookit.server.data.ShadowRecord;
import io.zookit.spi.MemoryBudget;
import java.io.File;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Assesses whether an ensemble can migrate, from its shadow's record and data and from its configuration. */
final class ShadowReport {
    /** A running shadow updates its record every second. */
    private static final long STALE_MILLIS = 15_000;
    /** The recommended heap lets the data grow to this multiple before it reaches the limit. */
    private static final int GROWTH_FACTOR = 2;

    private static final long HEAP_STEP_BYTES = 256L << 20;

    enum Verdict {
        READY("the shadow has found no obstacle to a migration"),
        NOT_READY("resolve the problems before you migrate"),
        INCONCLUSIVE("evidence is missing");

        private final String text;

        Verdict(String text) {
            this.text = text;
        }
    }

    private final ShadowRecord record;
    private final Map<String, Object> figures = new LinkedHashMap<>();
    private final List<String> summary = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> unverified = new ArrayList<>(List.of(
            "reads, watches and the memory that they need: no client request reaches a shadow",
            "leading: the validation of writes, session expiry, elections and performance",
            "the TLS and SASL logins of your clients",
            "that the members have Java 25 or later, and JVM options that it accepts",
            "the session secret and the permissions of the directories: run zkTool.sh check-config on each member",
            "heap sizes and system properties that are set elsewhere than in java.env and zookeeper-env.sh",
            "the contents of ACLs, and /zookeeper, which the digest does not cover",
            "scripts that parse log messages, change MBeans or call the admin command restore"));

    ShadowReport(ShadowRecord record, long nowMillis) {
        this.record = record;
        figures.put("transactionsVerified", record.verified());
        figures.put("digestMismatches", record.mismatches());
        if (record.sinceMillis() == 0) {
            missing.add("The shadow has never synchronized with a leader. Read its log.");
        } else {
            figures.put("since", Timestamps.format(record.sinceMillis()));
            figures.put("until", Timestamps.format(record.untilMillis()));
            summary.add("Observed: " + figures.get("since") + " to " + figures.get("until"));
            assessDigests(nowMillis);
        }
        summary.add("Transactions verified: " + record.verified());
        summary.add("Digest mismatches: " + record.mismatches());
    }

    private void assessDigests(long nowMillis) {
        if (record.mismatches() > 0) {
            problems.add("The data differed from the leader's at zxid " + Zxid.text(record.firstMismatchZxid())
                    + (record.differs() ? ", and still differs" : ", and matches again")
                    + ". See \"Digest mismatches\" in docs/operate/shadow.md.");
        } else if (record.verified() == 0) {
            missing.add(
                    "No transaction with a digest has arrived. Wait for writes. ZooKeeper sends digests from version 3.6, unless digest.enabled=false.");
        }
        if (nowMillis - record.untilMillis() > STALE_MILLIS) {
            missing.add("The shadow is stopped or has no leader, so the figures are outdated.");
        }
    }

    void addProblem(String problem) {
        problems.add(problem);
    }

    void addMissing(String evidence) {
        missing.add(evidence);
    }

    /** Adds the findings of {@code check-config}. A file that exists only on the members is not held against them. */
    void addConfiguration(Config production, List<Problem> findings) {
        List<String> unreadableFiles = production.entries().stream()
                .map(ConfigEntry::value)
                .filter(value -> value.startsWith("/") && !new File(value).canRead())
                .toList();
        for (Problem finding : findings) {
            if (finding.severity() == Problem.Severity.NOTE) {
                notes.add(finding.message());
            } else if (!finding.isError()) {
                (blocksMigration(production, finding) ? problems : warnings).add(finding.message());
            } else if (unreadableFiles.stream().anyMatch(finding::namesFile)) {
                missing.add(finding.message() + " Run zkTool.sh check-config on a member.");
            } else {
                problems.add(finding.message());
            }
        }
    }

    private static boolean blocksMigration(Config production, Problem warning) {
        return production.entries().stream()
                .filter(entry -> KeyCatalogue.has(entry.key(), KeyProperty.BLOCKING))
                .filter(entry ->
                        !entry.value().isEmpty() && !production.meaning(entry).equalsIgnoreCase("false"))
                .anyMatch(warning::isAbout);
    }

    /** Adds the sizes, and compares the data with the configuration and the ACL schemes that a migrated member would have. */
    void addData(DataProfile data, Config config, Set<String> schemes) {
        long heapMegabytes = heapFor(data.heapBytes) >> 20;
        figures.put("zxid", Zxid.text(data.zxid));
        figures.put("znodes", data.znodes);
        figures.put("sessions", data.sessions);
        figures.put("dataHeapBytes", data.heapBytes);
        figures.put("recommendedHeapMegabytes", heapMegabytes);
        figures.put("largestZnodeBytes", data.largestBytes);
        figures.put("aclSchemes", List.copyOf(data.schemes.keySet()));
        summary.add(
                "Data: " + data.znodes + " znodes and " + data.sessions + " sessions at zxid " + Zxid.text(data.zxid));
        summary.add("Largest value: " + data.largestBytes + " bytes at " + data.largestPath);
        summary.add("ACL schemes: " + String.join(", ", data.schemes.keySet()));
        summary.add("Heap: the data takes " + ((data.heapBytes >> 20) + 1) + " MB; with ZK_SERVER_HEAP=" + heapMegabytes
                + " it can double");
        data.schemes.forEach((scheme, path) -> {
            if (!schemes.contains(scheme) && !config.skipAcl()) {
                problems.add("The ACL of " + path + " uses the scheme " + scheme
                        + ", which no configured plugin provides. Clients would lose that access.");
            }
        });
        assessLimits(data, config);
        if (record.mismatches() > 0 && data.nonAsciiPath != null) {
            problems.add("The mismatch may be a false alarm: ZooKeeper hashes paths such as " + data.nonAsciiPath
                    + " in its default encoding. Check that it runs with -Dfile.encoding=UTF-8.");
        }
    }

    private void assessLimits(DataProfile data, Config config) {
        if (data.largestBytes > config.juteMaxBufferBytes()) {
            problems.add(data.largestPath + " is larger than jute.maxbuffer (" + config.juteMaxBufferBytes()
                    + "). Use the value that ZooKeeper runs with.");
        }
        long ephemeralsMax = NetworkKey.LIMITS_EPHEMERALS_PER_SESSION.number(config);
        if (ephemeralsMax > 0 && data.ephemeralsPerSessionMax >= ephemeralsMax) {
            problems.add("A session has " + data.ephemeralsPerSessionMax
                    + " ephemeral znodes. Raise limits.ephemeralsPerSession.");
        }
        long dataBytesMax = NetworkKey.LIMITS_DATA_BYTES.number(config);
        if (dataBytesMax > 0 && data.heapBytes >= dataBytesMax) {
            problems.add("The data exceeds limits.dataBytes. Raise or remove that limit.");
        }
        // zkShadow.sh records the member's heap size in this key.
        long memberHeapBytes = NetworkKey.LIMITS_HEAP_BYTES.number(config);
        if (dataBytesMax < 0
                && memberHeapBytes > 0
                && data.heapBytes >= MemoryBudget.of(memberHeapBytes).dataBytes()) {
            problems.add("The data exceeds the data limit of the member's heap of " + (memberHeapBytes >> 20)
                    + " MB. Increase the heap.");
        }
        if (data.ttlZnodes > 0 && !config.extendedTypesEnabled()) {
            problems.add(data.ttlZnodes + " TTL znodes would not expire. Set extendedTypesEnabled=true.");
        }
        if (data.invalidQuota != null) {
            notes.add("Zookit would refuse to write the quota in " + data.invalidQuota + " again.");
        }
    }

    private static long heapFor(long dataBytes) {
        Config defaults = Config.builder().build();
        long heap = HEAP_STEP_BYTES;
        while (new ServerHeap(heap, true, 0).dataLimitBytes(defaults) < GROWTH_FACTOR * dataBytes) {
            heap += HEAP_STEP_BYTES;
        }
        return heap;
    }

    Verdict verdict() {
        return !problems.isEmpty() ? Verdict.NOT_READY : missing.isEmpty() ? Verdict.READY : Verdict.INCONCLUSIVE;
    }

    Map<String, Object> fields() {
        Map<String, Object> fields =
                new LinkedHashMap<>(Map.of("verdict", verdict().name()));
        fields.putAll(figures);
        fields.put("problems", problems);
        fields.put("missingEvidence", missing);
        fields.put("warnings", warnings);
        fields.put("notes", notes);
        fields.put("notVerified", unverified);
        return fields;
    }

    void print(PrintWriter out) {
        summary.forEach(line -> out.println(Escapes.controls(line)));
        print(out, "Problems", problems);
        print(out, "Missing evidence", missing);
        print(out, "Warnings", warnings);
        print(out, "Notes", notes);
        print(out, "A shadow cannot verify", unverified);
        out.println();
        out.println(verdict() + ": " + verdict().text + (verdict() == Verdict.READY ? observedPeriod() : ""));
    }

    private String observedPeriod() {
        Duration observed = Duration.ofMillis(Math.max(0, record.untilMillis() - record.sinceMillis()));
        return " in " + Timestamps.format(observed)
                + (observed.toDays() < 1
                        ? ". Let it run for at least a day, to cover the daily jobs of your clients"
                        : "");
    }

    private static void print(PrintWriter out, String heading, List<String> items) {
        if (!items.isEmpty()) {
            out.println();
            out.println(heading + ":");
            items.forEach(item -> out.println("  - " + Escapes.controls(item)));
        }
    }
}
