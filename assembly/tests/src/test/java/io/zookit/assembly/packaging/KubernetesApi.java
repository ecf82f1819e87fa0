package io.zookit.assembly.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A read-only Kubernetes API server on loopback, with the discovery documents that Helm needs for the chart. */
final class KubernetesApi implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, String> documents = new ConcurrentHashMap<>();

    KubernetesApi() throws IOException {
        put("/version", "{'major': '1', 'minor': '34', 'gitVersion': 'v1.34.0'}");
        put("/api", "{'kind': 'APIVersions', 'versions': ['v1']}");
        putKinds("/api/", "v1", "Pod", "Service", "ServiceAccount", "ConfigMap");
        putKinds("/apis/", "apps/v1", "StatefulSet");
        putKinds("/apis/", "policy/v1", "PodDisruptionBudget");
        putKinds("/apis/", "rbac.authorization.k8s.io/v1", "Role", "RoleBinding");
        putKinds("/apis/", "networking.k8s.io/v1", "NetworkPolicy");
        String groups = Stream.of("apps", "policy", "networking.k8s.io", "rbac.authorization.k8s.io")
                .map(name ->
                        "{'name': '%s', 'versions': [{'groupVersion': '%1$s/v1', 'version': 'v1'}]}".formatted(name))
                .collect(Collectors.joining(","));
        put("/apis", "{'kind': 'APIGroupList', 'groups': [" + groups + "]}");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Serves a JSON document, in which apostrophes stand for quotation marks. */
    void put(String path, String json) {
        documents.put(path, json.replace('\'', '"'));
    }

    /** Writes a kubeconfig file for this server. */
    Path writeConfig(Path directory) throws IOException {
        return Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
                contexts: [{name: test, context: {cluster: test}}]
                current-context: test
                """.formatted(
                        server.getAddress().getPort()));
    }

    private void putKinds(String prefix, String groupVersion, String... kinds) {
        String resources = Stream.of(kinds)
                .map(kind -> "{'name': '%s', 'kind': '%s', 'namespaced': true, 'verbs': ['get']}"
                        .formatted(kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie") + "s", kind))
                .collect(Collectors.joining(","));
        put(
                prefix + groupVersion,
                "{'kind': 'APIResourceList', 'groupVersion': '%s', 'resources': [%s]}"
                        .formatted(groupVersion, resources));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String document = documents.get(exchange.getRequestURI().getPath());
            if (document == null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            byte[] body = document.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
