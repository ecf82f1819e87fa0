package io.zookit.assembly.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An S3 endpoint on loopback with one bucket, named {@code bucket}. It denies the creation of a bucket that exists, and lists no objects. */
final class S3Bucket implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, String> objects = new ConcurrentHashMap<>();
    private volatile boolean exists;

    S3Bucket(boolean exists) throws IOException {
        this.exists = exists;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/bucket", this::handle);
        server.start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    List<String> contents() {
        return List.copyOf(objects.values());
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String key = exchange.getRequestURI().getPath().replaceFirst("/bucket/?", "");
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            String method = exchange.getRequestMethod();
            if (method.equals("HEAD")) {
                String content = objects.getOrDefault(key, "");
                exchange.getResponseHeaders().set("Content-Length", Integer.toString(content.length()));
                exchange.getResponseHeaders().set("Last-Modified", "Tue, 01 Jan 2030 00:00:00 GMT");
                exchange.sendResponseHeaders(content.isEmpty() ? 404 : 200, -1);
            } else if (method.equals("PUT") && key.isEmpty()) {
                boolean denied = exists;
                exists = true;
                respond(exchange, denied ? 403 : 200, denied ? "<Error><Code>AccessDenied</Code></Error>" : "");
            } else if (!exists) {
                respond(exchange, 404, "<Error><Code>NoSuchBucket</Code></Error>");
            } else if (method.equals("PUT")) {
                objects.put(key, body);
                respond(exchange, 200, "");
            } else {
                respond(exchange, 200, "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>");
            }
        }
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
        exchange.getResponseBody().write(body.getBytes(UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
