package io.zookit.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.console.Browser.Page;
import io.zookit.json.JsonReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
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
    private static final String OPEN = "world:anyone:cdrwa";
    private static final String END = "{\"zookit\":\"end of export\"}\n";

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

    /** Returns a line of an export. */
    private static String line(String path, String data, String acl) {
        return "{\"path\":\"" + path + "\",\"data\":\"" + data + "\",\"acl\":[\"" + acl + "\"]}\n";
    }

    /** Uploads a file in ASCII, or a short one, and repeats a step until it is done or fails. */
    private Page importFile(String path, String step, String file, String... options) {
        List<String> query = new ArrayList<>(List.of(options));
        query.addAll(List.of("step", "start", "path", path, "size", Integer.toString(file.getBytes(UTF_8).length)));
        String id = field("id", ann.post(API + "import", "", query.toArray(String[]::new)));
        for (int at = 0; at < file.length(); at += ImportHandler.PART_BYTES_MAX) {
            String part = file.substring(at, Math.min(file.length(), at + ImportHandler.PART_BYTES_MAX));
            assertPage(200, "", ann.post(API + "import", part, "id", id, "step", "upload"));
        }
        Page page;
        do {
            page = ann.post(API + "import", "", "id", id, "step", step);
        } while (page.status() == 200 && field("done", page).equals("false"));
        return page;
    }

    private void importAll(String path, String lines) {
        assertPage(200, "\"refusedCounters\":0", importFile(path, "create", lines + END));
    }

    /** Returns an export without its closing record. */
    private String export(String path) {
        StringBuilder text = new StringBuilder();
        Page page = ann.get(API + "export", "path", path);
        while (true) {
            text.append(((Map<?, ?>) JsonReader.read(assertPage(200, "", page).text())).get("text"));
            if (field("done", page).equals("true")) {
                return text.substring(0, text.lastIndexOf("{\"zookit\":\"end of export\""));
            }
            page = ann.get(API + "export", "id", field("id", page));
        }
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
        StringBuilder lines = new StringBuilder(line("/", "", OPEN));
        for (int i = 0; i < 6_000; i++) {
            lines.append(line("/n-" + i, "", OPEN));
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
        List<String> lines = new ArrayList<>(List.of(line("/", "top", OPEN).replace("]}", "],\"counter\":77}")));
        for (String parent : List.of("/a", "/a b", "/b\\\\")) {
            lines.add(line(parent, "", "world:anyone:cdra\",\"ip:10.0.0.0/8:r").replace("]}", "],\"counter\":9000}"));
            for (int i = 0; i < 2_000; i++) {
                String child = String.format("%s/n-%010d", parent, i);
                lines.add(
                        line(child, "value".repeat(10), OPEN).replace("]}", i % 500 == 7 ? "],\"counter\":1}" : "]}"));
                if (i % 500 == 7) {
                    lines.add(line(child + "/below", "AP8=", OPEN).replace("data", "dataBase64"));
                }
            }
        }
        String inTreeOrder = String.join("", lines);
        Collections.shuffle(lines, new Random(1));
        importAll("/app", String.join("", lines));
        create("/app2");
        assertEquals(inTreeOrder, export("/app"));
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
                List.of("/", "/app2"),
                export("/").lines().map(line -> line.split("\"", -1)[3]).toList());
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
    void thePreviewOfADeleteChecksMoreNamesThanItsMemoryHolds() {
        create("/app");
        for (int i = 0; i < 40; i++) {
            create("/app/" + i, "/app/" + i + "/" + "n".repeat(1_000));
        }
        try (Znodes znodes = server.znodes()) {
            assertEquals(Map.of("checked", 81L, "done", true), new DeletionPreview(znodes, "/app", 20_000).next());
            for (int i = 0; i < 40; i++) {
                setAcl("/app/" + i, "world:anyone:ra", 0);
                assertThrows(RefusedException.class, new DeletionPreview(znodes, "/app", 20_000)::next);
                setAcl("/app/" + i, OPEN, 1);
            }
        }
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
        String file = line("/", "", OPEN) + line("/new", "", OPEN) + line("/old", "new", "world:anyone:rwa") + END;
        Page compared = importFile("/app", "preview", file);
        for (String count : List.of("missing", "different", "replaceable", "identical")) {
            assertEquals("1", field(count, compared));
        }
        assertPage(404, "does not exist", ann.get(API + "znode", "path", "/app/new"));
        assertEquals("1", field("kept", assertPage(200, "\"created\":1", importFile("/app", "create", file))));
        assertPage(200, "\"data\":\"\"", ann.get(API + "znode", "path", "/app/old"));
        assertPage(200, "\"overwritten\":1", importFile("/app", "replace", file));
        assertPage(200, "\"identical\":3", importFile("/app", "preview", file));
        assertPage(200, "", ann.get(API + "znode", "path", "/app/other"));
    }

    @Test
    void format1GetsCountersAboveItsChildren() {
        String file = "# znodes 1\r\n\t\tworld:anyone:r\r\n/job-0000000041\t\tworld:anyone:r\r\n";
        assertPage(200, "", importFile("/q", "create", file, "noAcl", "true"));
        assertEquals(
                line("/", "", OPEN).replace("]}", "],\"counter\":42}") + line("/job-0000000041", "", OPEN),
                export("/q"));
    }

    @Test
    void anInvalidFileIsRejectedBeforeAnythingIsWritten() {
        String top = line("/", "", OPEN);
        assertPage(400, "line 1 is the last record, but not the closing", importFile("/app", "create", top));
        assertPage(
                400, "line 2 has an invalid path", importFile("/app", "create", top + line("/../a", "", OPEN) + END));
        assertPage(
                400,
                "line 2 has an ACL with a hidden",
                importFile("/app", "create", top + line("/a", "", "digest:bob:x:r") + END));
        assertPage(
                400,
                "line 2 would write to /zookeeper",
                importFile("/", "create", top + line("/zookeeper", "", OPEN) + END));
        assertPage(
                413,
                "use zkCli.sh",
                ann.post(API + "import", "", "path", "/app", "step", "start", "size", "2147483647"));
        assertPage(404, "does not exist", ann.get(API + "znode", "path", "/app"));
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
        String lines = line("/", "ä", OPEN).replace("]}", "],\"counter\":1}") + line("/space ", "", OPEN);
        String edited = (char) 0xfeff + ("# note\n" + lines + END).replace("\n", "  \r\n") + "\r\n";

        assertPage(200, "\"created\":2", importFile("/app", "create", edited));
        assertEquals(lines, export("/app"));
    }

    @Test
    void thePreviewRefusesAnImportThatCannotWork() {
        String top = line("/", "", OPEN);
        assertPage(404, "the parent /missing does not exist", importFile("/missing/app", "preview", top + END));
        assertPage(
                400,
                "line 2: the ACL for /app/a is invalid",
                importFile("/app", "preview", top + line("/a", "", "ip:nowhere:r") + END));
        assertPage(
                413,
                "line 2 has 1100000 bytes",
                importFile("/app", "preview", top + line("/a", "x".repeat(1_100_000), OPEN) + END));
        // The read-only znode ends one batch, and its child starts the next.
        StringBuilder large = new StringBuilder(top);
        for (int i = 2; i < 2_000; i++) {
            large.append(line("/a" + i, "", OPEN));
        }
        large.append(line("/b", "", "world:anyone:r")).append(line("/b/child", "", OPEN));
        assertPage(403, "line 2001: an ACL", importFile("/app", "preview", large + END));
        assertPage(404, "does not exist", ann.get(API + "znode", "path", "/app"));
    }

    @Test
    void thePreviewChecksHardQuotas() {
        importAll("/app", line("/", "", OPEN));
        create("/zookeeper/quota/app");
        String quota = "/zookeeper/quota/app/zookeeper_";
        ann.post(API + "create", "count=-1,bytes=-1=;byteHardLimit=5;countHardLimit=2", "path", quota + "limits");
        ann.post(API + "create", "count=0,bytes=0", "path", quota + "stats");
        String file = line("/", "too long", OPEN) + line("/a", "", OPEN);

        assertPage(200, "\"obstacle\":\"a quota prevents", importFile("/app", "preview", file + END));
        assertPage(409, "a quota prevents", importFile("/app", "preview", file + line("/b", "", OPEN) + END));
        assertEquals("1", field("count", ann.get(API + "count", "path", "/app")));
    }

    @Test
    void thePreviewReportsAZnodeThatCannotBeOverwritten() {
        importAll("/app", line("/", "old", "world:anyone:cra"));
        String file = line("/", "new", "world:anyone:cra") + line("/a", "", OPEN) + END;

        assertPage(200, "\"obstacle\":\"line 1: an ACL", importFile("/app", "preview", file));
        assertPage(403, "the import is incomplete", importFile("/app", "replace", file));
    }

    @Test
    void aRepeatedPartOfAnUploadIsIgnored() {
        String first = line("/", "top", OPEN);
        String size = Integer.toString(first.length() + END.length());
        String id = field("id", ann.post(API + "import", "", "step", "start", "path", "/app", "size", size));
        for (String part : List.of(first, first, END, END)) {
            String at = Integer.toString(part.equals(END) ? first.length() : 0);
            assertPage(200, "", ann.post(API + "import", part, "id", id, "step", "upload", "at", at));
        }
        assertPage(200, "\"rehearsed\":1", ann.post(API + "import", "", "id", id, "step", "preview"));
    }

    @Test
    void earlierDataRequiresALogin() {
        for (String name : List.of("history", "deletions")) {
            assertPage(403, "requires the login", guest.get(API + name, "path", "/"));
        }
    }
}
