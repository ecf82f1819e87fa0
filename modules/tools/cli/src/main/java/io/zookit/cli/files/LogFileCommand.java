package io.zookit.cli.files;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolException;
import io.zookit.model.Zxid;
import io.zookit.server.data.FileOwner;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.LoggedTxn;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Prints one log file, truncates a copy of it at a zxid, or writes a copy with repaired checksums. Implements
 * {@code zkTxnLogToolkit.sh}.
 */
@Command(
        name = "log",
        description = "Print one transaction log file, or write a truncated or checksum-repaired copy.",
        footer = "-r and -c support only Apache's format; for other storage engines, use export or recover. If there is"
                + " nothing to truncate, -c exits with 1, whereas Apache's script exits with 0.",
        exitCodeOnInvalidInput = ExitCodes.FINDINGS,
        mixinStandardHelpOptions = true)
public final class LogFileCommand extends ToolCommand {
    @Option(
            names = {"-d", "--dump"},
            description = "Print every transaction with its data. This is the default.")
    @SuppressWarnings("unused") // Dumping is the default action.
    private boolean dump;

    @Option(
            names = {"-r", "--recover"},
            description = "Write FILE.fixed with corrected checksums. Only for files in Apache's format.")
    private boolean recover;

    @Option(
            names = {"-v", "--verbose"},
            description = "With -r: print every transaction, not only those with a wrong checksum.")
    private boolean verbose;

    @Option(
            names = {"-y", "--yes"},
            description = "With -r: do not prompt for confirmation.")
    private boolean yes;

    @Option(
            names = {"-c", "--chop"},
            description = "With -z: write FILE.choppedZXID, which ends with that zxid.")
    private boolean chop;

    @Option(
            names = {"-z", "--zxid"},
            paramLabel = "ZXID",
            description = "The last zxid to keep, in decimal, or in hexadecimal with 0x.")
    private @Nullable String zxid;

    @Option(names = "--to", paramLabel = "NEW_FILE", description = "With -r or -c: the file to write.")
    private @Nullable Path target;

    @Parameters(paramLabel = "FILE", description = "The file, such as version-2/log.100000001.")
    private Path path = Path.of("");

    private final ApacheTxnText text = new ApacheTxnText();

