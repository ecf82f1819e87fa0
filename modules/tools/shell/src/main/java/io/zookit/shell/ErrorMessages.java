package io.zookit.shell;

import io.zookit.client.ClientException;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import org.jspecify.annotations.Nullable;

/** Error messages for failed requests, worded exactly as in Apache ZooKeeper's CLI because scripts parse them. */
final class ErrorMessages {
    static final String MAY_HAVE_HAPPENED = "The change may have been made all the same.";

    private ErrorMessages() {}

    static String of(ClientException failure) {
        return of(failure.code(), failure.path())
                + reason(failure)
                + (failure.mayHaveHappened() ? "\n" + MAY_HAVE_HAPPENED : "");
    }

    static String of(ErrorCode code, String requestPath) {
        String path = requestPath.isEmpty() ? "null" : requestPath;
        return switch (code) {
            case NO_NODE -> "Node does not exist: " + path;
            case NODE_EXISTS -> "Node already exists: " + path;
            case NOT_EMPTY -> "Node not empty: " + path;
            case NO_CHILDREN_FOR_EPHEMERALS -> "Ephemerals cannot have children: " + path;
            case NOT_READ_ONLY -> "Not a read-only call: " + path;
            case INVALID_ACL -> "Acl is not valid : " + path;
            case NO_AUTH -> "Insufficient permission : " + path;
            case BAD_ARGUMENTS -> "Arguments are not valid : " + path;
            case BAD_VERSION -> "version No is not valid : " + path;
            case QUOTA_EXCEEDED -> "Quota has exceeded : " + path;
            case RECONFIG_IN_PROGRESS ->
                "Another reconfiguration is in progress -- concurrent reconfigs not supported (yet)";
            case NEW_CONFIG_NO_QUORUM ->
                "No quorum of new config is connected and up-to-date with the leader of last committed config"
                        + " - try invoking reconfiguration after new servers are connected and synced";
            default -> "KeeperErrorCode = " + name(code) + (requestPath.isEmpty() ? "" : " for " + path);
        };
    }

    /** Returns the cause of a failure whose code does not show it. */
    private static String reason(ClientException failure) {
        return switch (failure.code()) {
            case CONNECTION_LOSS, AUTH_FAILED, API_ERROR -> "\n" + failure.getMessage();
            case SYSTEM_ERROR -> failure.getCause() == null ? "" : "\n" + failure.getMessage();
            default -> "";
        };
    }

    private static String name(ErrorCode code) {
        return switch (code) {
            case CONNECTION_LOSS -> "ConnectionLoss";
            case MARSHALLING_ERROR -> "MarshallingError";
            case UNIMPLEMENTED -> "Unimplemented";
            case OPERATION_TIMEOUT -> "OperationTimeout";
            case SYSTEM_ERROR -> "SystemError";
            case RUNTIME_INCONSISTENCY -> "RuntimeInconsistency";
            case DATA_INCONSISTENCY -> "DataInconsistency";
            case API_ERROR -> "APIError";
            case SESSION_EXPIRED -> "Session expired";
            case SESSION_MOVED -> "Session moved";
            case AUTH_FAILED -> "AuthFailed";
            case EPHEMERAL_ON_LOCAL_SESSION -> "Ephemeral node on local session";
            case NO_WATCHER -> "No such watcher";
            case REQUEST_TIMEOUT -> "Request timeout";
            case RECONFIG_DISABLED -> "Reconfig is disabled";
            case SESSION_CLOSED_REQUIRE_SASL_AUTH -> "Session closed because client failed to authenticate";
            case THROTTLED_OP -> "Op throttled due to high load";
            default -> code.toString();
        };
    }

    /** Returns why a path is invalid, or {@code null} if it is valid. */
    static @Nullable String problem(String path) {
        if (path.isEmpty()) {
            return "Path length must be > 0";
        }
        if (path.charAt(0) != '/') {
            return "Path must start with / character";
        }
        if (path.length() > 1 && path.endsWith("/")) {
            return "Path must not end with / character";
        }
        if (ZnodePath.problem(path) == null) {
            return null;
        }
        int start = 1;
        for (int i = 1; i <= path.length(); i++) {
            if (i == path.length() || path.charAt(i) == '/') {
                String name = path.substring(start, i);
                if (name.isEmpty()) {
                    return invalid(path, "empty node name specified", i);
                }
                if (name.equals(".") || name.equals("..")) {
                    return invalid(path, "relative paths not allowed", i - 1);
                }
                start = i + 1;
            }
        }
        return invalid(path, "invalid character", firstForbidden(path));
    }

    /**
     * Returns the index of the first forbidden character. The appended "x" keeps a prefix from ending in "/" or
     * ".".
     */
    private static int firstForbidden(String path) {
        int i = 1;
        while (ZnodePath.problem(path.substring(0, i + 1) + "x") == null) {
            i++;
        }
        return i;
    }

    private static String invalid(String path, String why, int position) {
        return "Invalid path string \"" + path + "\" caused by " + why + " @" + position;
    }
}
