package io.zookit.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.console.Browser.Page;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ACL edits, recursive deletes, exports, imports and live updates through the console's API. */
@Tag("slow")
class SubtreeOperationsTest {
    private static final String API = "/console/api/";
    /** Starts an export. Each further line has a relative path, Base64 data, a sequence counter and ACL entries. */
    private static final String HEADER = "# znodes 2\n";

    private static final String OPEN_ACL = "\tworld:anyone:cdrwa\n";

    private ConsoleServer server;
    private Browser guest;
    private Browser ann;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new ConsoleServer(directory, true);
        guest = server.guest();
        ann = server.ann();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static Page assertPage(int status, String part, Page page) {
        assertEquals(status, page.status(), page.text());
        assertTrue(page.text().contains(part), () -> part + " is not in " + page.text());
        return page;
    }

    private static String field(String name, Page page) {
        Matcher value =
                Pattern.compile("\"" + name + "\":(?:\"([^\"]*)\"|(\\w+))").matcher(page.text());
        assertTrue(value.find(), page::text);
        return value.group(1) == null ? value.group(2) : value.group(1);
    }

    private void create(String... paths) {
        for (String path : paths) {
            assertPage(200, "", ann.post(API + "create", "", "path", path));
        }
    }

    private Page setAcl(String path, String entries, int version) {
        return ann.post(API + "acl", entries, "path", path, "version", Integer.toString(version));
    }

    private Page deleteAll(String path, int confirmed) {
        return ann.post(API + "delete", "", "path", path, "version", "0", "count", Integer.toString(confirmed));
    }

    private Page importPart(String path, String step, String lines) {
        return ann.post(API + "import", HEADER + lines, "path", path, "step", step);
    }

    private void importAll(String path, String lines) {
        List<String> all = lines.lines().toList();
        for (String step : List.of("create", "counters")) {
            for (int from = 0; from < all.size(); from += SubtreeImport.PART_LINES_MAX) {
                List<String> part = all.subList(from, Math.min(all.size(), from + SubtreeImport.PART_LINES_MAX));
                assertPage(
                        200,
                        step.equals("counters") ? "\"refused\":0" : "",
                        importPart(path, step, String.join("\n", part)));
            }
        }
    }

