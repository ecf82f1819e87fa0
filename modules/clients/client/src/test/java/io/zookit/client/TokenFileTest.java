package io.zookit.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.wire.Xid;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class TokenFileTest extends SessionWithoutSocket {
    @TempDir
    Path directory;

    private Path write(String content) throws IOException {
        return Files.writeString(directory.resolve("token"), content);
    }

    private static TokenFile open(Object file) {
        return TokenFile.of(TokenFile.apply(Map.of(), file.toString())).orElseThrow();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    @Test
    void aPartlyWrittenTokenIsNotUsed() throws IOException {
        TokenFile file = open(write("one\n"));
        assertEquals("jwt", file.scheme());
        assertFalse(file.poll());
        write("tw");
        assertFalse(file.poll());
        write("two");
        assertFalse(file.poll());
        assertEquals("one", text(file.token()));
        assertTrue(file.poll());
        assertEquals("two", text(file.token()));
        assertFalse(file.poll());
    }

    @Test
    void aByteOrderMarkIsNotPartOfTheToken() throws IOException {
        assertEquals("one", text(open(write("\uFEFFone\r\n")).token()));
    }

    @Test
    void thePreviousTokenOutlastsAnUnusableFile() throws IOException {
        TokenFile file = open(write("one"));
        Path path = write("");
        assertFalse(file.poll() || file.poll());
        Files.delete(path);
        assertFalse(file.poll() || file.poll());
        assertEquals("one", text(file.token()));
        write("two");
        assertTrue(file.poll() || file.poll());
    }

    @Test
    void anUnusableFileIsAnErrorAtFirst() throws IOException {
        assertEquals(
                TokenFile.BYTES_MAX,
                open(write("x".repeat(TokenFile.BYTES_MAX))).token().length);
        assertThrows(IllegalArgumentException.class, () -> open(write("x".repeat(TokenFile.BYTES_MAX + 1))));
        assertThrows(IllegalArgumentException.class, () -> open(write(" \n")));
        assertThrows(IllegalArgumentException.class, () -> open(directory));
        assertFalse(assertThrows(IllegalArgumentException.class, () -> open("eyJsecret"))
                .getMessage()
                .contains("secret"));
        assertTrue(TokenFile.of(Map.of()).isEmpty());
    }

    @Test
    void aSessionSendsEachRenewalAndResendsOnlyTheLatest() {
        session.useToken("jwt", "first".getBytes(ISO_8859_1));
        connect(7, 0);
        assertTrue(text(session.out().toByteArray()).contains("first"));
        answer(Xid.AUTH, 0, ErrorCode.OK, body -> {});
        session.useToken("jwt", "second".getBytes(ISO_8859_1));
        assertTrue(text(session.out().toByteArray()).contains("second"));
        answer(Xid.AUTH, 0, ErrorCode.OK, body -> {});
        session.disconnected("closed", 0);
        session.useToken("jwt", "third".getBytes(ISO_8859_1));
        connect(7, 0);
        String sent = text(session.out().toByteArray());
        assertTrue(sent.contains("third"));
        assertFalse(sent.contains("first") || sent.contains("second"));
    }

    @Test
    @Timeout(60)
    void closingAClientEndsTheThreadThatReadsItsFile() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Client client = Client.connect(ClientOptions.of("127.0.0.1:" + silent.getLocalPort())
                    .withProperties(TokenFile.apply(Map.of(), write("one").toString())));
            Thread watcher = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals("zookit-client-token"))
                    .findFirst()
                    .orElseThrow();
            client.close();
            watcher.join();
        }
    }
}
