package io.zookit.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {
    @Test
    void theLayoutIsThatOfApachesServer() {
        Map<String, Object> connection = new LinkedHashMap<>();
        connection.put("session_id", 7L);
        connection.put("paths", List.of("/a", "/b"));
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("connections", List.of(connection));
        answer.put("secure_connections", List.of());
        answer.put("sessions", Map.of());
        answer.put("read_only", false);
        answer.put("error", null);
        assertEquals("""
                {
                  "connections" : [ {
                    "session_id" : 7,
                    "paths" : [ "/a", "/b" ]
                  } ],
                  "secure_connections" : [ ],
                  "sessions" : { },
                  "read_only" : false,
                  "error" : null
                }""", Json.text(answer));
    }

    @Test
    void textStaysText() {
        assertEquals("\"a\\\"b\\\\c\\nd\\u0000é\\ud83d\\ude00\"", Json.text("a\"b\\c\nd\u0000é\ud83d\ude00"));
        assertEquals("\"\\t\\r\\f\\b\\u001b\"", Json.text("\t\r\f\b\u001b"), "as Apache's server has them");
        assertEquals("{\n  \"\\\"\" : 1\n}", Json.text(Map.of("\"", 1)));
    }

    @Test
    void aBodyHasItsDeclaredLength() throws IOException {
        Object value = List.of("é".repeat(20_000), Map.of("key", 1));
        HttpBody body = Json.body(value);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        body.writeTo(out);
        assertEquals(Json.text(value), out.toString(StandardCharsets.UTF_8));
        assertEquals(out.size(), body.length());
    }

    @Test
    void aNonFiniteNumberIsAString() {
        assertEquals("[ \"NaN\", 1.5 ]", Json.text(List.of(Double.NaN, 1.5)));
    }
}
