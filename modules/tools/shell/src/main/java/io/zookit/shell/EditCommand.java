package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code edit} command, which opens a znode's data in an external editor. */
@Command(
        name = "edit",
        description =
                "Opens the data of a znode in the editor set by VISUAL or EDITOR, and saves it unless another client"
                        + " has modified the znode.")
final class EditCommand extends ExtendedCommand {
    @Parameters(paramLabel = "path", description = "The znode.")
    String path = "";

    @Override
    void run(Shell shell) {
        String znode = shell.path(path);
        Data before = Client.await(shell.client().get(znode, null));
        byte[] old = before.bytes() == null ? new byte[0] : before.bytes();
        try {
            // The JDK creates temporary files with owner-only permissions.
            Path file = Files.createTempFile("znode-", ".txt");
            Files.write(file, old);
            edit(shell, file);
            byte[] edited = asBefore(old, Files.readAllBytes(file));
            if (Arrays.equals(old, edited)) {
                shell.err().println("Nothing was changed.");
            } else {
                save(shell, znode, edited, before.stat().version(), file);
            }
            Files.delete(file);
        } catch (IOException failure) {
            throw CommandException.failed("Cannot run the editor: " + failure);
        }
    }

    /** Removes the final newline that editors add, if the original data had none. */
    static byte[] asBefore(byte[] old, byte[] edited) {
        if (endsWith(old, '\n') || !endsWith(edited, '\n')) {
            return edited;
        }
        byte[] line = Arrays.copyOf(edited, edited.length - 1);
        return endsWith(line, '\r') && !endsWith(old, '\r') ? Arrays.copyOf(line, line.length - 1) : line;
    }

    private static boolean endsWith(byte[] text, char last) {
        return text.length > 0 && text[text.length - 1] == last;
    }

    private static void save(Shell shell, String znode, byte[] edited, int version, Path file) {
        try {
            Client.await(shell.client().set(znode, edited, version));
            shell.err().println("Saved as version " + (version + 1));
        } catch (ClientException failure) {
            String why = failure.code() == ErrorCode.BAD_VERSION
                    ? "Another client modified " + znode + " while it was being edited."
                    : ErrorMessages.of(failure);
            throw CommandException.failed(why + " Your text is in " + file);
        }
    }

    private static void edit(Shell shell, Path file) throws IOException {
        List<String> command = new ArrayList<>(Arguments.split(shell.settings().editor()));
        command.add(file.toString());
        Process editor = new ProcessBuilder(command).inheritIO().start();
        try {
            if (editor.waitFor() != 0) {
                throw CommandException.failed("The editor exited with an error; nothing was saved.");
            }
        } catch (InterruptedException interrupted) {
            editor.destroy();
            throw CommandException.failed("Interrupted; nothing was saved.");
        }
    }
}
