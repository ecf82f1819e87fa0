package io.zookit.tls;

import io.zookit.model.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;

/**
 * The raw contents of a key store or trust store. The files are read once, and the same bytes are used both to detect
 * changes and to load the store.
 *
 * @param settings the settings that locate the store
 * @param file the file that contains the certificates
 * @param bytes the contents of that file
 * @param type the format of that file
 * @param key the contents of the adjacent {@code .key} file, if the PEM file contains no key
 * @param password the password of the store
 */
record StoreContent(
        StoreSettings settings, Path file, byte[] bytes, StoreType type, Optional<byte[]> key, String password) {
    /** File names in a Kubernetes TLS Secret. */
    private static final String CERTIFICATE_OF_SECRET = "tls.crt";

    private static final String AUTHORITY_OF_SECRET = "ca.crt";

    /** Occurs in both byte orders. */
    private static final String PEM_BEGIN_IN_UTF_16 = "-\0B\0E\0G\0I\0N\0 ";

    /** Reads the files of a key store. */
    static StoreContent ofKeys(StoreSettings settings) throws StoreException {
        StoreContent content = read(settings, CERTIFICATE_OF_SECRET);
        if (content.type != StoreType.PEM
                || PemText.of(content.bytes).privateKey().isPresent()) {
            return content;
        }
        Path keyFile = settings.keyLocation().orElse(beside(content.file, ".key"));
        if (!Files.exists(keyFile)) {
            throw settings.wrongLocation(content.file + " has no private key, and there is no file " + keyFile
                    + ". Put the key into one of them.");
        }
        Optional<byte[]> key = Optional.of(bytesOf(keyFile, settings));
        return new StoreContent(settings, content.file, content.bytes, content.type, key, content.password);
    }

    /** Reads the file of a trust store. */
    static StoreContent ofAuthorities(StoreSettings settings) throws StoreException {
        return read(settings, AUTHORITY_OF_SECRET);
    }

    private static StoreContent read(StoreSettings settings, String nameInSecret) throws StoreException {
        Path location = settings.location();
        Path file = Files.isDirectory(location) ? location.resolve(nameInSecret) : location;
        byte[] bytes = bytesOf(file, settings);
        if (bytes.length == 0) {
            throw settings.wrongLocation(file + " is empty.");
        }
        StoreType detected = StoreType.found(file.toString(), bytes);
        StoreType type = settings.type().orElse(detected);
        boolean binaryAsPem = type == StoreType.PEM && detected != StoreType.PEM && !isText(bytes);
        if (binaryAsPem || (type != StoreType.PEM && detected == StoreType.PEM)) {
            throw settings.wrongLocation(file + " is " + (binaryAsPem ? "a binary file" : "a PEM file") + ", but "
                    + settings.key() + ".type is " + type + ". Remove that setting to detect the format.");
        }
        return new StoreContent(settings, file, bytes, type, Optional.empty(), password(settings));
    }

    private static boolean isText(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(0) < 0;
    }

    /** Returns the file that holds the private key. */
    Path keyFile() {
        return key.isPresent() ? settings.keyLocation().orElse(beside(file, ".key")) : file;
    }

    /** Returns the file with the same name and another extension. */
    static Path beside(Path certificates, String extension) {
        String name = String.valueOf(certificates.getFileName());
        int dot = name.lastIndexOf('.');
        return certificates.resolveSibling((dot < 0 ? name : name.substring(0, dot)) + extension);
    }

    private static byte[] bytesOf(Path file, StoreSettings settings) throws StoreException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException unreadable) {
            throw settings.wrongLocation(reason(file, unreadable), unreadable);
        }
        // Such a block may also follow others, and would then be skipped.
        if (new String(bytes, StandardCharsets.ISO_8859_1).contains(PEM_BEGIN_IN_UTF_16)) {
            throw settings.wrongLocation(file + " has PEM text in UTF-16. Save it as UTF-8 or ASCII.");
        }
        return bytes;
    }

    private static String password(StoreSettings settings) throws StoreException {
        if (settings.passwordPath().isEmpty()) {
            return settings.password();
        }
        Path file = settings.passwordPath().get();
        try {
            return TextFiles.readValue(Files.newInputStream(file));
        } catch (IOException unreadable) {
            throw settings.wrongPasswordPath(reason(file, unreadable), unreadable);
        }
    }

    static String reason(Path file, IOException unreadable) {
        if (unreadable instanceof NoSuchFileException) {
            return "there is no file " + file + ". Correct the path.";
        }
        return unreadable instanceof AccessDeniedException
                ? "the server's user may not read " + file + ". Grant read permission."
                : file + " cannot be read (" + unreadable + ").";
    }

    /** Adds the certificates, key and password to a digest, for change detection. */
    void addTo(MessageDigest digest) {
        digest.update(bytes);
        key.ifPresent(digest::update);
        digest.update(password.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a new digest for {@link #addTo}. */
    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            // Every Java runtime supports SHA-256.
            throw new IllegalStateException(impossible);
        }
    }
}
