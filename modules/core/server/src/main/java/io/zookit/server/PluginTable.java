package io.zookit.server;

import io.zookit.kernel.InstalledPlugin;
import java.io.PrintWriter;
import java.util.List;

/** Prints the installed plugins, one per line. */
final class PluginTable {
    private static final String LINE = "%-10s %-12s %-48s %-32s %s%n";

    private PluginTable() {}

    static void print(List<InstalledPlugin> plugins, PrintWriter out) {
        out.printf(LINE, "KIND", "ID", "MODULE", "FROM", "CHOSEN");
        for (InstalledPlugin plugin : plugins) {
            out.printf(
                    LINE, plugin.kind().word(), plugin.id(), plugin.module(), plugin.place(), choice(plugin, plugins));
        }
        out.flush();
    }

    /**
     * Returns the text of the CHOSEN column. If two installed plugins have the same selected id, both are marked as
     * duplicates, because startup would fail and use neither.
     */
    private static String choice(InstalledPlugin plugin, List<InstalledPlugin> plugins) {
        if (!plugin.chosen()) {
            return "-";
        }
        boolean alone = plugins.stream()
                .noneMatch(other -> other != plugin
                        && other.kind() == plugin.kind()
                        && other.id().equals(plugin.id()));
        return alone ? "chosen" : "provided twice: remove one";
    }
}
