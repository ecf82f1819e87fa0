package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each documented guarantee names tests, and that those tests exist. */
class GuaranteesTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern NAME = Pattern.compile("`(\\w+)#(\\w+)`");
    private static final String RETURNED = "\\b(?:void|Stream<DynamicTest>)";

    @Test
    void everyGuaranteeNamesExistingTests() throws IOException {
        TreeMap<String, List<Path>> sources = testSources();
        List<String> problems = new ArrayList<>();
        int promises = 0;
        for (String line : Files.readAllLines(ROOT.resolve("assembly/tests/GUARANTEES.md"))) {
            if (!line.startsWith("| ") || line.startsWith("| ---") || line.endsWith("| tests |")) {
                continue;
            }
            promises++;
            Matcher names = NAME.matcher(line);
            if (!names.find()) {
                problems.add("no test: " + line);
                continue;
            }
            do {
                // If two plugins have a test class of the same name, both must have the method.
                List<Path> files = sources.getOrDefault(names.group(1), List.of());
                if (files.isEmpty()) {
                    problems.add(names.group() + " is nowhere");
                }
                for (Path file : files) {
                    if (!isTest(file, names.group(2))) {
                        problems.add(names.group() + " is no test of " + file);
                    }
                }
            } while (names.find());
        }
        assertEquals(List.of(), problems);
        assertTrue(promises > 40, "so few promises were seen: " + promises);
    }

    @Test
    void theSecurityPolicyNamesTestsThatExist() throws IOException {
        TreeMap<String, List<Path>> sources = testSources();
        Matcher names = NAME.matcher(Files.readString(ROOT.resolve("SECURITY.md")));
        int count = 0;
        while (names.find()) {
            boolean exists = false;
            for (Path file : sources.getOrDefault(names.group(1), List.of())) {
                exists |= isTest(file, names.group(2));
            }
            assertTrue(exists, names.group());
            count++;
        }
        assertTrue(count > 20, "only " + count + " tests are named");
    }

    private static boolean isTest(Path source, String method) throws IOException {
        // Matches from the annotation to the next method, with no other return type in between.
        Pattern test = Pattern.compile(
                "@(Test|TestFactory|ParameterizedTest|Property)\\b((?!" + RETURNED + ").)*" + RETURNED + " " + method
                        + "\\(",
                Pattern.DOTALL);
        return test.matcher(Files.readString(source)).find();
    }

    private static TreeMap<String, List<Path>> testSources() throws IOException {
        TreeMap<String, List<Path>> sources = new TreeMap<>();
        for (String folder : List.of("modules", "plugins", "assembly")) {
            addTestSources(ROOT.resolve(folder), sources);
        }
        return sources;
    }

    /** Skips {@code target} directories, which a parallel build may be changing. */
    private static void addTestSources(Path folder, TreeMap<String, List<Path>> sources) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                String path = entry.toString();
                // Contract tests are in main sources, because other modules extend them.
                boolean test = path.contains("src/test/java/") || path.contains("tck/src/main/java/");
                if (Files.isDirectory(entry) && !entry.endsWith("target")) {
                    addTestSources(entry, sources);
                } else if (test && path.endsWith(".java")) {
                    String name = entry.getFileName().toString().replace(".java", "");
                    sources.computeIfAbsent(name, unused -> new ArrayList<>()).add(entry);
                }
            }
        }
    }
}
