package io.zookit.pipeline.member.peer;

/** The data limit of another voter, which overrides this server's higher one. */
public record LowerDataLimit(long serverId, long bytes, boolean connected) {
    /** Returns the limit and the remedy, for an operator. */
    public String description() {
        return "the data limit in effect is " + bytes + " bytes, that of server " + serverId
                + (connected
                        ? ". Raise limits.dataBytes or the heap there too"
                        : ", which is down. Restart it with a higher limit, or set"
                                + " limits.ignoreDisconnectedVoters=true on the other voters and reload them");
    }
}
