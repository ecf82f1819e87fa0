package io.zookit.storage.postgres;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.RemoteByteStorage;
import io.zookit.spi.storage.RemoteStorageProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.Driver;

/** Provides the storage {@code postgres}. */
public final class PostgresStorageProvider implements RemoteStorageProvider {
    /**
     * The group has the hosts and the database. The parameters may include a password. After a wrong separator, it would be part of another
     * value, which error messages show.
     */
    private static final Pattern URL =
            Pattern.compile("jdbc:postgresql://([^/?@]+/[^/?@;&=]+)(\\?(?!.*[^&\\w]\\w*(?i:password)=).*)?");

    /** Called by {@code ServiceLoader}. */
    public PostgresStorageProvider() {}

    @Override
    public String id() {
        return "postgres";
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                new Setting("url", null, "The database, as jdbc:postgresql://HOST:PORT/DATABASE?PARAMETERS. Required."),
                new Setting("name", null, "The name of the data, which one server at a time uses. Required."),
                new Setting("user", "zookit", "The role in the database."),
                new Setting("passwordFile", null, "A file with the role's password. It is read for each connection."),
                new Setting("leaseMillis", "5000", "How long a server serves without reaching the database."));
    }

    @Override
    public boolean isPublicSetting(String name) {
        return !name.equals("url");
    }

    @Override
    public RemoteByteStorage remoteStorage(PluginContext context) {
        Settings settings = context.settings();
        String url = settings.text("url").orElse("");
        Matcher parts = URL.matcher(url);
        // The driver's own error would show the whole URL.
        if (!parts.matches() || Driver.parseURL(url, null) == null) {
            throw settings.invalid(
                    "url", "expected jdbc:postgresql://HOST:PORT/DATABASE, with optional ?NAME=VALUE&NAME=VALUE");
        }
        String name = settings.text("name")
                .filter(text -> text.matches("[\\w.-]{1,100}"))
                .orElseThrow(() -> settings.invalid("name", "expected a name for the data, such as production"));
        return new PostgresStorage(
                url,
                parts.group(1),
                name,
                settings.text("user").orElseThrow(),
                settings.text("passwordFile").map(Path::of),
                settings.number("leaseMillis", 500, 600_000));
    }
}
