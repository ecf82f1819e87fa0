package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Rules about the pages in docs/ and the READMEs. */
class DocumentationRulesTest {
    private static final Path ROOT = SourceTree.root();
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]+)(?:#[^)]*)?\\)");
    private static final Pattern NAMED =
            Pattern.compile("`((?:docs|deploy|modules|plugins|templates)/[\\w./-]+\\.\\w+)`");

    private static List<Path> pages() {
        List<Path> pages = new ArrayList<>(SourceTree.filesBelow(ROOT.resolve("docs"), ".md"));
        for (String name : List.of("README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "CHANGELOG.md")) {
            pages.add(ROOT.resolve(name));
        }
        return pages;
    }

    /** Reason: a page is found by a link or not at all. */
    @Test
    void everyLinkLeadsToAFile() {
        List<String> violations = new ArrayList<>();
        for (Path page : pages()) {
            Matcher link = LINK.matcher(SourceTree.textOf(page));
            while (link.find()) {
                if (!Files.exists(page.resolveSibling(link.group(1)))) {
                    violations.add(ROOT.relativize(page) + " links to " + link.group(1));
                }
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    /** Reason: the same for files that are named by their path. */
    @Test
    void everyReferencedFileExists() {
        List<String> violations = new ArrayList<>();
        for (Path page : pages()) {
            Matcher named = NAMED.matcher(SourceTree.textOf(page));
            while (named.find()) {
                if (!Files.exists(ROOT.resolve(named.group(1)))) {
                    violations.add(ROOT.relativize(page) + " names " + named.group(1));
                }
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    /** Reason: a page that the index does not have is not found. */
    @Test
    void theIndexHasEveryPage() {
        List<String> violations = new ArrayList<>();
        Path docs = ROOT.resolve("docs");
        String index = SourceTree.textOf(docs.resolve("README.md"));
        for (Path page : SourceTree.filesBelow(docs, ".md")) {
            String name = docs.relativize(page).toString().replace('\\', '/');
            if (!SourceTree.textOf(page).startsWith("This page has moved")
                    && !name.equals("README.md")
                    && !index.contains("](" + name + ")")) {
                violations.add("docs/README.md does not link to " + name);
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    /** Reason: a rule that sees nothing holds always. */
    @Test
    void thePagesAreSeen() {
        assertTrue(pages().size() > 15, () -> "pages: " + pages());
    }
}
