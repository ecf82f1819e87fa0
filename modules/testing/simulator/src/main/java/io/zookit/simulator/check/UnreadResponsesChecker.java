package io.zookit.simulator.check;

/** Checks invariant I26: the total size of unread responses is bounded, however many clients stop reading. */
final class UnreadResponsesChecker implements Checker {
    private final long bytesMax;

    UnreadResponsesChecker(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    @Override
    public void holds(ServerView server, HeldResources holdings) {
        if (holdings.unreadBytes() > bytesMax) {
            throw server.breaks(
                    "I26",
                    "keeps " + holdings.unreadBytes() + " bytes of answers that its clients do not read, and "
                            + bytesMax + " are allowed");
        }
    }
}
