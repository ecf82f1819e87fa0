package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** Checks that each documented guarantee names tests, and that those tests exist. */
class GuaranteesTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern NAME = Pattern.compile("`(\\w+)#(\\w+)`");
    private static final Set<String> TEST_ANNOTATIONS = Set.of("Test", "TestFactory", "ParameterizedTest", "Property");

    @Test
    void everyGuaranteeNamesExistingTests() throws IOException {
        List<String> rows = Files.readAllLines(ROOT.resolve("assembly/tests/GUARANTEES.md")).stream()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| ---") && !line.endsWith("| tests |"))
                .toList();
        assertTrue(rows.size() > 40, "only " + rows.size() + " guarantees are listed");
        assertEquals(
                List.of(), rows.stream().filter(NAME.asPredicate().negate()).toList(), "Guarantees without a test");
        assertTestsExist(String.join("\n", rows));
    }

    @Test
    void theSecurityPolicyNamesTestsThatExist() throws IOException {
        assertTestsExist(Files.readString(ROOT.resolve("SECURITY.md")));
    }

    /** If several test classes have the same name, each must have the method. */
    private static void assertTestsExist(String text) throws IOException {
        Map<String, List<Path>> sources = new TreeMap<>();
        for (String folder : List.of("modules", "plugins", "assembly")) {
            addTestSources(ROOT.resolve(folder), sources);
        }
        List<MatchResult> names = NAME.matcher(text).results().toList();
        assertTrue(names.size() > 20, "only " + names.size() + " tests are named");
        List<String> problems = new ArrayList<>();
        for (MatchResult name : names) {
            if (!sources.containsKey(name.group(1))) {
                problems.add(name.group() + " names no test class");
            }
            for (Path file : sources.getOrDefault(name.group(1), List.of())) {
                if (!testMethods(file).contains(name.group(2))) {
                    problems.add(name.group() + " is not a test of " + file);
                }
            }
        }
        assertEquals(List.of(), problems);
    }

    /** Parses the source, because a partial or parallel build has not compiled the tests of every module. */
    private static Set<String> testMethods(Path source) throws IOException {
        Set<String> methods = new HashSet<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, List.of("-proc:none"), null, files.getJavaFileObjects(source));
            new TreeScanner<Void, Void>() {
                @Override
                public Void visitMethod(MethodTree method, Void unused) {
                    if (method.getModifiers().getAnnotations().stream()
                            .anyMatch(annotation -> TEST_ANNOTATIONS.contains(
                                    annotation.getAnnotationType().toString()))) {
                        methods.add(method.getName().toString());
                    }
                    return null;
                }
            }.scan(task.parse(), null);
        }
        return methods;
    }

    /** Skips {@code target} directories, which a parallel build may be changing. */
    private static void addTestSources(Path folder, Map<String, List<Path>> sources) throws IOException {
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
