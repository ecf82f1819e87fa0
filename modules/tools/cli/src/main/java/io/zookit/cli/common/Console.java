package io.zookit.cli.common;

import io.zookit.model.Escapes;
import io.zookit.server.data.OpenData;
import io.zookit.spi.storage.Storage;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/** Helpers shared by the commands. */
public final class Console {
    private Console() {}

    /** Returns a field that picocli injects before it calls a command. */
    public static <T> T require(@Nullable T injected) {
        if (injected == null) {
            throw new IllegalStateException("picocli fills in the fields before it calls");
        }
        return injected;
    }

    /** Returns why a member has failed, as a clause that is safe to print. */
    public static String reason(Exception failure) {
        return Escapes.unprintable(String.valueOf(failure.getMessage())).replaceFirst("[. ]+$", "");
    }

    /** Prints the repairs that opening the storage made or, if it is read-only, the repairs that startup would make. */
    public static void printRepairs(OpenData opened, PrintWriter out) {
        if (opened.isReadOnly()) {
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
