package io.zookit.shell;

import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.model.Escapes;
import io.zookit.model.Stat;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;

/**
 * Formats stats and ACLs exactly like Apache ZooKeeper's CLI, because scripts parse them. Also parses ACLs, and reads
 * and writes raw data.
 */
final class TextFormats {
    /** The file name that means standard input or output. */
    private static final String STANDARD = "-";

    private TextFormats() {}

    @SuppressWarnings("JavaUtilDate") // Scripts expect the format of Date.
    static void print(Stat stat, PrintStream out) {
        out.println("cZxid = 0x" + Long.toHexString(stat.czxid()));
        out.println("ctime = " + new Date(stat.ctime()));
        out.println("mZxid = 0x" + Long.toHexString(stat.mzxid()));
        out.println("mtime = " + new Date(stat.mtime()));
        out.println("pZxid = 0x" + Long.toHexString(stat.pzxid()));
        out.println("cversion = " + stat.cversion());
        out.println("dataVersion = " + stat.version());
        out.println("aclVersion = " + stat.aversion());
        out.println("ephemeralOwner = 0x" + Long.toHexString(stat.ephemeralOwner()));
        out.println("dataLength = " + stat.dataLength());
        out.println("numChildren = " + stat.numChildren());
    }

    /** Prints an ACL entry as {@code 'scheme,'id: letters}, on two lines. */
    static void print(Acl entry, PrintStream out) {
        out.println(
                "'" + Escapes.controls(entry.id().scheme() + ",'" + entry.id().id()) + "\n: "
                        + AclText.letters(entry.permissions()));
    }

    /** Reads all bytes of a file, or of standard input for {@code -}. */
    static byte[] read(String source, InputStream in) {
        try {
            return source.equals(STANDARD) ? in.readAllBytes() : Files.readAllBytes(Path.of(source));
        } catch (IOException | InvalidPathException failure) {
            throw CommandException.failed("Cannot read " + source + ": " + failure);
        }
    }

    /** Writes raw bytes to a {@linkplain PrivateFiles private} file, or to standard output for {@code -}. */
    static void write(byte[] bytes, String target, PrintStream out) {
        try {
            if (target.equals(STANDARD)) {
                out.write(bytes);
            } else {
                Path file = Path.of(target);
                PrivateFiles.prepare(file);
                Files.write(file, bytes);
            }
        } catch (IOException | InvalidPathException failure) {
            throw CommandException.failed("Cannot write " + target + ": " + failure);
        }
    }

    /** Parses comma-separated entries of the form {@code scheme:id:letters}. Trailing commas are ignored, as in ZooKeeper. */
    static List<Acl> accessList(String text) {
        List<Acl> entries = new ArrayList<>();
        for (String part : AclText.split(text.replaceFirst(",+$", ""))) {
            if (part.indexOf(':') == part.lastIndexOf(':')) {
                throw CommandException.failed(part + " does not have the form scheme:id:perm\nAcl is not valid : null");
            }
            String unknown = part.substring(part.lastIndexOf(':') + 1).replaceAll("[cdrwa]", "");
            if (!unknown.isEmpty()) {
                throw CommandException.failed("Unknown perm type: " + unknown.charAt(0) + " (expected one of cdrwa)");
            }
            entries.add(AclText.parse(part));
        }
        return entries;
    }
}
