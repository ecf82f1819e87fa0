package io.zookit.console;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.subtree.Response;
import io.zookit.subtree.ZnodeRequest;

/** Deletes a subtree in one transaction with ClickHouse Keeper's recursive remove, which the {@code protocol-keeper} plugin provides. */
final class AtomicDeletion {
    private static final String FLAGS_PATH = "/keeper/feature_flags";
    private static final int REMOVE_RECURSIVE_MASK = 0x08;

    private AtomicDeletion() {}

    /**
     * Tries to delete a subtree. Returns false, with nothing deleted, if the server does not announce the operation,
     * the subtree exceeds a limit, or an ACL denies the operation. Deleting the znodes one by one may then still
     * succeed, since that needs no permission on the leaves.
     *
     * @param version the expected data version of the subtree's root
     * @param znodesMax the maximum number of znodes to delete, including the subtree's root
     * @throws RefusedException for any other error
     */
    static boolean attempt(Znodes znodes, String top, int version, int znodesMax) {
        if (!isAnnounced(znodes)) {
            return false;
        }
        Response response = znodes.attempt(ZnodeRequest.deleteSubtree(top, version, znodesMax));
        ErrorCode error = response.readMultiError();
        return switch (error) {
            case OK -> true;
            case NO_AUTH, NOT_EMPTY, BAD_ARGUMENTS -> false;
            default -> throw RefusedException.of(error, ResponseLimits.abbreviate(top));
        };
    }

    /** Returns whether {@link #attempt} would succeed now. Unlike deleting the znodes one by one, it needs no permission to list them. */
    static boolean isPossible(Znodes znodes, String top) {
        return isAnnounced(znodes)
                && znodes.attempt(ZnodeRequest.tryDeleteSubtree(top)).readMultiError() == ErrorCode.NO_NODE;
    }

    /**
     * Returns whether the server's feature flags announce recursive remove. The result is not cached, because the
     * server withdraws the flags when a member without the plugin joins the ensemble.
     */
    private static boolean isAnnounced(Znodes znodes) {
        Response response = znodes.attempt(ZnodeRequest.read(OpCode.GET_DATA, FLAGS_PATH));
        if (response.error() != ErrorCode.OK.code()) {
            return false;
        }
        byte[] flags = response.body().readBuffer();
        // The virtual znode in which the server publishes the flags has czxid 0. Ignore a real znode that a user has
        // created at this path.
        return response.body().readStat().czxid() == 0
                && flags != null
                && flags.length > 0
                && (flags[0] & REMOVE_RECURSIVE_MASK) != 0;
    }
}
