import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An Ant task that prints the total of the tests of all modules when Maven exits, also after a failure. Maven reports only the total of each
 * module, and runs no plugin after its own summary. Reports of earlier builds are ignored.
 */
public final class TestTotal {
    private final long startMillis = System.currentTimeMillis();
    private final Map<String, Integer> elements = new HashMap<>();
    private File directory = new File(".");

    /** Sets the directory that contains the modules. */
    public void setDirectory(File directory) {
        this.directory = directory;
    }

    /** Called by Ant. */
    public void execute() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::print));
    }

    private void print() {
        // Maven closes its replacement of System.out.
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true);
        for (Path report : reports(directory)) {
            try {
                count(report);
            } catch (IOException | XMLStreamException unreadable) {
                out.println("The total omits tests of " + report + ": " + unreadable);
            }
        }
        if (elements.containsKey("testcase")) {
            out.printf(
                    "Total of all modules: %d tests, %d failed, %d skipped%n",
                    elements.get("testcase"),
                    elements.getOrDefault("failure", 0) + elements.getOrDefault("error", 0),
                    elements.getOrDefault("skipped", 0));
        }
    }

    /** Returns the reports of Surefire and Failsafe that this build has written for a module and for those below it. */
    private List<Path> reports(File module) {
        List<Path> reports = new ArrayList<>();
        for (String name : List.of("surefire-reports", "failsafe-reports")) {
            for (File file : list(new File(module, "target/" + name))) {
                if (file.getName().matches("TEST-.*\\.xml") && file.lastModified() >= startMillis) {
                    reports.add(file.toPath());
                }
            }
        }
        for (File child : list(module)) {
            if (!child.getName().matches("\\..*|src|target|node_modules") && !Files.isSymbolicLink(child.toPath())) {
                reports.addAll(reports(child));
            }
        }
        return reports;
    }

    private static File[] list(File directory) {
        File[] files = directory.listFiles();
        return files == null ? new File[0] : files;
    }

    /** Counts the elements by name, because the totals in a report's attributes omit nested test classes. */
    private void count(Path report) throws IOException, XMLStreamException {
        try (InputStream in = Files.newInputStream(report)) {
            XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(in);
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamReader.START_ELEMENT) {
                    elements.merge(xml.getLocalName(), 1, Integer::sum);
                }
            }
        }
    }
}
