import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the tests and linters that the last build has not run, by comparing the test sources with the reports of
 * Surefire and Failsafe. Run it in the root of the project.
 */
final class OmittedTests {
    private static final Pattern TEST_SOURCE = Pattern.compile(
            "\\./(?<module>modules/[^/]+/[^/]+|plugins/[^/]+|assembly/[^/]+)/src/test/java/(?<class>.*(Test|IT))\\.java");
    private static final Pattern TEST_METHOD =
            Pattern.compile("(?ms)^ {4}@\\w*Test(?:Factory)?\\b.*?^ {4}\\w[^(\\n]* (\\w+)\\(");
    private static final Path OMITTED_LINTERS = Path.of("target/omitted-linters.txt");

    public static void main(String[] arguments) throws IOException {
        Map<String, List<String>> omitted = new TreeMap<>();
        Set<String> withSkips = new TreeSet<>();
        List<Matcher> sources = testSources();
        for (Matcher source : sources) {
            String module = source.group("module");
            Path testClass = Path.of(source.group("class"));
            String reports = reports(module, source.group("class").replace('/', '.'));
            if (reports.contains("<skipped")) {
                withSkips.add(testClass.getFileName().toString());
            }
            boolean started = reports.contains("<testcase ");
            if (started && isComplete(reports, Files.readString(Path.of(source.group())))) {
                continue;
            }
            String selection = module.equals("assembly/tests")
                    ? testClass.getParent().getFileName().toString()
                    : "all";
            omitted.computeIfAbsent(module + " " + selection, key -> new ArrayList<>())
                    .add(testClass.getFileName() + (started ? "*" : ""));
        }

        int count = omitted.values().stream().mapToInt(List::size).sum();
        System.out.printf("Omitted %d of %d test classes (*: only in part):%n", count, sources.size());
        omitted.forEach(
                (selection, classes) -> System.out.println("  " + selection + ": " + String.join(" ", classes)));
        System.out.println(
                "To run one line, pass its first two words to .ci/test. -Pfull runs all, with more fuzzer inputs.");
        System.out.println("EnduranceIT runs only with -Psoak.");
        if (!withSkips.isEmpty()) {
            System.out.println(
                    "Some tests were skipped, for the reasons in the reports of: " + String.join(" ", withSkips));
        }
        if (Files.exists(OMITTED_LINTERS)) {
            System.out.print(Files.readString(OMITTED_LINTERS));
        }
    }

    private static List<Matcher> testSources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("."))) {
            return files.sorted()
                    .map(file -> TEST_SOURCE.matcher(file.toString()))
                    .filter(Matcher::matches)
                    .toList();
        }
    }

    /** Returns the text of the reports of a class and of its nested classes. */
    private static String reports(String module, String className) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String name : List.of("surefire-reports", "failsafe-reports")) {
            Path directory = Path.of(module, "target", name);
            if (Files.isDirectory(directory)) {
                try (var reports = Files.newDirectoryStream(directory, "TEST-" + className + "{,$*}.xml")) {
                    for (Path report : reports) {
                        text.append(Files.readString(report));
                    }
                }
            }
        }
        return text.toString();
    }

    private static boolean isComplete(String reports, String source) {
        return TEST_METHOD
                .matcher(source)
                .results()
                .allMatch(method -> reports.contains("<testcase name=\"" + method.group(1)));
    }
}
