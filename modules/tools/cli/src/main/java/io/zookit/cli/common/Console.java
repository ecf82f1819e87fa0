package io.zookit.cli.common;

import io.zookit.model.Escapes;
import io.zookit.spi.storage.Storage;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/** Helpers shared by the commands. */
public final class Console {
    private Console() {}

    /** Returns a field that picocli injects before it calls a command. */
    public static <T> T require(@Nullable T filledIn) {
        if (filledIn == null) {
            throw new IllegalStateException("picocli fills in the fields before it calls");
        }
        return filledIn;
    }

    /** Returns why a member has failed, as a clause that is safe to print. */
    public static String reason(Exception failure) {
        return Escapes.unprintable(String.valueOf(failure.getMessage())).replaceFirst("[. ]+$", "");
    }

    public static void printRepairs(DataLocation.Opened opened, PrintWriter out) {
        if (opened.storage() != opened.files()) {
            printPendingRepairs(opened.storage(), out);
            return;
        }
        opened.storage().repairs().forEach(repair -> out.println("repaired: " + repair));
        out.flush();
    }

    /** Prints what a server would repair in a storage that was opened only for reading. */
    public static void printPendingRepairs(Storage storage, PrintWriter out) {
        storage.repairs().forEach(repair -> out.println("note: at startup: " + repair));
        out.flush();
    }
}
