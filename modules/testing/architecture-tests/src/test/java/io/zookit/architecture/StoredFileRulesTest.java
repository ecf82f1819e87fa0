package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules about which code knows the folders and markers of the storages. They read the sources, because the compiler inlines constants. */
class StoredFileRulesTest {
    private static final String SCANNER_PACKAGE = "io/zookit/storagehost/layout";

    /** The storages know their own layouts, and {@code disk} is their library. */
    private static final Set<String> STORAGES = Set.of("storage-files", "storage-mapdb", "disk");

    /** Matches a comment, a text block, a character literal, a string literal, or a name with the member that follows it. */
    private static final Pattern TOKEN = Pattern.compile(
            "//[^\\n]*|/\\*(?s:.*?)\\*/|\"\"\"(?s:.*?)\"\"\"|'(?:[^'\\\\]|\\\\.)'|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|\\b[A-Z]\\w*(?:\\.\\w+)?");

    /** Matches a literal that is a file name or a pattern, and not a sentence for users, and the classes that describe a layout. */
    private static final Pattern LAYOUT = Pattern.compile(
            "\"\\S*(version-2|mapdb-1|log\\.00|snapshot\\.-2|value\\.layout|storage-owner|(swap|repair)-journal)\\S*\""
                    + "|(MapdbLayout|FolderContent)(\\.\\w+)?|RollbackMarker\\.(?!update$)\\w+");

    /** Reason: code that infers a layout again disagrees with the scanner, and assumes that every storage has local files. */
    @Test
    @Tag("slow")
    void onlyTheScannersPackageKnowsTheLayouts() {
        Set<String> found = new TreeSet<>();
        for (SourceModule module : SourceTree.here().all()) {
            if (module.group().equals("testing") || STORAGES.contains(module.name())) {
                continue;
            }
            for (Path source : module.sources()) {
                List<String> uses = layoutsIn(SourceTree.textOf(source));
                if (!uses.isEmpty()) {
                    found.add(source.getParent().endsWith(SCANNER_PACKAGE) ? SCANNER_PACKAGE : source + " " + uses);
                }
            }
        }
        assertEquals(Set.of(SCANNER_PACKAGE), found);
    }

    /** Reason: a rule passes trivially if the scan finds nothing. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            root.resolve("version-2/mapdb-1")   ; 1
            name.matches(".*/(mapdb-1)/lock")   ; 1
            MapdbLayout.FLAT.folder(root)       ; 1
            RollbackMarker.in(dataDir)          ; 1
            RollbackMarker.update(config)       ; 0
            warn("Move it to version-2.")       ; 0
            /* "version-2" */ // MapdbLayout    ; 0
            """)
    void namesAreDetectedButNotSentencesOrComments(String code, int count) {
        assertEquals(count, layoutsIn(code).size());
    }

    private static List<String> layoutsIn(String code) {
        return TOKEN.matcher(code)
                .results()
                .map(MatchResult::group)
                .filter(LAYOUT.asMatchPredicate())
                .toList();
    }
}
