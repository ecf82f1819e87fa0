package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InputEncodingTest {
    private static final Charset GBK = Charset.forName("GBK");

    @Test
    void pipedUtf8IsNotMistakenForTheLocalesCharset() {
        InputEncoding pipe = new InputEncoding(GBK, false);
        assertEquals("杭州", pipe.decode("杭州".getBytes(GBK)));
        assertEquals("ls /", pipe.decode("ls /".getBytes(GBK)));
        List<String> words = List.of(pipe.decode("你好".getBytes(StandardCharsets.UTF_8)));
        assertThrows(CommandException.class, () -> InputEncoding.requireIntact(words));
    }

    @Test
    void typedTextFollowsTheLocaleEvenIfItIsValidUtf8() {
        assertEquals(
                "系统", InputEncoding.of(Map.of("native.encoding", "GBK"), true).decode("系统".getBytes(GBK)));
    }
}