    @Override
    public Integer call() throws IOException {
        PrintWriter out = bufferedOut();
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new ToolException("File doesn't exist or not readable: " + path, ExitCodes.FINDINGS);
        }
        StoredFile file = StoredFile.of(path);
        try {
            if (!file.isApacheLog()) {
                return dumpOtherFormat(file, out);
            }
            try (ApacheLog log = new ApacheLog(path)) {
                out.println(log.headerText());
                if (chop && zxid != null) {
                    return chop(log, parseZxid(zxid), out);
                }
                return recover ? recover(log, out) : dump(log, out);
            }
        } finally {
            out.flush();
        }
    }

    private static long parseZxid(String text) {
        try {
            return Long.decode(text);
        } catch (NumberFormatException e) {
            throw new ToolException(text + " is not a zxid: use decimal, or hexadecimal with 0x", ExitCodes.FINDINGS);
        }
    }

    private int dump(ApacheLog log, PrintWriter out) throws IOException {
        int count = 0;
        for (ApacheLog.Entry entry = log.next(); entry != null; entry = log.next()) {
            if (!entry.isSound()) {
                out.println("CRC ERROR - " + text.line(entry));
            }
            out.println(text.line(entry));
            count++;
        }
        out.println("EOF reached after " + count + " txns.");
        return ExitCodes.NORMAL;
    }

    private int chop(ApacheLog log, long last, PrintWriter out) throws IOException {
        int[] count = {0};
        boolean hasLaterTxns = write(target(".chopped" + last), copy -> {
            copy.write(log.headerBytes());
            for (ApacheLog.Entry entry = log.next(); entry != null; entry = log.next()) {
                LoggedTxn logged = entry.txn();
                if (logged == null || !entry.isSound()) {
                    throw new ToolException(
                            path + ": the entry after " + count[0] + " others is corrupt: cut before it",
                            ExitCodes.FINDINGS);
                }
                if (logged.header().zxid() > last) {
                    return true;
                }
                copy.write(entry.bytes());
                count[0]++;
            }
            return false;
        });
        if (!hasLaterTxns) {
            throw new ToolException(
                    "Failed to chop " + path.getFileName() + ": nothing in it comes after 0x" + Long.toHexString(last),
                    ExitCodes.FINDINGS);
        }
        out.println("Chopping at " + Long.toHexString(last) + " new log has " + count[0] + " records");
        return ExitCodes.NORMAL;
    }

    private int recover(ApacheLog log, PrintWriter out) throws IOException {
        Path fixed = target(".fixed");
        BufferedReader input = context().inputReader();
        int[] repaired = {0};
        boolean complete = write(fixed, copy -> {
            int count = 0;
            copy.write(log.headerBytes());
            for (ApacheLog.Entry entry = log.next(); entry != null; entry = log.next()) {
                // y repairs the checksum, n copies the entry unchanged, and a aborts.
                char answer = entry.isSound() ? 'n' : yes ? 'y' : prompt(entry, input, out);
                if (answer == 'a') {
                    return false;
                }
                if (answer == 'y') {
                    out.println("CRC FIXED - " + text.line(entry));
                    repaired[0]++;
                } else if (verbose) {
                    out.println(text.line(entry));
                }
                copy.write((answer == 'y' ? entry.repaired() : entry).bytes());
                count++;
            }
            out.println("EOF reached after " + count + " txns.");
            return true;
        });
        out.println(
                complete
                        ? "Recovery file " + fixed + " has been written with " + repaired[0] + " fixed CRC error(s)"
                        : "Recovery aborted.");
        return ExitCodes.NORMAL;
    }

    private Path target(String ending) {
        return target == null ? path.resolveSibling(path.getFileName() + ending) : target;
    }

    private interface ContentWriter {
        /** Writes the content, and returns whether to keep the file. */
        boolean writeTo(OutputStream copy) throws IOException;
    }

    /** Writes a new file, and deletes it again if writing fails or is abandoned. */
    private boolean write(Path file, ContentWriter content) throws IOException {
        if (Files.exists(file)) {
            throw new ToolException("Recovery file " + file + " already exists or not writable", ExitCodes.FINDINGS);
        }
        // The copy holds the same data and ACLs, so it is no more accessible than the original, and never to other
        // users.
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Set<PosixFilePermission> permissions =
                    EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
            permissions.addAll(Files.getPosixFilePermissions(path));
            permissions.retainAll(PosixFilePermissions.fromString("rw-rw----"));
            Files.createFile(file, PosixFilePermissions.asFileAttribute(permissions));
        } else {
            Files.createFile(file);
        }
        boolean keep = false;
        try (OutputStream copy = new BufferedOutputStream(
                Files.newOutputStream(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS))) {
            keep = content.writeTo(copy);
        } finally {
            if (!keep) {
                Files.deleteIfExists(file);
            }
        }
        if (keep) {
            // The copy is meant to replace the original, so the server's user must be able to open it.
            FileOwner.of(path).ifPresent(owner -> owner.take(file));
        }
        return keep;
    }

    private char prompt(ApacheLog.Entry entry, BufferedReader input, PrintWriter out) throws IOException {
        out.println("CRC ERROR - " + text.line(entry));
        while (true) {
            out.print("Would you like to fix it (Yes/No/Abort) ? ");
            out.flush();
            String line = input.readLine();
            if (line == null) {
                return 'a';
            }
            String answer = line.strip().toLowerCase(Locale.ROOT);
            if (!answer.isEmpty() && "yna".indexOf(answer.charAt(0)) >= 0) {
                return answer.charAt(0);
            }
        }
    }

    private int dumpOtherFormat(StoredFile file, PrintWriter out) throws IOException {
        if (recover || chop) {
            throw new ToolException(
                    path + " is a log of the storage engine " + file.storage()
                            + ", and -r and -c work only on files of Apache's format. " + advice(),
                    ExitCodes.FINDINGS);
        }
        int count = file.read("log", context(), storage -> dump(storage, out));
        out.println("EOF reached after " + count + " txns.");
        return ExitCodes.NORMAL;
    }

    /** Returns the commands to use instead of truncating or repairing the log. */
    private String advice() {
        String data = " --data " + path.toAbsolutePath().getParent();
        String at = " --at " + (chop && zxid != null ? Zxid.text(parseZxid(zxid)) : "ZXID");
        return String.join(
                System.lineSeparator(),
                "The log need not be changed to go back to an earlier state:",
                "  Show how far the history reaches:     zkTool.sh history --range" + data,
                "  Write that state to a backup file:    zkTool.sh export / state.zkb" + at + data,
                "  Restore a subtree of running servers: zkTool.sh recover PATH" + at + data + " --server HOST:PORT",
                "If snapshots and logs are in different directories, pass the server's zoo.cfg as --data.");
    }

    private int dump(Storage storage, PrintWriter out) {
        int count = 0;
        try (LogReader reader = storage.log().read(-1)) {
            while (reader.next()) {
                out.println(text.line(Recovery.decode(storage, reader.zxid(), reader.record())));
                count++;
            }
        }
        return count;
    }
}
