package io.zookit.storage.encrypted;

import io.zookit.model.TextFiles;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/** A key from the key file. It encrypts nothing itself: its id and the data keys are derived with HMAC-SHA256. */
final class MasterKey {
    private static final int KEY_BYTES = 32;
    private static final String HMAC = "HmacSHA256";
    private static final String FORM = "expected 32 bytes in Base64, as from \"openssl rand -base64 32\"";

    private final SecretKey secret;
    private final long id;

    private MasterKey(byte[] bytes) {
        secret = new SecretKeySpec(bytes, HMAC);
        id = ByteBuffer.wrap(derive("id", new byte[0])).getLong();
    }

    /** Reads a key file, which must have at least one key. No error message shows its content. */
    static List<MasterKey> read(Path file) {
        List<String> lines;
        try {
            lines = TextFiles.read(Files.newInputStream(file)).lines().toList();
        } catch (IOException e) {
            throw new StorageException(
                    "cannot read the encryption keys: " + e
                            + ". Restore the file, or correct storage.encrypted.keyFile",
                    e);
        }
        List<MasterKey> keys = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String text = lines.get(i).replaceAll("(?s)#.*", "").strip();
            if (text.matches("[A-Za-z0-9+/]{43}=?")) {
                keys.add(new MasterKey(Base64.getDecoder().decode(text)));
            } else if (!text.isEmpty()) {
                throw new StorageException(file + ":" + (i + 1) + " is not a key: " + FORM, null);
            }
        }
        if (keys.isEmpty()) {
            throw new StorageException(file + " has no key: " + FORM, null);
        }
        return List.copyOf(keys);
    }

    long id() {
        return id;
    }

    SecretKey dataKey(byte[] salt) {
        return new SecretKeySpec(derive("data", salt), 0, KEY_BYTES, "AES");
    }

    private byte[] derive(String purpose, byte[] salt) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(secret);
            mac.update(purpose.getBytes(StandardCharsets.US_ASCII));
            return mac.doFinal(salt);
        } catch (GeneralSecurityException e) {
            throw new StorageException("this Java runtime lacks " + HMAC, e);
        }
    }

    /** Returns the id, which is not secret. */
    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(id);
    }
}
