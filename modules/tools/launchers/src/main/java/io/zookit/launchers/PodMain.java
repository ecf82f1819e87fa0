package io.zookit.launchers;

import io.zookit.json.JsonReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/**
 * The commands that {@code image/member.sh} delegates to Java. They are not in the tools, because a distribution may omit those.
 *
 * <pre>
 * check FROM TO FIRST_ID URL    checks a change of the size; URL is a pod's metrics port, with {} for its ordinal
 * replicas                      prints the replica count of the Kubernetes Scale object on standard input
 * digest ALGORITHM              prints the digest identity for the USER:PASSWORD on standard input
 * </pre>
 */
final class PodMain {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final Pattern VOTERS = Pattern.compile("^quorum_size ([0-9]{1,9})", Pattern.MULTILINE);

    private PodMain() {}

    public static void main(String[] args) throws IOException {
        try {
            switch (args[0]) {
                case "check" ->
                    check(
                                    Integer.parseInt(args[1].strip()),
                                    Integer.parseInt(args[2]),
                                    Long.parseLong(args[3]),
                                    args[4])
                            .ifPresent(PodMain::fail);
                case "replicas" -> replicas(read(System.in)).ifPresent(System.out::println);
                case "digest" ->
                    System.out.println(DigestAuthenticationProvider.generateDigest(read(System.in), args[1]));
                default -> fail("unknown command " + args[0]);
            }
        } catch (IllegalArgumentException | NoSuchAlgorithmException invalid) {
            fail(args[0] + ": " + invalid.getMessage());
        }
    }

    private static void fail(String message) {
        System.err.println(message);
        System.exit(1);
    }

    /** Returns empty for no replicas, because Kubernetes omits the field then. */
    static OptionalInt replicas(String json) {
        return (JsonReader.read(json) instanceof Map<?, ?> scale
                        && scale.get("spec") instanceof Map<?, ?> spec
                        && spec.get("replicas") instanceof Long count)
                ? OptionalInt.of(count.intValue())
                : OptionalInt.empty();
    }

    private static Optional<String> check(int configured, int size, long firstId, String url) {
        // After an upgrade that failed halfway, the members know their number and the configuration does not.
        int voters = IntStream.range(0, configured)
                .mapToObj(
                        ordinal -> VOTERS.matcher(get(url + "/metrics", ordinal).orElse("")))
                .filter(Matcher::find)
                .map(metric -> Integer.valueOf(metric.group(1)))
                .filter(count -> count > 1)
                .findFirst()
                .orElse(configured);
        return new ResizeCheck(firstId, id -> get(url + "/readyz", id - firstId).isPresent(), System.out::println)
                .run(voters, size);
    }

    /** Returns empty if the pod is unreachable or responds with an error. */
    private static Optional<String> get(String url, long ordinal) {
        try {
            URLConnection connection = URI.create(url.replace("{}", Long.toString(ordinal)))
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setRequestProperty("Accept", "*/*");
            try (InputStream body = connection.getInputStream()) {
                return Optional.of(read(body));
            }
        } catch (IOException notServing) {
            return Optional.empty();
        }
    }

    private static String read(InputStream input) throws IOException {
        return new String(input.readAllBytes(), StandardCharsets.UTF_8);
    }
}
