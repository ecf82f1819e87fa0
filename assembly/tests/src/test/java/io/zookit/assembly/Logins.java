package io.zookit.assembly;

import java.util.HashMap;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.client.ZKClientConfig;

/** The logins of Apache's clients in this process, each a section of its own. Closing takes them away. */
final class Logins extends Configuration implements AutoCloseable {
    private static final String DIGEST = "org.apache.zookeeper.server.auth.DigestLoginModule";

    private final Map<String, AppConfigurationEntry> sections = new HashMap<>();

    Logins() {
        Configuration.setConfiguration(this);
    }

    static AppConfigurationEntry entry(String module, Map<String, ?> options) {
        return new AppConfigurationEntry(module, LoginModuleControlFlag.REQUIRED, options);
    }

    static AppConfigurationEntry byPassword(String user, String password) {
        return entry(DIGEST, Map.of("username", user, "password", password));
    }

    static AppConfigurationEntry prepared(Subject subject) {
        return entry(PreparedLogin.class.getName(), Map.of("subject", subject));
    }

    /** Settings of a client that logs in so. */
    synchronized ZKClientConfig client(AppConfigurationEntry login) {
        String section = "client-" + sections.size();
        sections.put(section, login);
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, section);
        settings.setProperty("zookeeper.server.principal", "zookeeper/localhost@" + Kerberos.REALM);
        // Without this Apache's client has no DIGEST-MD5.
        settings.setProperty("zookeeper.fips-mode", "false");
        return settings;
    }

    @Override
    public synchronized AppConfigurationEntry[] getAppConfigurationEntry(String name) {
        AppConfigurationEntry entry = sections.get(name);
        return entry == null ? null : new AppConfigurationEntry[] {entry};
    }

    @Override
    public void close() {
        Configuration.setConfiguration(null);
    }
}
