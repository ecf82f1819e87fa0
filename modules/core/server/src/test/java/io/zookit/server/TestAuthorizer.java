package io.zookit.server;

import io.zookit.model.Id;
import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.authorization.AuthorizerProvider;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The authorization plugin {@code test}. It reserves one subtree for {@link #ALICE}, and throws for {@code /broken}. */
final class TestAuthorizer implements AuthorizerProvider, Authorizer {
    static final Id ALICE = new Id("name", "alice");

    volatile String reserved = "/a";
    volatile Callable<Optional<Runnable>> reload = Optional::empty;

    @Override
    public String id() {
        return "test";
    }

    @Override
    public Authorizer create(PluginContext context) {
        return this;
    }

    @Override
    public boolean allows(List<Id> identities, AccessRequest request) {
        if (request.path().equals("/broken")) {
            throw new StackOverflowError();
        }
        return identities.contains(ALICE) || !(request.path() + "/").startsWith(reserved + "/");
    }

    @Override
    public Optional<Runnable> prepareReload() throws Exception {
        return reload.call();
    }
}
