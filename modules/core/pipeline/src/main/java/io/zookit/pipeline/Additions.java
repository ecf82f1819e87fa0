package io.zookit.pipeline;

import io.zookit.pipeline.operator.Diagnostics;
import io.zookit.pipeline.operator.HistoryJobs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** The optional modules of a server. A module is used if its jar is present. */
public record Additions(
        Optional<SessionMoves.Provider> sessionMoves,
        Optional<Diagnostics.Provider> diagnostics,
        Optional<HistoryJobs.Provider> history) {
    /** Returns the names of the modules that are absent. */
    public List<String> omitted() {
        List<String> names = new ArrayList<>();
        if (sessionMoves.isEmpty()) {
            names.add("session-moves");
        }
        if (diagnostics.isEmpty()) {
            names.add("diagnostics");
        }
        if (history.isEmpty()) {
            names.add("history");
        }
        return names;
    }

    /** Finds the modules on the module path or the class path. */
    public static Additions find() {
        ClassLoader loader = Additions.class.getClassLoader();
        return new Additions(
                ServiceLoader.load(SessionMoves.Provider.class, loader).findFirst(),
                ServiceLoader.load(Diagnostics.Provider.class, loader).findFirst(),
                ServiceLoader.load(HistoryJobs.Provider.class, loader).findFirst());
    }
}
