package io.zookit.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.console.Browser.Page;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Refusals that name what the visitor can do instead. */
class RemediesTest {
    private static final String API = "/console/api/";

    @Test
    void aGuestIsToldToLogIn(@TempDir Path directory) {
        try (ConsoleServer server = new ConsoleServer(directory, false)) {
            for (String route : List.of("history", "deletions", "diagnostics")) {
                Page page = server.guest().get(API + route, "path", "/", "view", "top");
                assertTrue(page.text().contains("log in as"), page::text);
                assertFalse(page.text().contains("zoo.cfg"), page::text);
            }
        }
    }

    @Test
    void aPasswordIsNotStoredAsADigestId(@TempDir Path directory) {
        try (ConsoleServer server = new ConsoleServer(directory, true)) {
            Browser ann = server.ann();
            ann.post(API + "create", "", "path", "/a");
            Page refused = ann.post(API + "acl", "digest:ann:secret:cdrwa", "path", "/a", "version", "0");
            assertEquals(400, refused.status());
            assertTrue(refused.text().contains("zkTool.sh digest"), refused::text);
            assertFalse(refused.text().contains("secret"), refused::text);
            // The output of openssl rand -base64 32 has the length of a SHA-256 hash, but this server uses SHA-1.
            String generated = Base64.getEncoder().encodeToString(new byte[32]);
            assertEquals(
                    400,
                    ann.post(API + "acl", "digest:ann:" + generated + ":cdrwa", "path", "/a", "version", "0")
                            .status());
            Page saved = ann.post(API + "acl", "digest:" + ConsoleServer.ANN + ":cdrwa", "path", "/a", "version", "0");
            assertEquals(200, saved.status(), saved::text);
            assertEquals(200, ann.get(API + "znode", "path", "/a").status());
        }
    }
}
