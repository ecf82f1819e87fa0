package io.zookit.sasl;

import io.zookit.model.TextFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import org.jspecify.annotations.Nullable;

/**
 * One section of a JAAS file. For password-based login modules, such as ZooKeeper's {@code DigestLoginModule} and
 * Kafka's {@code PlainLoginModule}, this class reads the options without loading the module. Any other module is
 * treated as a Kerberos login and is loaded by the Java runtime.
 */
public final class LoginSection {
    private static final String FORMAT = "JavaLoginConfig";
    private static final String USER_PREFIX = "user_";
    private static final String USERNAME = "username";
    private static final String PASSWORD = "password";
    private static final Pattern PASSWORD_MODULE = Pattern.compile(".*(Digest|Plain|Scram)LoginModule");
    private static final Pattern KERBEROS_MODULE = Pattern.compile("(?i).*(krb5|kerberos).*");
    private static final Pattern LINE = Pattern.compile("[Ll]ine (\\d+)");

    private final String name;
    private final String file;
    private final Map<String, String> users;
    private final @Nullable UserPassword own;
    private final List<AppConfigurationEntry> modules;

    /** The credentials with which this process authenticates by password. */
    record UserPassword(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    private LoginSection(String name, String file, AppConfigurationEntry[] entries) {
        this.name = name;
        this.file = file;
        Map<String, String> passwordsByUser = new TreeMap<>();
        List<AppConfigurationEntry> kerberosEntries = new ArrayList<>();
        UserPassword credentials = null;
        for (AppConfigurationEntry entry : entries) {
            Map<String, ?> options = entry.getOptions();
            options.forEach((key, value) -> {
                if (key.startsWith(USER_PREFIX)) {
                    passwordsByUser.put(key.substring(USER_PREFIX.length()), String.valueOf(value));
                }
            });
            if (!holdsPasswords(entry)) {
                kerberosEntries.add(entry);
            } else if (credentials == null && options.containsKey(USERNAME) && options.containsKey(PASSWORD)) {
                credentials =
                        new UserPassword(String.valueOf(options.get(USERNAME)), String.valueOf(options.get(PASSWORD)));
            }
        }
        this.users = Collections.unmodifiableMap(passwordsByUser);
        this.own = credentials;
        this.modules = List.copyOf(kerberosEntries);
    }

    /** Returns whether an entry contains only user names and passwords, so that its class need not be loaded. */
    private static boolean holdsPasswords(AppConfigurationEntry entry) {
        String module = entry.getLoginModuleName();
        Map<String, ?> options = entry.getOptions();
        if (PASSWORD_MODULE.matcher(module).matches()) {
            return true;
        }
        boolean kerberos = KERBEROS_MODULE.matcher(module).matches()
                || options.containsKey("principal")
                || options.containsKey("keyTab");
        return !kerberos
                && (options.keySet().stream().anyMatch(key -> key.startsWith(USER_PREFIX))
                        || (options.containsKey(USERNAME) && options.containsKey(PASSWORD)));
    }

    /**
     * Reads a section.
     *
     * @param file the JAAS file; empty to use the JVM's login configuration
     * @return the section, or empty if it does not exist
     * @throws LoginException if the file cannot be read or parsed; the message names the file but never quotes it
     */
    public static Optional<LoginSection> read(String name, String file) throws LoginException {
        Configuration configuration = file.isEmpty() ? ofRuntime() : ofFile(file);
        AppConfigurationEntry[] entries = configuration == null ? null : configuration.getAppConfigurationEntry(name);
        return entries == null || entries.length == 0
                ? Optional.empty()
                : Optional.of(new LoginSection(name, file.isEmpty() ? "the JAAS configuration" : file, entries));
    }

    private static @Nullable Configuration ofRuntime() {
        try {
            return Configuration.getConfiguration();
        } catch (SecurityException none) {
            // The JDK throws this exception if no login configuration is available.
            return null;
        }
    }

    private static Configuration ofFile(String file) throws LoginException {
        // In the JDK's syntax, a leading = means "use only this file". This class never reads other files, so the = is
        // ignored.
        String path = file.startsWith("=") ? file.substring(1) : file;
        URI uri = path.startsWith("file:") ? URI.create(path) : Path.of(path).toUri();
        if (!Files.isReadable(Path.of(uri))) {
            throw new LoginException("there is no file " + path + " that this server may read");
        }
        try {
            return parse(Path.of(uri));
        } catch (IOException unreadable) {
            throw new LoginException(path + " cannot be read: " + unreadable.getMessage());
        } catch (NoSuchAlgorithmException | RuntimeException damaged) {
            // The JDK's message may quote a password, so keep only the line number.
            String line = "";
            for (Throwable cause = damaged; cause != null; cause = cause.getCause()) {
                Matcher matcher = LINE.matcher(String.valueOf(cause.getMessage()));
                line = matcher.find() ? " near line " + matcher.group(1) : line;
            }
            throw new LoginException(path + " is not a valid JAAS file" + line);
        }
    }

    /** The JDK parses only files, and would take a byte order mark for a part of the first section's name. */
    private static Configuration parse(Path file) throws IOException, NoSuchAlgorithmException {
        String text = TextFiles.read(Files.newInputStream(file), StandardCharsets.ISO_8859_1);
        if (text.length() == Files.size(file)) {
            return Configuration.getInstance(FORMAT, new URIParameter(file.toUri()));
        }
        // Only its owner can read a temporary file, which matters because the text contains passwords.
        Path copy = Files.createTempFile("jaas", null);
        try {
            Files.writeString(copy, text, StandardCharsets.ISO_8859_1);
            return Configuration.getInstance(FORMAT, new URIParameter(copy.toUri()));
        } finally {
            Files.delete(copy);
        }
    }

    /** Returns the name of the section. */
    public String name() {
        return name;
    }

    /** Returns whether the section has a login module that the JDK loads, which is treated as a Kerberos login. */
    public boolean isKerberos() {
        return !modules.isEmpty();
    }

    /** Returns whether the ticket cache is the only source of Kerberos credentials. */
    boolean usesOnlyTicketCache() {
        return modules.stream()
                .allMatch(module -> isEnabled(module, "useTicketCache") && !isEnabled(module, "useKeyTab"));
    }

    private static boolean isEnabled(AppConfigurationEntry module, String option) {
        return Boolean.parseBoolean(String.valueOf(module.getOptions().get(option)));
    }

    Map<String, String> users() {
        return users;
    }

    Optional<UserPassword> own() {
        return Optional.ofNullable(own);
    }

    /** Returns a JAAS configuration that contains only the Kerberos entries. */
    Configuration modules() {
        return new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String any) {
                return modules.toArray(new AppConfigurationEntry[0]);
            }
        };
    }

    /** Returns the section name and file, without any credentials. */
    @Override
    public String toString() {
        return "section " + name + " of " + file;
    }
}
