package io.zookit.http;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An answer.
 *
 * @param status such as 200
 * @param headers by name, beside those that each answer has
 * @param body what the client gets
 */
public record HttpAnswer(int status, Map<String, String> headers, HttpBody body) {
    private static final String CONTENT_TYPE = "Content-Type";
    private static final String UTF_8 = "; charset=utf-8";

    /** Text for people. */
    public static HttpAnswer text(int status, String text) {
        return of(status, "text/plain" + UTF_8, text);
    }

    /**
     * Returns status 405 with the {@code Allow} header that it requires.
     *
     * @param allowed the supported methods, such as {@code GET, HEAD}
     */
    public static HttpAnswer methodNotAllowed(String allowed) {
        return text(405, "method not allowed; use " + allowed + "\n").with("Allow", allowed);
    }

    /** Returns a value as JSON, see {@link Json}. The value must not change afterwards. */
    public static HttpAnswer json(int status, Object value) {
        return of(status, "application/json", Json.body(value));
    }

    /** Text of any type. */
    public static HttpAnswer of(int status, String contentType, String text) {
        return of(status, contentType, HttpBody.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** A body of any type and length. */
    public static HttpAnswer of(int status, String contentType, HttpBody body) {
        return new HttpAnswer(status, Map.of(CONTENT_TYPE, contentType), body);
    }

    /** The same with a further header. */
    public HttpAnswer with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new HttpAnswer(status, more, body);
    }
}
