package io.zookit.console;

import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.subtree.ZnodeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stats of the znodes that the console displays. The browser polls these stats to detect which znodes it must
 * reload, so the console needs no watches.
 */
final class LiveStats {
    static final int PATHS_MAX = 200;

    private LiveStats() {}

    /**
     * Returns the server's last zxid and a stat for each path, with {@code null} for a missing or unreadable znode. The
     * stats are omitted if the zxid has not changed since the previous response.
     *
     * @param since the zxid of the previous response for the same paths, or empty
     */
    static Map<String, Object> read(Znodes znodes, List<String> paths, String since) {
        if (paths.isEmpty() || paths.size() > PATHS_MAX) {
            throw new RefusedException(RefusedException.BAD_REQUEST, "expected 1 to " + PATHS_MAX + " paths");
        }
        paths.forEach(path -> QueryHandler.path(Map.of("path", path)));
        String zxid = Zxid.text(
                znodes.attempt(ZnodeRequest.read(OpCode.EXISTS, ZnodePath.ROOT)).zxid());
        if (zxid.equals(since)) {
            return Map.of("zxid", zxid);
        }
        List<@Nullable Object> stats = new ArrayList<>();
        for (Stat stat : znodes.stats(paths)) {
            stats.add(
                    stat == null
                            ? null
                            : Map.of(
                                    "mzxid", Zxid.text(stat.mzxid()),
                                    "pzxid", Zxid.text(stat.pzxid()),
                                    "aversion", stat.aversion(),
                                    "children", stat.numChildren()));
        }
        return Map.of("zxid", zxid, "stats", stats);
    }
}
