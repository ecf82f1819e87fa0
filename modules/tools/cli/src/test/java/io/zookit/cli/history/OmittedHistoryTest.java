package io.zookit.cli.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.TestTools;
import io.zookit.history.Moment;
import io.zookit.model.Txn;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The tools on a class path that lacks the module history. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class OmittedHistoryTest {
    private final URLClassLoader loader =
            new URLClassLoader(pathWithoutHistory(), ClassLoader.getPlatformClassLoader());

    @SuppressWarnings("unchecked")
    private final Function<List<String>, String> withoutHistory = (Function<List<String>, String>)
            loader.loadClass(Runner.class.getName()).getConstructor().newInstance();

    OmittedHistoryTest() throws IOException, ReflectiveOperationException, URISyntaxException {}

    /** Runs a command, and returns its exit code followed by its output. */
    public static final class Runner implements Function<List<String>, String> {
        public Runner() {}

        @Override
        public String apply(List<String> arguments) {
            StringWriter text = new StringWriter();
            PrintWriter out = new PrintWriter(text, true);
            int exitCode =
                    TestTools.commandLine(Map.of()).setOut(out).setErr(out).execute(arguments.toArray(String[]::new));
            return exitCode + " " + text.toString().strip();
        }
    }

    private static URL[] pathWithoutHistory() throws IOException, URISyntaxException {
        Path history = Path.of(location(Moment.class).toURI());
        List<URL> urls = new ArrayList<>(List.of(location(Runner.class)));
        for (String property : List.of("jdk.module.path", "java.class.path")) {
            for (String entry : System.getProperty(property, "").split(File.pathSeparator, -1)) {
                if (!entry.isEmpty() && !Path.of(entry).toAbsolutePath().equals(history)) {
                    urls.add(Path.of(entry).toUri().toURL());
                }
            }
        }
        return urls.toArray(URL[]::new);
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @AfterAll
    void closeLoader() throws IOException {
        loader.close();
    }

    @Test
    void aHistoryCommandNamesTheMissingModuleWhateverItsArguments() {
        for (List<String> arguments : List.of(
                List.of("history", "--range"),
                List.of("read", "/app", "--at", "0x1"),
                List.of("export"),
                List.of("recover", "--help"),
                List.of("undelete", "status"))) {
            assertEquals(
                    "2 This command needs the module history, which this distribution omits."
                            + " Remove the line -history from its plugin list.",
                    withoutHistory.apply(arguments),
                    arguments::toString);
        }
    }

    @Test
    void theHelpStillListsEveryCommand() {
        assertSucceedsAsWithHistory("--help");
        String help = withoutHistory.apply(List.of("help", "undelete"));
        assertTrue(help.contains("needs the module history"), help);
    }

    @Test
    void otherCommandsReadStoredData(@TempDir Path directory) {
        try (LogWriter log = new LogWriter(directory)) {
            log.write(new Txn.CreateSession(10_000));
            log.create("/app", "a");
            log.storage.log().sync();
        }
        for (String command : List.of("verify", "dump", "purge")) {
            assertSucceedsAsWithHistory(command, directory.toString());
        }
    }

    private void assertSucceedsAsWithHistory(String... arguments) {
        String result = withoutHistory.apply(List.of(arguments));
        assertTrue(result.startsWith("0 "), result);
        assertEquals(new Runner().apply(List.of(arguments)), result);
    }
}
