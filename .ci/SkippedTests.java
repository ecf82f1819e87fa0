import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Lists the skipped tests in the reports of Surefire and Failsafe. Exits with 1 if a skip is not allowed, or if there is
 * no report. Arguments: the list of allowed skips, and the directory to search.
 */
final class SkippedTests {
    private static final Pattern REPORT = Pattern.compile(".*/target/(surefire|failsafe)-reports/TEST-[^/]*\\.xml");

    public static void main(String[] arguments) throws Exception {
        List<Pattern> allowed = Files.readAllLines(Path.of(arguments[0])).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Pattern::compile)
                .toList();
        List<Path> reports;
        try (Stream<Path> files = Files.walk(Path.of(arguments[1]))) {
            reports = files.filter(file -> REPORT.matcher(file.toString()).matches())
                    .sorted()
                    .toList();
        }
        List<String> forbidden = new ArrayList<>();
        for (Path report : reports) {
            for (String skip : skips(report)) {
                if (allowed.stream().anyMatch(entry -> entry.matcher(skip).find())) {
                    System.out.println("Allowed skip: " + skip);
                } else {
                    forbidden.add(skip);
                }
            }
        }
        forbidden.forEach(skip -> System.out.println("FORBIDDEN SKIP: " + skip));
        System.out.printf(
                "Read %d test reports; %d skips have no entry in %s%n", reports.size(), forbidden.size(), arguments[0]);
        System.exit(forbidden.isEmpty() && !reports.isEmpty() ? 0 : 1);
    }

    /** Returns a line {@code CLASS#METHOD: MESSAGE} for each skipped test. */
    private static List<String> skips(Path report) throws Exception {
        Element suite = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getDocumentElement();
        if (suite.getElementsByTagName("testcase").getLength() == 0) {
            // Surefire does not count this as a skip.
            return List.of(suite.getAttribute("name") + "#: no test ran; check the assumptions in @BeforeAll");
        }
        List<String> skips = new ArrayList<>();
        NodeList elements = suite.getElementsByTagName("skipped");
        for (int i = 0; i < elements.getLength(); i++) {
            Element skipped = (Element) elements.item(i);
            Element test = (Element) skipped.getParentNode();
            // A disabled test has a message, and an aborted one has a stack trace.
            String text = skipped.getAttribute("message") + "\n" + skipped.getTextContent();
            String message = text.strip().lines().findFirst().orElse("");
            skips.add(test.getAttribute("classname") + "#" + test.getAttribute("name") + ": "
                    + message.replace("org.opentest4j.TestAbortedException: ", ""));
        }
        return skips;
    }
}
