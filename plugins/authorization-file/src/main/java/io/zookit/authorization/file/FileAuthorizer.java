package io.zookit.authorization.file;

import io.zookit.model.Id;
import io.zookit.model.TextFiles;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.authorization.Authorizer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Applies the policy in a file, which it reads only at startup and for a reload. Thread-safe. */
final class FileAuthorizer implements Authorizer, Lifecycle {
    private final Path file;
    private volatile Policy policy = Policy.parse("", List.of());

    FileAuthorizer(Path file) {
        this.file = file;
    }

    @Override
    public void start() throws IOException {
        policy = read();
    }

    @Override
    public Optional<Runnable> prepareReload() throws IOException {
        Policy next = read();
        return next.equals(policy) ? Optional.empty() : Optional.of(() -> policy = next);
    }

    private Policy read() throws IOException {
        Policy read = Policy.parse(
                file.toString(),
                TextFiles.read(Files.newInputStream(file)).lines().toList());
        if (read.ruleCount() == 0) {
            // The file may be in the middle of a replacement.
            throw new IllegalArgumentException(file + " has no rule. To deny everything, write: / - world:anyone");
        }
        return read;
    }

    @Override
    public boolean allows(List<Id> identities, AccessRequest request) {
        return (policy.permissions(identities, request.path()) & request.permission()) != 0;
    }

    @Override
    public boolean allowsFullAccess(List<Id> identities) {
        return policy.allowsEverything(identities);
    }

    double ruleCount() {
        return policy.ruleCount();
    }

    @Override
    public void close() {}
}
