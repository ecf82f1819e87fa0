package com.example.zookit.paths;

import static io.zookit.model.Permissions.CREATE;
import static io.zookit.model.Permissions.READ;
import static io.zookit.model.Permissions.WRITE;

import io.zookit.model.Id;
import io.zookit.spi.authorization.AuthorizerProvider;
import io.zookit.tck.AuthorizerContract;
import java.util.List;
import java.util.Map;

/** Runs the contract tests with sample requests. */
class PathsAuthorizerTest extends AuthorizerContract {
    private static final Id ALICE = new Id("sasl", "alice");

    @Override
    protected AuthorizerProvider provider() {
        return new PathsAuthorizerProvider();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of();
    }

    @Override
    protected List<Access> allowed() {
        return List.of(
                new Access(ALICE, "/home/alice", CREATE),
                new Access(ALICE, "/home/alice/notes", WRITE),
                new Access(ALICE, "/homework", WRITE));
    }

    @Override
    protected List<Access> denied() {
        return List.of(
                new Access(ALICE, "/home/bob/notes", READ),
                new Access(ALICE, "/home/alice2", CREATE),
                new Access(new Id("digest", "alice"), "/home/alice", READ));
    }
}