    private String export(String path) {
        Page page = assertPage(200, "", ann.get(API + "export", "path", path));
        StringBuilder text = new StringBuilder(field("text", page));
        while (field("done", page).equals("false")) {
            page = assertPage(200, "", ann.get(API + "export", "id", field("id", page)));
            text.append(field("text", page));
        }
        // Decodes the JSON escapes.
        return Pattern.compile("\\\\(u....|.)")
                .matcher(text)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group(1)) {
                            case "t", "u0009" -> "\t";
                            case "n", "u000a" -> "\n";
                            default -> escape.group(1);
                        }));
    }

    @Test
    void anAclIsReplacedOnlyAtTheDisplayedVersion() {
        create("/a");
        assertPage(200, "\"aversion\":1", setAcl("/a", "auth::cdrwa\nworld:anyone:r", 0));
        assertPage(
                200,
                "[\"digest:" + ConsoleServer.ANN + ":cdrwa\",\"world:anyone:r\"]",
                ann.get(API + "znode", "path", "/a"));
        assertPage(409, "modified by another client", setAcl("/a", "world:anyone:cdrwa", 0));
        assertPage(400, "at least one entry", setAcl("/a", "", 1));
        assertPage(400, "letters of cdrwa", setAcl("/a", "world:anyone:x", 1));
        assertPage(400, "is invalid", setAcl("/a", "ip:nowhere:r", 1));
        assertPage(400, "hidden a password hash", setAcl("/a", "digest:bob:x:r", 1));
        assertPage(200, "", setAcl("/a", "world:anyone:r", 1));
        assertPage(403, "the ACL of /a", setAcl("/a", "world:anyone:cdrwa", 2));
    }

    @Test
    void aRecursiveDeleteIsOneTransaction() {
        StringBuilder lines = new StringBuilder("\t\t0" + OPEN_ACL);
        for (int i = 0; i < 6_000; i++) {
            lines.append(String.format("/n-%04d\t\t0", i)).append(OPEN_ACL);
        }
        importAll("/app", lines.toString());
        create("/before");
        assertPage(409, "now contains 6001 znodes", deleteAll("/app", 6_000));
        Page step = assertPage(200, "\"done\":true", deleteAll("/app", 6_001));
        assertEquals("6001", field("deleted", step));
        create("/after");
        assertEquals(404, ann.get(API + "count", "path", "/app").status());
        // Each of the two requests first tries to delete only the top, which takes a zxid although it fails.
        assertEquals(3, creationZxid("/after") - creationZxid("/before") - 1);
    }

    private long creationZxid(String path) {
        return Long.decode(field("czxid", ann.get(API + "znode", "path", path)));
    }

    @Test
    void aRecursiveDeleteFallsBackIfALeafDeniesDelete() {
        create("/app", "/app/a", "/app/a/leaf");
        assertPage(200, "", setAcl("/app/a/leaf", "world:anyone:r", 0));
        assertEquals("3", field("deleted", assertPage(200, "\"done\":true", deleteAll("/app", 3))));
    }

    @Test
    void aLargeSubtreeSurvivesExportDeleteAndImport(@TempDir Path directory) {
        // Without the recursive remove, the delete takes several steps.
        server.close();
        server = new ConsoleServer(directory, true, false);
        guest = server.guest();
        ann = server.ann();
        StringBuilder lines = new StringBuilder("\tdG9w\t77" + OPEN_ACL);
        for (String parent : List.of("/a", "/a b", "/b\\u005c")) {
            lines.append(parent).append("\t-\t9000\tworld:anyone:cdra\tip:10.0.0.0/8:r\n");
            for (int i = 0; i < 2_000; i++) {
                String child = String.format("%s/n-%010d", parent, i);
                lines.append(child).append("\t\t").append(i % 500 == 7 ? 1 : 0).append(OPEN_ACL);
                lines.append(i % 500 == 7 ? child + "/below\tAP8=\t0" + OPEN_ACL : "");
            }
        }
        importAll("/app", lines.toString());
        create("/app2");
        assertEquals(HEADER + lines, export("/app"));
        assertEquals("6016", field("count", guest.get(API + "count", "path", "/app")));

        assertPage(409, "now contains 6016 znodes", deleteAll("/app", 6_015));
        Page step = assertPage(200, "\"done\":false", deleteAll("/app", 6_016));
        int deleted = Integer.parseInt(field("deleted", step));
        while (field("done", step).equals("false")) {
            step = assertPage(200, "", deleteAll("/app", 6_016));
            deleted += Integer.parseInt(field("deleted", step));
        }
        assertEquals(6_016, deleted);
        assertEquals(
                List.of("# znodes 2", "", "/app2"),
                export("/").lines().map(line -> line.split("\t")[0]).toList());
    }

    private Page previewDelete(String path) {
        return ann.post(API + "preview-delete", "", "path", path);
    }

    @Test
    void thePreviewOfADeleteFindsEachAclThatWouldStopIt() {
        create("/app", "/app/a", "/app/b", "/app/b/c", "/app/b/c/leaf");
        // The ACL of a leaf does not matter.
        setAcl("/app/a", "world:anyone:a", 0);
        assertEquals("5", field("checked", assertPage(200, "\"done\":true", previewDelete("/app"))));

        setAcl("/app/b/c", "world:anyone:cra", 0);
        for (String top : List.of("/app", "/app/b/c", "/app/b/c/leaf")) {
            assertPage(403, "the ACL of /app/b/c does not allow deleting /app/b/c/leaf", previewDelete(top));
        }
        setAcl("/app/b/c", "world:anyone:da", 1);
        assertPage(403, "listing the children of /app/b/c", previewDelete("/app"));
        assertPage(400, "cannot be deleted recursively", previewDelete("/zookeeper"));
        assertPage(403, "login", guest.post(API + "preview-delete", "", "path", "/app"));

        setAcl("/app/b/c", "auth::rd", 2);
        assertPage(200, "\"done\":true", previewDelete("/app"));
        assertEquals("5", field("deleted", deleteAll("/app", 5)));
    }

    @Test
    void thePreviewOfADeleteAcceptsUnreadableZnodesThatOneTransactionRemoves() {
        create("/app", "/app/hidden", "/app/hidden/leaf");
        setAcl("/app/hidden", "world:anyone:d", 0);
        assertPage(200, "\"done\":true", previewDelete("/app"));
        assertEquals("3", field("deleted", deleteAll("/app", 3)));
    }

    @Test
    void aRecursiveDeleteChecksItsTopBeforeItDeletesAnything() {
        create("/kept", "/kept/a", "/kept/a/b");
        assertPage(409, "modified", ann.post(API + "delete", "", "path", "/kept", "version", "5", "count", "3"));
        setAcl("/kept", "world:anyone:ra", 0);
        assertPage(403, "the ACL of /kept ", deleteAll("/kept/a", 2));
        assertEquals("3", field("count", ann.get(API + "count", "path", "/kept")));
        assertPage(403, "an ACL prevents deleting /kept/a", deleteAll("/kept", 3));
        for (String path : List.of("/", "/zookeeper", "/zookeeper/quota")) {
            assertPage(400, "cannot be deleted recursively", deleteAll(path, 100));
        }
    }

    @Test
    void importOverwritesOnlyOnRequest() {
        create("/app", "/app/old", "/app/other");
        String lines = "\t\t0" + OPEN_ACL + "/new\t\t0" + OPEN_ACL + "/old\tbmV3\t0\tworld:anyone:rwa\n";
        Page compared = importPart("/app", "compare", lines);
        for (String count : List.of("missing", "different", "identical")) {
            assertEquals("1", field(count, compared));
        }
        assertPage(404, "does not exist", ann.get(API + "znode", "path", "/app/new"));
        assertPage(200, "\"missing\":1", importPart("/app", "create", lines));
        assertPage(200, "\"data\":\"\"", ann.get(API + "znode", "path", "/app/old"));
        assertPage(200, "\"different\":1", importPart("/app", "replace", lines));
        assertPage(200, "\"identical\":3", importPart("/app", "compare", lines));
        assertPage(200, "", ann.get(API + "znode", "path", "/app/other"));
    }

    @Test
    void format1GetsCountersAboveItsChildren() {
        String file = "# znodes 1\r\n\t-\tworld:anyone:r\r\n/job-0000000041\t-\tworld:anyone:r\r\n";
        for (String step : List.of("create", "counters")) {
            assertPage(200, "", ann.post(API + "import", file, "path", "/q", "step", step, "noAcl", "true"));
        }
        assertEquals(HEADER + "\t-\t42" + OPEN_ACL + "/job-0000000041\t-\t0" + OPEN_ACL, export("/q"));
    }

    @Test
    void anInvalidPartIsRejectedBeforeAnythingIsWritten() {
        String top = "\t-\t0" + OPEN_ACL;
        assertPage(400, "not an export", ann.post(API + "import", "{}\n", "path", "/app", "step", "create"));
        assertPage(400, "line 3 cannot be parsed", importPart("/app", "create", top + "/a\t!\t0" + OPEN_ACL));
        assertPage(400, "line 3 has an invalid path", importPart("/app", "create", top + "/../a\t-\t0" + OPEN_ACL));
        assertPage(
                400, "line 3 has an ACL with a hidden", importPart("/app", "create", top + "/a\t-\t0\tdigest:bob:x:r"));
        assertPage(
                400, "line 2 would write to /zookeeper", importPart("/", "create", "/zookeeper/.ext\t-\t0" + OPEN_ACL));
        assertPage(413, "at most", importPart("/app", "create", top.repeat(SubtreeImport.PART_LINES_MAX + 1)));
        assertPage(404, "/app does not exist", importPart("/app/below", "create", top));
    }

    @Test
    void theNewRoutesObeyAclsAndTheWriteSwitch(@TempDir Path other) {
        create("/app");
        ann.post(API + "create", "secret", "path", "/app/own", "own", "true");
        assertPage(403, "the ACL of /app/own", guest.get(API + "export", "path", "/app"));
        assertPage(403, "the ACL of /app/own", guest.get(API + "count", "path", "/app/own"));
        assertPage(200, "\"stats\":[null]", guest.post(API + "stats", "/app/own"));
        Browser remote = new Browser(server.pages(), Browser.ELSEWHERE);
        assertPage(401, "log in", remote.post(API + "stats", "/"));
        for (String name : List.of("export", "count", "history")) {
            assertPage(401, "log in", remote.get(API + name, "path", "/"));
        }
        try (ConsoleServer readOnly = new ConsoleServer(other, false)) {
            for (Browser browser : List.of(guest, remote, readOnly.ann())) {
                for (String name : List.of("acl", "delete", "import", "undelete")) {
                    assertPage(
                            403,
                            "requires a login",
                            browser.post(API + name, "", "path", "/app", "version", "0", "count", "9"));
                }
            }
        }
    }

    @Test
    void statsAreSentOnlyAfterAChange() {
        create("/a");
        String zxid = field("zxid", assertPage(200, "\"children\":0", ann.post(API + "stats", "/a\n/missing")));
        assertFalse(ann.post(API + "stats", "/a", "since", zxid).text().contains("stats"));
        create("/a/b");
        assertPage(200, "\"children\":1", ann.post(API + "stats", "/a", "since", zxid));
        assertPage(400, "paths", ann.post(API + "stats", "/a\n".repeat(LiveStats.PATHS_MAX + 1)));
    }

    @Test
    void anExportThatAnEditorHasSavedIsImported() {
        String file = HEADER + "\t-\t1" + OPEN_ACL + "/space \t\t0" + OPEN_ACL;
        String edited = (char) 0xfeff + file.replace("\n", "  \r\n") + "\r\n";

        assertPage(200, "\"missing\":2", ann.post(API + "import", edited, "path", "/app", "step", "create"));
        assertEquals(file, export("/app"));
    }

    @Test
    void thePreviewOfAnImportCountsMissingPermissions() {
        String lines = "\t-\t0\tworld:anyone:r\n/child\t-\t0" + OPEN_ACL;

        assertEquals("1", field("unwritable", assertPage(200, "\"missing\":2", importPart("/app", "compare", lines))));
        assertPage(404, "does not exist", ann.get(API + "znode", "path", "/app"));
        assertPage(403, "the import is incomplete", importPart("/app", "create", lines));
    }

    @Test
    void earlierDataRequiresALogin() {
        for (String name : List.of("history", "deletions", "earlier")) {
            assertPage(403, "requires the login", guest.get(API + name, "path", "/"));
        }
    }
}
