package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Hosts;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** The resources that the Helm chart renders, and the behavior of its pods. */
@Timeout(600)
@Tag("premerge")
class HelmChartIT {
    @TempDir
    Path directory = Path.of("");

    private static Map<String, Object> pod(Chart chart) {
        return Documents.map(Documents.at(chart.resource("StatefulSet", "zookit"), "spec", "template", "spec"));
    }

    private static Map<String, Object> container(Chart chart) {
        return Documents.list(pod(chart), "containers").get(0);
    }

    @Test
    void aUsersValuesStayText() throws Exception {
        Map<String, Object> texts = new LinkedHashMap<>();
        texts.put("quotes", "a \"b\" 'c' # no comment");
        texts.put("lines", "one\ntwo=3\r\n");
        texts.put("backslash", "C:\\new\\u0041 \\");
        texts.put("blanks", "  before and after  ");
        texts.put("letters", "zażółć: ü = {{ .Release.Name }}");
        texts.put("million", "1000000");
        texts.put("yes", "yes");
        texts.put("brackets", "{a: [1, 2]}");
        Map<String, Object> numbers = Map.of("count", 12_345_678, "share", 0.25, "on", true);
        Map<String, Object> all = new LinkedHashMap<>(texts);
        all.putAll(numbers);
        Path values = Files.writeString(
                directory.resolve("values.yaml"),
                new Yaml().dump(Map.of("config", all, "env", all, "podAnnotations", all)));
        Chart chart = Chart.render(directory, "--values", values.toString());

        Properties lines = new Properties();
        lines.load(new StringReader(Documents.text(chart.resource("ConfigMap", "zookit"), "data", "zoo.cfg")));
        Map<String, String> variables = Chart.environment(container(chart));
        Map<String, Object> annotations = Documents.map(
                Documents.at(chart.resource("StatefulSet", "zookit"), "spec", "template", "metadata", "annotations"));
        all.forEach((key, value) -> {
            assertEquals(value.toString(), lines.getProperty(key), key);
            assertEquals(value.toString(), variables.get(key), key);
            assertEquals(value.toString(), annotations.get(key), key);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config.dataDir=/elsewhere",
                "config.server\\.1=a:1:2",
                "config.a b=1",
                "replicas=many",
                "replica=3",
                "tls.clients.only=true",
                "backup.enabled=true",
                "session.secret=a,config.session\\.secretFile=/b",
                "backup.keep=0",
                "networkPolicy.extraPeers[0].app=shadow",
                "networkPolicy.extraPeers[0].serviceAccount=prod/without-selector",
                "extraVolumeMounts[0].name=without-path",
                "backup.rclone.destination=/tmp/lost-with-the-pod",
                "backup.enabled=true,backup.existingClaim=a,backup.rclone.destination=b:c",
                "heap=1025",
                "env.ZK_SERVER_HEAP=2048",
                "resources.limits.memory=512M",
                "resources.limits.memory=0.25Gi",
                "resources.limits.memory=500000000",
                "persistence.directory=../x",
                // YAML would change a numeric tag: 1.10 would become 1.1.
                "image.tag=110"
            })
    void unsupportedValuesAreRejected(String value) {
        IOException refused = assertThrows(IOException.class, () -> Chart.render(directory, "--set", value));
        assertTrue(refused.getMessage().contains("Error"), refused.getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "heap=1024",
                "heap=2048,resources.limits.memory=4G",
                "heap=2048,resources.limits=null",
                "env.ZK_SERVER_HEAP=omit"
            })
    void aHeapWithinTheMemoryLimitIsAccepted(String values) throws Exception {
        String heap = Chart.environment(container(Chart.render(directory, "--set", values)))
                .get("ZK_SERVER_HEAP");
        assertEquals(values.split("[=,]")[1], heap);
    }

    @Test
    void membersGetTheSessionSecretAndTheTrustedGateways() throws Exception {
        Chart chart = Chart.render(
                directory,
                "--set",
                "session.secret=shared,session.key=bytes,config.gateway\\.trusted\\.1=x509:CN=gateway");
        Properties lines = new Properties();
        lines.load(new StringReader(Documents.text(chart.resource("ConfigMap", "zookit"), "data", "zoo.cfg")));
        assertEquals("x509:CN=gateway", lines.getProperty("gateway.trusted.1"));
        assertEquals("/session/bytes", lines.getProperty("session.secretFile"));
        assertTrue(Documents.list(container(chart), "volumeMounts")
                .contains(Map.of("name", "session", "mountPath", "/session")));
        assertTrue(Documents.list(pod(chart), "volumes")
                .contains(Map.of("name", "session", "secret", Map.of("secretName", "shared", "defaultMode", 0440))));
    }

    @Test
    void serversAndTheBackupJobGetTheirOwnExtraVolumes() throws Exception {
        Path values = Files.writeString(directory.resolve("values.yaml"), """
                extraVolumes: [{name: keys, secret: {secretName: keys, defaultMode: 0440}}]
                extraVolumeMounts: [{name: keys, mountPath: /keys}]
                backup:
                  enabled: true
                  existingClaim: backups
                  extraVolumes: [{name: ca, configMap: {name: ca}}]
                  extraVolumeMounts: [{name: ca, mountPath: /ca}]
                """);
        Chart chart = Chart.render(directory, "--values", values.toString());
        Map<String, Object> keys = Map.of("name", "keys", "secret", Map.of("secretName", "keys", "defaultMode", 0440));
        assertTrue(Documents.list(pod(chart), "volumes").contains(keys));
        assertTrue(Documents.list(container(chart), "volumeMounts")
                .contains(Map.of("name", "keys", "mountPath", "/keys")));

        Object job = Documents.at(
                chart.resource("CronJob", "-zk-backup"), "spec", "jobTemplate", "spec", "template", "spec");
        assertEquals(
                List.of("scripts", "tmp", "backups", "ca"),
                Documents.list(job, "volumes").stream()
                        .map(volume -> volume.get("name"))
                        .toList());
        for (String step : List.of("initContainers", "containers")) {
            assertTrue(Documents.list(job, step, 0, "volumeMounts").contains(Map.of("name", "ca", "mountPath", "/ca")));
        }
    }

    @Test
    void namesThatLookLikeOtherYamlTypesStayText() throws Exception {
        Chart chart = Chart.render(directory, "--namespace", "2026", "--set-string", "fullnameOverride=true");
        Object account = Documents.at(chart.resource("RoleBinding", "true"), "subjects", 0);
        assertEquals("2026", Documents.at(account, "namespace"));
        assertEquals("true", Documents.at(account, "name"));
    }

    @Test
    void theMemberDownAlertMatchesTheServiceMonitorUnderAnyName() throws Exception {
        Chart chart = Chart.render(directory, "--set", "metrics.serviceMonitor=true,fullnameOverride=orders");
        String label = Documents.text(chart.resource("ServiceMonitor", "orders"), "spec", "targetLabels", 0);
        String value = Documents.text(chart.resource("Service", "-headless"), "metadata", "labels", label);
        String selector = "up{" + label.replaceAll("\\W", "_") + "=\"" + value + "\"} == 0";
        assertTrue(
                Files.readString(Chart.FOLDER.resolveSibling("monitoring/alerts.yml"))
                        .contains(selector),
                selector);
    }

    @Test
    void userValuesOverrideChartDefaults() throws Exception {
        Path values = Files.writeString(
                directory.resolve("values.yaml"),
                new Yaml()
                        .dump(Map.of(
                                "config",
                                Map.of("sslQuorum", false, "ssl.clientAuth", "want", "4lw.commands.whitelist", "mntr"),
                                "env",
                                Map.of("ZOO_LOG_DIR", "/data/logs"))));
        Chart chart = Chart.render(
                directory, "--values", values.toString(), "--set", "tls.clients.secret=a,tls.servers.secret=b");
        List<String> lines = Documents.text(chart.resource("ConfigMap", "zookit"), "data", "zoo.cfg")
                .lines()
                .toList();
        assertTrue(
                lines.containsAll(List.of(
                        "sslQuorum=false",
                        "ssl.quorum.keyStore.location=/tls/servers",
                        "ssl.clientAuth=want",
                        "electionPortBindRetry=0",
                        "4lw.commands.whitelist=mntr,conf")),
                lines::toString);
        assertEquals(
                lines.size(),
                lines.stream()
                        .map(line -> line.replaceFirst("=.*", ""))
                        .distinct()
                        .count());
        // Fails on a duplicate name.
        assertEquals("/data/logs", Chart.environment(container(chart)).get("ZOO_LOG_DIR"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "takeover/bitnami.yaml", "takeover/cloudpirates.yaml", "takeover/altinity.yaml"})
    void allPartsFitTogether(String values) throws Exception {
        List<String> options = new ArrayList<>(List.of("--set", "tls.clients.secret=a,tls.servers.secret=b"));
        if (!values.isEmpty()) {
            options.addAll(List.of("--values", Chart.FOLDER.resolve(values).toString()));
        }
        Chart chart = Chart.render(directory, options.toArray(String[]::new));
        Map<String, Object> set = chart.resource("StatefulSet", "zookit");
        Map<String, Object> labels = Documents.map(Documents.at(set, "spec", "template", "metadata", "labels"));
        assertTrue(labels.entrySet()
                .containsAll(Documents.map(Documents.at(set, "spec", "selector", "matchLabels"))
                        .entrySet()));
        for (Map<String, Object> service : chart.resources().stream()
                .filter(each -> each.get("kind").equals("Service"))
                .toList()) {
            assertTrue(labels.entrySet()
                    .containsAll(Documents.map(Documents.at(service, "spec", "selector"))
                            .entrySet()));
        }
        assertEquals("/readyz?exclude=quorum", Documents.text(container(chart), "readinessProbe", "httpGet", "path"));
        Set<String> volumes = new HashSet<>();
        Documents.list(pod(chart), "volumes").forEach(each -> volumes.add(Documents.text(each, "name")));
        Documents.list(set, "spec", "volumeClaimTemplates")
                .forEach(each -> volumes.add(Documents.text(each, "metadata", "name")));
        Set<String> mounted = new HashSet<>();
        Documents.list(container(chart), "volumeMounts").forEach(each -> mounted.add(Documents.text(each, "name")));
        assertEquals(volumes, mounted);
        // The image's default directories are deleted with the pod.
        for (String folder : List.of("ZOO_DATA_DIR", "ZOO_DATA_LOG_DIR")) {
            String value = String.valueOf(Chart.environment(container(chart)).get(folder));
            assertTrue(value.matches("/data(/.*)?"), folder + "=" + value);
        }
        assertEquals(
                Documents.text(set, "spec", "serviceName"),
                Documents.text(
                        chart.resource("Service", values.contains("altinity") ? "zookeepers" : "-headless"),
                        "metadata",
                        "name"));
        assertEquals(
                Documents.text(set, "spec", "serviceName") + ".prod.svc",
                Chart.environment(container(chart)).get("ZOO_MEMBER_DOMAIN"));
    }

    @Test
    void jobsRunWhereTheServersRunAndDoNotBlockARollback() throws Exception {
        Chart chart = Chart.render(
                directory,
                "--set",
                "backup.enabled=true,backup.existingClaim=b,nodeSelector.pool=zk,priorityClassName=high",
                "--set",
                "tolerations[0].key=zk,affinity.nodeAffinity.a=b,affinity.podAntiAffinity.c=d");
        assertEquals("pre-upgrade", Documents.at(chartJob(chart), "metadata", "annotations", "helm.sh/hook"));
        for (Object job : List.of(
                chartJob(chart), Documents.at(chart.resource("CronJob", "-zk-backup"), "spec", "jobTemplate"))) {
            Object pod = Documents.at(job, "spec", "template", "spec");
            for (String key : List.of("nodeSelector", "tolerations", "priorityClassName", "securityContext")) {
                assertEquals(pod(chart).get(key), Documents.at(pod, key));
            }
            assertEquals(
                    Set.of("nodeAffinity"),
                    Documents.map(Documents.at(pod, "affinity")).keySet());
            assertEquals(container(chart).get("resources"), Documents.at(pod, "containers", 0, "resources"));
        }
    }

    /** Scales from three pods to five and back like Kubernetes, with a password and server-only options. */
    @Test
    void thePodsAreAnEnsembleThatGrowsAndShrinks() throws Exception {
        Map<String, String> variables = Map.of("ZOO_SUPER_PASSWORD", "a \"b\\c$d", "JVMFLAGS", "-Xms48m");
        Path values = Files.writeString(
                directory.resolve("values.yaml"),
                new Yaml().dump(Map.of("env", variables, "config", Map.of("4lw.commands.whitelist", "srvr"))));
        Chart three = Chart.render(directory, "--values", values.toString());
        Chart five = Chart.render(directory, "--values", values.toString(), "--set", "replicas=5");
        List<Pod> pods = new ArrayList<>();
        try (Hosts hosts = Hosts.named(
                directory,
                IntStream.range(0, 5)
                        .mapToObj(place -> "zookit-" + place + ".zookit-headless.prod.svc")
                        .toList())) {
            for (int place = 0; place < 5; place++) {
                pods.add(new Pod(hosts, place, directory, container(three)));
            }
            Pod.configure(directory, three);
            for (Pod pod : pods.subList(0, 3)) {
                pod.start();
            }
            for (Pod pod : pods.subList(0, 3)) {
                pod.awaitMode("Mode: leader", "Mode: follower");
            }

            // The new pods must now be admitted.
            pods.get(0).client("create", "/protected", "yes", "ip:10.0.0.1:cdrwa");
            assertTrue(check(hosts, five).contains("after this step the quorum is 3 of 5 servers"));
            Pod.configure(directory, five);
            pods.get(3).start();
            pods.get(4).start();
            pods.get(0).awaitVoters(5);

            // Simulates the configuration after an upgrade that failed halfway.
            Pod.configure(directory, three);
            assertTrue(check(hosts, three).contains("after this step the quorum is 2 of 3 servers"));
            // A pod that is down cannot leave by itself.
            pods.get(3).close();
            pods.get(4).stop(3);
            pods.get(0).awaitVoters(3);

            // Its volume still lists it as a voter.
            Pod.configure(directory, Chart.render(directory, "--values", values.toString(), "--set", "replicas=4"));
            pods.get(3).start();
            pods.get(0).awaitVoters(4);
            Pod.configure(directory, three);
            pods.get(3).stop(3);
            pods.get(0).awaitVoters(3);

            Pod leader = leader(pods);
            leader.stop(3);
            Pod next = leader(pods);
            assertTrue(next.word("memb").contains("being transferred"), next::text);
            next.awaitVoters(3);
            leader.start();
            leader.awaitMode("Mode: follower");
        } finally {
            pods.forEach(Pod::close);
        }
    }

    /** The new pods start before the first one is reconfigured, and must not form an ensemble without its data. */
    @Test
    void aStandaloneServerKeepsItsDataWhenScaledUp() throws Exception {
        String znodes = "--set-file=initialZnodes=" + Files.writeString(directory.resolve("znodes.jsonl"), """
                {"path":"/","data":null,"acl":["world:anyone:cdrwa"]}
                {"path":"/initial","data":"","acl":["world:anyone:cdrwa"]}
                {"zookit":"end of export"}
                """);
        Chart three = Chart.render(directory, znodes);
        List<Pod> pods = new ArrayList<>();
        try (Hosts hosts = Hosts.named(
                directory,
                IntStream.range(0, 3)
                        .mapToObj(place -> "zookit-" + place + ".zookit-headless.prod.svc")
                        .toList())) {
            for (int place = 0; place < 3; place++) {
                pods.add(new Pod(hosts, place, directory, container(three)));
            }
            Pod.configure(directory, Chart.render(directory, znodes, "--set", "replicas=1"));
            Pod first = pods.get(0);
            first.start();
            first.awaitMode("Mode: standalone");
            first.client("create", "/kept", "yes");
            Waiting.until(() -> first.text().contains("Applied the initial znodes"), first::text);
            first.client("delete", "/initial");

            pods.get(1).start();
            pods.get(2).start();
            Waiting.until(() -> pods.get(1).text().contains("zookit-0 is a standalone server"), pods.get(1)::text);
            assertEquals("", pods.get(1).word("srvr"));
            Pod.configure(directory, three);
            first.awaitEnd();
            first.start();
            for (Pod pod : pods) {
                pod.awaitMode("Mode: leader", "Mode: follower");
            }
            for (Pod added : pods.subList(1, 3)) {
                Waiting.until(() -> added.text().contains("skipping"), added::text);
            }
            assertTrue(pods.get(2).client("ls", "/").contains("[kept, zookeeper]"));
        } finally {
            pods.forEach(Pod::close);
        }
    }

    /** The stored membership overrides the new configuration until each server has announced its new client address. */
    @Test
    void clientsConnectToTheAddressInTheNewConfiguration() throws Exception {
        Chart open = Chart.render(directory);
        Chart closed = Chart.render(directory, "--set", "env.ZOO_CLIENT_PORT=127.0.0.1:2181");
        List<String> names = IntStream.range(0, 3)
                .mapToObj(place -> "zookit-" + place + ".zookit-headless.prod.svc")
                .toList();
        List<Pod> pods = new ArrayList<>();
        try (Hosts hosts = Hosts.named(directory, names)) {
            Pod.configure(directory, open);
            for (int place = 0; place < 3; place++) {
                pods.add(new Pod(hosts, place, directory, container(open)));
                pods.get(place).start();
            }
            for (Pod pod : pods) {
                pod.awaitMode("Mode: leader", "Mode: follower");
            }
            assertEquals(0, connected(hosts, names.get(0)));
            for (int place = 2; place >= 0; place--) {
                pods.get(place).stop(3);
                Pod next = new Pod(hosts, place, directory, container(closed));
                pods.set(place, next);
                next.start();
                next.awaitMode("Mode: leader", "Mode: follower");
            }
            for (Pod pod : pods) {
                Waiting.until(
                        () -> pod.word("conf")
                                        .lines()
                                        .filter(line -> line.matches("server\\..*;127\\.0\\.0\\.1:2181"))
                                        .count()
                                == 3,
                        pod::text);
            }
            for (String name : names) {
                assertEquals(1, connected(hosts, name), name);
            }
        } finally {
            pods.forEach(Pod::close);
        }
    }

    /** Connects to the client port from another host, and returns the exit code. */
    private int connected(Hosts hosts, String name) throws Exception {
        List<String> command = List.of("bash", "-c", "exec 3<> \"/dev/tcp/$0/2181\"", name);
        try (Running attempt =
                Running.start(directory, Map.of(), hosts.on(name.startsWith("zookit-0") ? 1 : 0, command))) {
            return attempt.exitCode();
        }
    }

    @Test
    void aServerDoesNotStartEmptyIfItsVolumeHasDataElsewhere() throws Exception {
        Files.writeString(
                Files.createDirectories(directory.resolve("volume-0/data/earlier/place"))
                        .resolve("myid"),
                "1\n");
        Chart moved = Chart.render(directory, "--set", "replicas=1,persistence.directory=new");
        Pod.configure(directory, moved);
        try (Hosts hosts = Hosts.named(directory, List.of("zookit-0.zookit-headless.prod.svc"));
                Running refused = new Pod(hosts, 0, directory, container(moved)).command()) {
            assertEquals(2, refused.exitCode(), refused::text);
            assertTrue(
                    refused.text().contains("persistence.directory of the chart to \"earlier/place\""), refused.text());
        }
        assertFalse(Files.exists(directory.resolve("volume-0/data/new/myid")));
    }

    private static Pod leader(List<Pod> pods) throws Exception {
        for (Pod pod : pods) {
            if (pod.word("srvr").contains("Mode: leader")) {
                return pod;
            }
        }
        throw new AssertionError("no pod leads");
    }

    /** Runs the check job of an upgrade against the previous configuration, and returns its output. */
    private String check(Hosts hosts, Chart next) throws Exception {
        Map<String, Object> job = Documents.list(chartJob(next), "spec", "template", "spec", "containers")
                .get(0);
        try (Running check = new Pod(hosts, 0, directory, job).command()) {
            assertEquals(0, check.exitCode(), check.text());
            return check.text();
        }
    }

    private static Map<String, Object> chartJob(Chart chart) {
        return chart.resource("Job", "-check");
    }
}
