package io.zookit.console;

import static io.zookit.console.ConsolePages.json;

import io.zookit.model.AclText;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.subtree.ZnodeRequest;
import io.zookit.wire.JuteReader;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Handles the web console's read-only queries, each identified by a name and query parameters. */
final class QueryHandler {
    /** The server's default limit for znode data. */
    private static final int VALUE_BYTES_MAX = 1 << 20;

    private final WebSessions visitors;
    private final ServerTables tables;
    private final ChartSamples samples;
    private final ZnodeHistory history;
    private final SessionCache cache;
    private final BulkPermit bulk;

    QueryHandler(
            WebSessions visitors,
            ServerTables tables,
            ChartSamples samples,
            ZnodeHistory history,
            SessionCache cache,
            BulkPermit bulk) {
        this.visitors = visitors;
        this.tables = tables;
        this.samples = samples;
        this.history = history;
        this.cache = cache;
        this.bulk = bulk;
    }

    PageAnswer answer(String name, PageRequest request) {
        Map<String, String> parameters = request.parameters();
        String filter = parameters.getOrDefault("filter", "");
        return switch (name) {
            case "visitor" -> json(visitor(request));

            case "children" -> bulk(visitors.reader(request), visitor -> children(visitor, parameters));
            case "znode" -> json(znode(visitors.reader(request).znodes(), path(parameters)));
            case "count" ->
                json(Map.of("count", visitors.reader(request).znodes().subtreeSize(path(parameters))));
            case "search" -> bulk(visitors.reader(request), visitor -> search(visitor, parameters));
            case "export" -> bulk(visitors.reader(request), visitor -> export(visitor, parameters));
            case "history" -> history.query("changes", visitors.reader(request), request);
            case "deletions" -> history.query("deletions", visitors.reader(request), request);
            case "sessions" -> json(tables.sessions(filter));
            case "watches" ->
                bulk.run(() -> json(tables.watches(
                        filter, visitors.of(request).flatMap(visitor -> visitor.adminAccess(request.client())))));
            case "diagnostics" -> {
                Diagnostics diagnostics =
                        new Diagnostics(visitors.reader(request).znodes());
                yield bulk.run(() -> json(diagnostics.view(parameters)));
            }
            case "status" -> json(tables.status());
            case "members" -> json(tables.members());
            case "metrics" -> json(tables.metrics());
            case "charts" -> json(samples.since(longNumber(parameters, "since", 0)));
            default -> throw new RefusedException(RefusedException.NOT_FOUND, "unknown query: " + name);
        };
    }

    private PageAnswer bulk(WebSession visitor, Function<WebSession, Map<String, Object>> query) {
        return bulk.run(() -> json(query.apply(visitor)));
    }

    private Map<String, Object> children(WebSession visitor, Map<String, String> parameters) {
        int from = number(parameters, "from", 0);
        return cache.children()
                .page(
                        visitor,
                        path(parameters),
                        from,
                        number(parameters, "count", ChildPages.PAGE_MAX),
                        parameters.getOrDefault("at", ""),
                        from == 0 || parameters.containsKey("reload"));
    }

    /** Returns the validated path parameter. */
    static String path(Map<String, String> parameters) {
        String path = parameters.get("path");
        String problem = ZnodePath.problem(path);
        if (path == null || problem != null) {
            throw new RefusedException(RefusedException.BAD_REQUEST, String.valueOf(problem));
        }
        return path;
    }

    static int number(Map<String, String> parameters, String name, int defaultValue) {
        long number = longNumber(parameters, name, defaultValue);
        if (number != (int) number) {
            throw new RefusedException(RefusedException.BAD_REQUEST, name + " is out of range");
        }
        return (int) number;
    }

    private static long longNumber(Map<String, String> parameters, String name, long defaultValue) {
        try {
            return Long.parseLong(parameters.getOrDefault(name, Long.toString(defaultValue)));
        } catch (NumberFormatException invalid) {
            throw new RefusedException(RefusedException.BAD_REQUEST, name + " is not a number");
        }
    }

    private Map<String, @Nullable Object> visitor(PageRequest request) {
        Optional<WebSession> visitor = visitors.of(request);
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("user", visitor.map(WebSession::user).orElse(null));
        facts.put("reads", visitor.isPresent());
        facts.put("writes", visitor.filter(WebSession::writes).isPresent());
        facts.put("canLogIn", visitors.canLogIn());
        return facts;
    }

    private static Map<String, @Nullable Object> znode(Znodes znodes, String path) {
        Znodes.Value value = znodes.value(path);
        Stat stat = value.stat();
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("path", path);
        byte[] bytes = value.bytes();
        facts.put(
                "data",
                Base64.getEncoder().encodeToString(Arrays.copyOf(bytes, Math.min(bytes.length, VALUE_BYTES_MAX))));
        facts.put("bytes", bytes.length);
        facts.put("version", stat.version());
        facts.put("cversion", stat.cversion());
        facts.put("children", stat.numChildren());
        facts.put("ctime", stat.ctime());
        facts.put("mtime", stat.mtime());
        facts.put("czxid", Zxid.text(stat.czxid()));
        facts.put("mzxid", Zxid.text(stat.mzxid()));
        facts.put("pzxid", Zxid.text(stat.pzxid()));
        facts.put("owner", EphemeralOwner.isSession(stat.ephemeralOwner()) ? Zxid.text(stat.ephemeralOwner()) : null);
        // Take the ACL version from the same response as the ACL entries, so that an edit cannot overwrite an ACL that
        // the user has not seen.
        JuteReader acl = znodes.execute(ZnodeRequest.read(OpCode.GET_ACL, path));
        facts.put("acl", acl.readAcls().stream().map(AclText::format).toList());
        facts.put("aversion", acl.readStat().aversion());
        return facts;
    }

    /** Starts a search for a text, or continues the search with the given id. */
    private Map<String, Object> search(WebSession visitor, Map<String, String> parameters) {
        if (parameters.containsKey("id")) {
            return cache.searches().resume(visitor, number(parameters, "id", 0));
        }
        String text = parameters.getOrDefault("text", "").strip();
        if (text.isEmpty()) {
            throw new RefusedException(RefusedException.BAD_REQUEST, "the search text is empty");
        }
        return cache.searches()
                .begin(
                        visitor,
                        new Search(
                                visitor.znodes(),
                                path(parameters),
                                new SearchQuery(text),
                                parameters.containsKey("values")));
    }

    /** Starts an export of a subtree, or continues the export with the given id. */
    private Map<String, Object> export(WebSession visitor, Map<String, String> parameters) {
        return parameters.containsKey("id")
                ? cache.exports().resume(visitor, number(parameters, "id", 0))
                : cache.exports().begin(visitor, new SubtreeExport(visitor.znodes(), path(parameters)));
    }
}
