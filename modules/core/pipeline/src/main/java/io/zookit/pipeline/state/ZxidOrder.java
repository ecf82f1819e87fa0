package io.zookit.pipeline.state;

import io.zookit.model.Zxid;

/** Checks that each stage of the write path receives every transaction once, and in order. */
public final class ZxidOrder {
    private ZxidOrder() {}

    /**
     * Checks that a zxid {@linkplain Zxid#follows follows} the previous one of a stage.
     *
     * @param action what the stage is about to do, such as {@code apply}
     * @throws IllegalStateException if it does not, which stops the server
     */
    public static void checkFollows(String action, long zxid, long previous) {
        if (!Zxid.follows(zxid, previous)) {
            throw new IllegalStateException(
                    "cannot " + action + " zxid " + Zxid.text(zxid) + " after " + Zxid.text(previous));
        }
    }
}
