package io.zookit.cli.rollout;

import io.zookit.memberstatus.SrvrResponse;

/** The server implementation that a member runs. */
enum ServerKind {
    APACHE("Apache ZooKeeper"),
    ZOOKIT("Zookit");

    private final String title;

    ServerKind(String title) {
        this.title = title;
    }

    static ServerKind of(SrvrResponse response) {
        return response.isZookit() ? ZOOKIT : APACHE;
    }

    ServerKind other() {
        return this == APACHE ? ZOOKIT : APACHE;
    }

    @Override
    public String toString() {
        return title;
    }
}
