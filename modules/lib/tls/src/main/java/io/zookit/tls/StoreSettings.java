package io.zookit.tls;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The location, format and password of a key store or trust store.
 *
 * @param store the prefix of its settings, such as {@code ssl.keyStore}
 * @param key the prefix of the equivalent ZooKeeper keys
 * @param location a file, or a directory with the layout of a Kubernetes Secret
 * @param type the file format; empty to detect it
 * @param password the password; may be empty
 * @param passwordPath a file that contains the password; takes precedence if set
 * @param keyLocation the private key of a PEM certificate, if it is not in the usual place
 */
record StoreSettings(
        String store,
        String key,
        Path location,
        Optional<StoreType> type,
        String password,
        Optional<Path> passwordPath,
        Optional<Path> keyLocation) {
    private static final String LOCATION = ".location";
    private static final String TYPE = ".type";
    private static final String PASSWORD = ".password";
    private static final String PASSWORD_PATH = ".passwordPath";

    /**
     * Returns the settings of a store.
     *
     * @param prefix the part of the ZooKeeper keys that precedes the store name
     */
    static List<Setting> declared(String store, String prefix) {
        return TlsKeys.settings(prefix, store + LOCATION, store + TYPE, store + PASSWORD, store + PASSWORD_PATH);
    }

    /** Reads the settings of a store. Returns empty if no location is set. */
    static Optional<StoreSettings> read(String store, String prefix, Settings settings) {
        return path(store + LOCATION, settings)
                .map(location -> new StoreSettings(
                        store,
                        TlsKeys.key(prefix, store),
                        location,
                        type(store + TYPE, settings),
                        settings.text(store + PASSWORD).orElse(""),
                        path(store + PASSWORD_PATH, settings),
                        Optional.empty()));
    }

    /** Returns these settings with the key file that another setting names, if it is set. */
    StoreSettings withKeyLocation(String name, Settings settings) {
        return new StoreSettings(store, key, location, type, password, passwordPath, path(name, settings));
    }

    private static Optional<StoreType> type(String name, Settings settings) {
        Optional<String> word = settings.text(name).filter(text -> !text.isBlank());
        Optional<StoreType> type = word.flatMap(StoreType::of);
        if (word.isPresent() && type.isEmpty()) {
            throw settings.invalid(name, "expected PEM, JKS, PKCS12 or BCFKS");
        }
        return type;
    }

    private static Optional<Path> path(String name, Settings settings) {
        try {
            return settings.text(name).filter(text -> !text.isBlank()).map(Path::of);
        } catch (InvalidPathException wrong) {
            throw settings.invalid(name, "expected a path");
        }
    }

    StoreException wrongLocation(String message) {
        return new StoreException(store + LOCATION, message);
    }

    StoreException wrongLocation(String message, Throwable cause) {
        return new StoreException(store + LOCATION, message, cause);
    }

    StoreException wrongPasswordPath(String message, Throwable cause) {
        return new StoreException(store + PASSWORD_PATH, message, cause);
    }
}
