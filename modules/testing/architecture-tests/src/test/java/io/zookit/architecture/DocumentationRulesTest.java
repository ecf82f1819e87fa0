package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules about the pages in docs/ and the READMEs. */
@Tag("slow")
class DocumentationRulesTest {
    private static final Path ROOT = SourceTree.root();
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]*)(?:#([^)]*))?\\)");
    private static final Pattern DOCS_PATH = Pattern.compile("\\bdocs/[\\w/-]+\\.md");
    private static final Pattern QUOTED_PATH =
            Pattern.compile("`((?:docs|deploy|modules|plugins|templates)/[\\w./-]+\\.\\w+)`");

    private static List<Path> pages() {
        List<Path> pages = new ArrayList<>(TrackedFiles.below(ROOT.resolve("docs"), ".md"));
        for (String name : List.of(
                "README.md",
                "ARCHITECTURE.md",
                "CONTRIBUTING.md",
                "TESTING.md",
                "RELEASING.md",
                "CHANGELOG.md",
                "SECURITY.md",
                "site/README.md")) {
            pages.add(ROOT.resolve(name));
        }
        return pages;
    }

    /** Reason: readers find pages only through links. */
    @Test
    void everyLinkLeadsToAFileAndHeading() {
        List<String> violations = new ArrayList<>();
        List<Path> pages = pages();
        pages.addAll(sources(".md"));
        for (Path page : pages) {
            Matcher link = LINK.matcher(SourceTree.textOf(page));
            while (link.find()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                if (!Files.exists(target)
                        || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
                    violations.add(ROOT.relativize(page) + " links to " + link.group());
                }
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    private static List<String> anchors(Path page) {
        return SourceTree.textOf(page)
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT)
                        .replaceAll("^#+ |[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static List<Path> sources(String... suffixes) {
        List<Path> files = new ArrayList<>();
        for (String folder : List.of("assembly", "conf", "deploy", "modules", "plugins", "templates")) {
            for (String suffix : suffixes) {
                files.addAll(TrackedFiles.below(ROOT.resolve(folder), suffix));
            }
        }
        return files;
    }

    /** Reason: released messages, alerts and units name these pages, and cannot be changed. */
    @Test
    void releasedPathsLeadToTheirSubjects() {
        assertLeadsTo("configuration.md", "configuration");
        assertLeadsTo("public-api.md", "compatibility");
        assertLeadsTo("runbook.md", "credentials", "quorum-lost");
    }

    private static void assertLeadsTo(String name, String... headings) {
        var found = anchors(ROOT.resolve("docs").resolve(name));
        assertTrue(found.containsAll(List.of(headings)), () -> name + " does not lead to " + List.of(headings));
    }

    /** Reason: a message that names a missing page does not help. */
    @Test
    void sourcesNameExistingPages() {
        List<String> violations = new ArrayList<>();
        for (Path file : sources(".java", ".sh", ".yml", ".yaml", ".cfg", ".service", ".md")) {
            DOCS_PATH
                    .matcher(SourceTree.textOf(file))
                    .results()
                    .filter(path -> !Files.exists(ROOT.resolve(path.group())))
                    .forEach(path -> violations.add(ROOT.relativize(file) + " names " + path.group()));
        }
        assertEquals("", String.join("\n", violations));
    }

    /** Reason: a path to a missing file misleads the reader. */
    @Test
    void everyReferencedFileExists() {
        List<String> violations = new ArrayList<>();
        for (Path page : pages()) {
            Matcher quotedPath = QUOTED_PATH.matcher(SourceTree.textOf(page));
            while (quotedPath.find()) {
                if (!Files.exists(ROOT.resolve(quotedPath.group(1)))) {
                    violations.add(ROOT.relativize(page) + " names " + quotedPath.group(1));
                }
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    /** Reason: tests compile the linked file, but not the excerpt that a guide shows after the link. */
    @Test
    void excerptsMatchTheirSources() {
        Pattern excerpt = Pattern.compile("\\]\\(([^)]+\\.java)\\).*:\n\n```java\n([^`]+)```");
        List<String> checked = new ArrayList<>();
        for (Path page : pages()) {
            excerpt.matcher(SourceTree.textOf(page)).results().forEach(found -> {
                String source = SourceTree.textOf(page.resolveSibling(found.group(1)));
                assertTrue(
                        source.replaceAll("\\s", "").contains(found.group(2).replaceAll("\\s", "")),
                        () -> ROOT.relativize(page) + " differs from " + found.group(1));
                checked.add(found.group(1));
            });
        }
        assertTrue(checked.size() >= 2, checked::toString);
    }

    /** Reason: readers cannot find a page that the index omits. */
    @Test
    void theIndexHasEveryPage() {
        List<String> violations = new ArrayList<>();
        Path docs = ROOT.resolve("docs");
        String index = SourceTree.textOf(docs.resolve("README.md"));
        for (Path page : TrackedFiles.below(docs, ".md")) {
            String name = docs.relativize(page).toString().replace('\\', '/');
            if (!name.equals("README.md") && !index.contains("](" + name + ")")) {
                violations.add("docs/README.md does not link to " + name);
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    @Test
    void everyErrorCodeIsExplained() {
        String page =
                SourceTree.textOf(ROOT.resolve("docs/reference/errors.md")).toUpperCase(Locale.ROOT);
        List<String> codes = Pattern.compile("(\\w+)(\\(-\\d+\\))")
                .matcher(SourceTree.textOf(
                        ROOT.resolve("modules/api/model/src/main/java/io/zookit/model/ErrorCode.java")))
                .results()
                .map(code -> code.group(1).replace("_", "") + " " + code.group(2))
                .toList();
        assertTrue(codes.contains("NONODE (-101)"), codes::toString);
        assertEquals(
                List.of(), codes.stream().filter(code -> !page.contains(code)).toList());
    }

    /** Reason: a rule passes trivially if the scan finds nothing. */
    @Test
    void theScanFindsThePages() {
        assertTrue(pages().size() > 15, () -> "pages: " + pages());
    }
}
