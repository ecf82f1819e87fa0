package io.zookit.console;

import static io.zookit.console.ConsolePages.json;

import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.model.Utf8;
import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.subtree.ZnodeRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Handles the POST requests: logins, znode changes by authorized users, and the poll for live updates. Credentials and data are sent
 * in the request body, so that they appear in no URL or log.
 */
final class UpdateHandler {
    private static final int OK = 200;
    private static final int CREDENTIALS_BYTES_MAX = 1 << 10;
    /** The server's default limit for znode data. */
    private static final int VALUE_BYTES_MAX = 1 << 20;

    private static final int LIST_BYTES_MAX = 256 << 10;

    private static final Set<String> WRITES = Set.of("create", "set", "acl", "delete", "close-session");

    private final WebSessions visitors;
    private final Users users;
    private final ZnodeHistory history;
    private final ImportHandler imports;
    private final Traversals deletionPreviews;
    private final BulkPermit bulk;

    UpdateHandler(
            WebSessions visitors,
            Users users,
            ZnodeHistory history,
            ImportHandler imports,
            Traversals deletionPreviews,
            BulkPermit bulk) {
        this.visitors = visitors;
        this.users = users;
        this.history = history;
        this.imports = imports;
        this.deletionPreviews = deletionPreviews;
        this.bulk = bulk;
    }

    PageAnswer answer(String name, PageRequest request) {
        try {
            return execute(name, request);
        } catch (ServerBusyException unanswered) {
            if (!WRITES.contains(name)) {
                throw unanswered;
            }
            // A write that has timed out, or whose session has ended, may still be committed.
            throw new RefusedException(
                    RefusedException.UNAVAILABLE,
                    unanswered.getMessage()
                            + "; the change may or may not have been applied, and can safely be repeated");
        }
    }

    private PageAnswer execute(String name, PageRequest request) {
        return switch (name) {
            case "login" -> {
                String credentials = new String(body(request, CREDENTIALS_BYTES_MAX), StandardCharsets.UTF_8);
                yield withCookie(Cookies.set(request, visitors.logIn(request, credentials)));
            }
            case "logout" -> {
                visitors.logOut(request);
                yield withCookie(Cookies.removed(request));
            }
            case "stats" ->
                json(LiveStats.read(
                        visitors.reader(request).znodes(),
                        lines(request),
                        request.parameters().getOrDefault("since", "")));
            case "create" -> create(visitors.writer(request).znodes(), request);
            case "set" -> setData(visitors.writer(request).znodes(), request);
            case "acl" -> setAcl(visitors.writer(request).znodes(), request);
            case "preview-delete" -> previewDelete(visitors.writer(request), request.parameters());
            case "delete" -> delete(visitors.writer(request).znodes(), request.parameters());
            case "import" -> json(imports.answer(visitors.writer(request), request));
            case "close-session" ->
                json(new Diagnostics(visitors.writer(request).znodes()).close(request.parameters()));
            case "continue-close-session" ->
                json(new Diagnostics(visitors.writer(request).znodes()).continueClose(request.parameters()));
            case "undelete" -> history.undelete(visitors.writer(request), request);
            default -> throw new RefusedException(RefusedException.NOT_FOUND, "unknown action: " + name);
        };
    }

    private static PageAnswer withCookie(String cookie) {
        PageAnswer done = json(Map.of());
        return new PageAnswer(
                OK, Map.of("Content-Type", done.headers().get("Content-Type"), "Set-Cookie", cookie), done.body());
    }

    /** Creates a znode. With the parameter {@code own}, only the user has access to it; otherwise everyone has. */
    private static PageAnswer create(Znodes znodes, PageRequest request) {
        String path = QueryHandler.path(request.parameters());
        List<Acl> acl = request.parameters().containsKey("own")
                ? List.of(new Acl(Permissions.ALL, new Id("auth", "")))
                : Acl.OPEN_UNSAFE;
        znodes.execute(ZnodeRequest.create(path, body(request, VALUE_BYTES_MAX), acl));
        return json(Map.of("path", path));
    }

    private static PageAnswer setData(Znodes znodes, PageRequest request) {
        String path = QueryHandler.path(request.parameters());
        int version = version(request.parameters());
        byte[] data = request.parameters().containsKey("noData") ? null : body(request, VALUE_BYTES_MAX);
        Stat stat = znodes.execute(ZnodeRequest.setData(path, data, version)).readStat();
        return json(Map.of("version", stat.version()));
    }

    /**
     * Replaces the ACL of a znode. The request body has one ACL entry per line, and the version parameter is the
     * expected ACL version.
     */
    private PageAnswer setAcl(Znodes znodes, PageRequest request) {
        String path = QueryHandler.path(request.parameters());
        int version = version(request.parameters());
        List<Acl> acl = lines(request).stream().map(this::aclEntry).toList();
        if (acl.isEmpty()) {
            throw new RefusedException(RefusedException.BAD_REQUEST, "an ACL needs at least one entry");
        }
        return json(Map.of(
                "aversion",
                znodes.execute(ZnodeRequest.setAcl(path, acl, version))
                        .readStat()
                        .aversion()));
    }

    private Acl aclEntry(String line) {
        try {
            return AclText.parse(line, users.hashBytes());
        } catch (IllegalArgumentException invalid) {
            throw new RefusedException(RefusedException.BAD_REQUEST, "invalid ACL entry: " + invalid.getMessage());
        }
    }

    /** Starts the preview of a delete, or continues the preview with the given id. */
    private PageAnswer previewDelete(WebSession user, Map<String, String> parameters) {
        return json(bulk.run(() -> parameters.containsKey("id")
                ? deletionPreviews.resume(user, QueryHandler.number(parameters, "id", 0))
                : deletionPreviews.begin(
                        user,
                        new DeletionPreview(
                                user.znodes(), QueryHandler.path(parameters), ResponseLimits.NAMES_BYTES))));
    }

    private PageAnswer delete(Znodes znodes, Map<String, String> parameters) {
        String path = QueryHandler.path(parameters);
        int version = version(parameters);
        if (parameters.containsKey("count")) {
            int confirmed = QueryHandler.number(parameters, "count", 1);
            return json(bulk.run(() -> DeleteHandler.step(znodes, path, version, confirmed)));
        }
        znodes.execute(ZnodeRequest.delete(path, version));
        return json(Map.of("path", path));
    }

    private static int version(Map<String, String> parameters) {
        int version = QueryHandler.number(parameters, "version", -1);
        if (version < 0) {
            throw new RefusedException(RefusedException.BAD_REQUEST, "the expected version is required");
        }
        return version;
    }

    private static List<String> lines(PageRequest request) {
        return text(request, LIST_BYTES_MAX).lines().toList();
    }

    private static String text(PageRequest request, int bytesMax) {
        return Utf8.decode(body(request, bytesMax))
                .orElseThrow(() -> new RefusedException(RefusedException.BAD_REQUEST, "the text is not valid UTF-8"));
    }

    static byte[] body(PageRequest request, int bytesMax) {
        try {
            byte[] bytes = request.body().readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new RefusedException(
                        RefusedException.TOO_LARGE, "the request exceeds the limit of " + bytesMax + " bytes");
            }
            return bytes;
        } catch (IOException broken) {
            throw new RefusedException(RefusedException.BAD_REQUEST, "the request body is incomplete");
        }
    }
}
