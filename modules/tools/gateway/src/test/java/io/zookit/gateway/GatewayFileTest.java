package io.zookit.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class GatewayFileTest {
    @TempDir
    Path directory = Path.of("");

    private Path write(String text, Charset encoding) throws IOException {
        return Files.writeString(directory.resolve("gateway.cfg"), text, encoding);
    }

    private static Config config(Path file) {
        return GatewayOptions.of(
                        new CommandLine(GatewayOptions.specification()).parseArgs("--servers=zk1", "--config=" + file))
                .config();
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1, false", "UTF-8, false", "UTF-8, true"})
    void readsTheEncodingsOfCommonEditors(Charset encoding, boolean byteOrderMark) throws IOException {
        String text = "secureClientPort=2281\r\n# f\u00fcr\r\nssl.keyStore.password=s\u00fc\u00df \r\n";
        Config config = config(write((byteOrderMark ? "\ufeff" : "") + text, encoding));
        assertEquals(2281, config.secureClientPort().orElseThrow());
        assertEquals("s\u00fc\u00df", config.text("ssl.keyStore.password").orElseThrow());
    }

    @Test
    void aLatin1CommentDoesNotChangeAUtf8Value() throws IOException {
        Path file = write("# f\u00fcr\nsecureClientPort=2281\n", ISO_8859_1);
        Files.writeString(file, "ssl.keyStore.password=\u20ac", UTF_8, StandardOpenOption.APPEND);
        assertEquals("\u20ac", config(file).text("ssl.keyStore.password").orElseThrow());
    }

    @Test
    void theKeysOfAClientFileDoNotReachTheListeners() throws IOException {
        Config config = config(write("""
                zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
                zookeeper.request.timeout=5000
                zookeeper.sasl.client=false
                zookeeper.fips-mode=false
                java.security.auth.login.config=/etc/jaas.conf
                jute.maxbuffer=2000000
                """, UTF_8));
        assertEquals("2000000", config.text("jute.maxbuffer").orElseThrow());
        assertTrue(config.entry("java.security.auth.login.config").isEmpty());
        assertTrue(config.entries().stream().noneMatch(entry -> entry.key().startsWith("zookeeper.")));
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper.client.secur=true, Did you mean zookeeper.client.secure?",
        "zookeeper.ssl.hostnameVerifcation=true, Did you mean zookeeper.ssl.hostnameVerification?",
        "zookeeper.ssl.keyStore.pasword=hidden, Did you mean zookeeper.ssl.keyStore.password?",
        "ssl.clientAuht=need, Did you mean ssl.clientAuth?",
        "enforce.auth.enabled=true, not a gateway key",
        "zookeeper.client.secure=yes, expected true or false",
        "zookeeper.ssl.keyStore.password=hidden, need zookeeper.client.secure=true",
        "zookeeper.ssl.context.supplier.class=Own, cannot use this class",
        "ssl.keyStore.location=tls, need secureClientPort",
        "ssl.keyStore.location=C:\\users, four hexadecimal digits"
    })
    void errorsNameTheLineAndHidePasswords(String line, String reason) throws IOException {
        Path file = write("# comment\r\n" + line, UTF_8);
        String message =
                assertThrows(IllegalArgumentException.class, () -> config(file)).getMessage();
        assertTrue(message.startsWith(file + ":2") && message.contains(reason), message);
        assertFalse(message.contains("hidden"), message);
    }

    @Test
    void anInvalidListenerValueNamesItsLine() throws IOException {
        Path file = write("\nsecureClientPort=many", UTF_8);
        String message = Problem.errorsOf(config(file).problems()).get(0);
        assertTrue(message.startsWith(file + ":2 secureClientPort=many"), message);
    }

    @Test
    void aMissingFileIsAnError() {
        String message = assertThrows(IllegalArgumentException.class, () -> config(directory.resolve("none")))
                .getMessage();
        assertTrue(message.contains("there is no such file"), message);
    }
}
