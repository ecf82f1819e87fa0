package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.WatchType;
import io.zookit.localserver.LocalServer;
import io.zookit.model.ErrorCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands with concurrent events: another client's write, an interrupt, or an editor's changes. */
class ExtendedCommandsTest {
    @TempDir
    Path directory = Path.of("");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final BlockingQueue<String> notes = new LinkedBlockingQueue<>();
    private LocalServer server;
    private Shell shell;

    @BeforeEach
    void start() {
        server = new LocalServer(directory.resolve("data"));
        ClientOptions options = ClientOptions.of(server.connectString());
        PrintStream err = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                notes.add(line);
            }
        };
        shell = new Shell(
                options,
                new Settings(false, "sh " + directory.resolve("editor.sh"), null, ""),
                InputStream.nullInputStream(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                err);
        shell.connect(options.servers());
    }

    @AfterEach
    void stop() {
        shell.close();
        server.close();
    }

    private void run(String... lines) {
        for (String line : lines) {
            assertEquals(Main.EXIT_DONE, shell.execute(Arguments.split(line)), () -> line + ": " + notes);
        }
    }

    private List<String> children(String path) {
        return shell.client().blocking().children(path).stream().sorted().toList();
    }

    @Test
    void sourceDeletedDuringConfirmationDoesNotEmptyTheTarget() throws IOException {
        run("create /from", "create /from/a", "create /to", "create /to/b", "create /to/c");
        Path file = directory.resolve("from.txt");
        run("cp /from file:" + file);
        shell.onConfirmation(question -> {
            run("deleteall /from");
            return true;
        });
        assertEquals(Main.EXIT_FAILED, shell.execute(List.of("mirror", "/from", "/to")));
        assertEquals(List.of("b", "c"), children("/to"));

        shell.onConfirmation(question -> file.toFile().delete());
        assertEquals(Main.EXIT_FAILED, shell.execute(List.of("mirror", "file:" + file, "/to")));
        assertEquals(List.of("b", "c"), children("/to"));
    }

    @Test
    void deletesNoMoreThanTheOperatorConfirmed() {
        run("create /from", "create /from/a", "create /to", "create /to/a", "create /to/b");
        shell.onConfirmation(question -> {
            assertTrue(question.startsWith("0 created, 0 changed, 1 deleted"), question);
            run("delete /from/a");
            return true;
        });
        assertEquals(Main.EXIT_FAILED, shell.execute(List.of("mirror", "/from", "/to")));
        assertTrue(notes.contains(
                "2 znodes at /to are now missing from /from, but only 1 deletions were planned. Nothing was deleted."));
        assertEquals(List.of("a", "b"), children("/to"));
    }

    @Test
    void aFailedCopyDoesNotReplaceAFile() throws IOException {
        run("create /from x");
        Path file = directory.resolve("from.txt");
        run("cp /from file:" + file);
        String before = Files.readString(file);
        assertEquals(Main.EXIT_FAILED, shell.execute(List.of("cp", "/missing", "file:" + file)));
        assertEquals(before, Files.readString(file));
    }

    private boolean isWatched(String path) {
        shell.client().blocking().sync(path);
        try {
            Client.await(shell.client().checkWatches(path, WatchType.PERSISTENT_RECURSIVE));
            return true;
        } catch (ClientException failure) {
            assertEquals(ErrorCode.NO_WATCHER, failure.code());
            return false;
        }
    }

    /** Otherwise its events would fill a queue that is no longer read, and block all responses. */
    @Test
    void watchInterruptedDuringRegistrationIsRemoved() {
        CountDownLatch held = new CountDownLatch(1);
        shell.client().later(() -> awaitQuietly(held));
        Thread.currentThread().interrupt();
        assertEquals(Main.EXIT_FAILED, shell.execute(List.of("watch", "/")));
        assertTrue(Thread.interrupted());
        held.countDown();
        assertFalse(isWatched("/"));
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void theWatchesOfOtherCommandsStayWhenOneEnds() throws Exception {
        run("create /a", "addWatch /a");
        FutureTask<Integer> command = new FutureTask<>(() -> shell.execute(List.of("watch", "-n", "1", "/a")));
        new Thread(command).start();
        while (!notes.take().equals("Watching /a")) {
            // Skips the earlier output.
        }
        Client.await(shell.client().set("/a", new byte[] {1}, Client.ANY_VERSION));
        assertEquals(Main.EXIT_DONE, command.get());
        assertTrue(isWatched("/a"));
    }

    @Test
    void anEditorAddsNoLineFeedToDataWithoutOne() throws IOException {
        Files.writeString(directory.resolve("editor.sh"), "printf '%s\\n' \"$(sed s/4/5/ \"$1\")\" > \"$1\"");
        run("create /number 42", "edit /number");
        assertArrayEquals(
                new byte[] {'5', '2'}, shell.client().blocking().get("/number").bytes());
        run("edit /number");
        assertTrue(notes.contains("Nothing was changed."), notes::toString);

        byte[] lines = {'4', '\r', '\n'};
        assertArrayEquals(lines, EditCommand.asBefore(lines, lines));
        assertArrayEquals(new byte[] {'4'}, EditCommand.asBefore(new byte[] {'5'}, lines));
        assertArrayEquals(new byte[0], EditCommand.asBefore(new byte[0], new byte[] {'\n'}));
    }
}
