package io.zookit.integrity;

/**
 * The configuration that determines what counts as damage, and what follows from it.
 *
 * @param members the number of configured voters, including this server in any role. It is 0
 *     if the server is standalone or its consensus cannot repair it
 * @param autoRepair whether a member sets damaged data aside by itself
 */
public record IntegrityOptions(int members, boolean autoRepair) {
    public boolean isMember() {
        return members > 0;
    }
}
