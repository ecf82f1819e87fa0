package io.zookit.client.security;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;

/** A Kerberos login whose result a test selects through a file. It never has a ticket, like a real one whose ticket has expired. */
public final class FakeKerberos implements LoginModule {
    public enum Result {
        PRINCIPAL,
        KDC_UNREACHABLE,
        MISSING_FILE,
        WRONG_KEY
    }

    private Subject subject = new Subject();
    private Path file = Path.of("");

    public FakeKerberos() {}

    /** Selects the result of the next logins, and returns the JAAS file. */
    public static String select(Path directory, Result result) throws IOException {
        Path file = Files.writeString(directory.resolve("result"), result.name());
        String section = "Client { %s required file=\"%s\"; };".formatted(FakeKerberos.class.getName(), file);
        return Files.writeString(directory.resolve("kerberos.conf"), section).toString();
    }

    @Override
    public void initialize(Subject given, CallbackHandler handler, Map<String, ?> shared, Map<String, ?> options) {
        subject = given;
        file = Path.of(String.valueOf(options.get("file")));
    }

    @Override
    public boolean login() throws LoginException {
        try {
            return switch (Result.valueOf(Files.readString(file))) {
                case PRINCIPAL -> subject.getPrincipals().add(new KerberosPrincipal("alice@EXAMPLE.ORG"));
                case KDC_UNREACHABLE -> throw new ConnectException("the KDC is down");
                case MISSING_FILE -> throw new FileNotFoundException("no keytab");
                case WRONG_KEY -> throw new LoginException("wrong key");
            };
        } catch (IOException cause) {
            LoginException failure = new LoginException(cause.getMessage());
            failure.initCause(cause);
            throw failure;
        }
    }

    @Override
    public boolean commit() {
        return true;
    }

    @Override
    public boolean abort() {
        return true;
    }

    @Override
    public boolean logout() {
        return true;
    }
}
