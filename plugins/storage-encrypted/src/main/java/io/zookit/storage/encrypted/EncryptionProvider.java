package io.zookit.storage.encrypted;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageCodecProvider;
import java.nio.file.Path;
import java.util.List;

/** Provides the codec {@code encrypted}, as in {@code plugin.storage=encrypted+mapdb}. */
public final class EncryptionProvider implements StorageCodecProvider {
    private static final Setting KEY_FILE = new Setting(
            "keyFile",
            null,
            "A file with one key per line, each 32 bytes in Base64. The first key encrypts; all keys decrypt.");

    /** Called by {@code ServiceLoader}. */
    public EncryptionProvider() {}

    @Override
    public String id() {
        return "encrypted";
    }

    @Override
    public List<Setting> settings() {
        return List.of(KEY_FILE);
    }

    /** The server masks the value of any other setting in its output. */
    @Override
    public boolean isPublicSetting(String name) {
        return name.equals("keyFile");
    }

    @Override
    public StorageCodec codec(PluginContext context) {
        Settings settings = context.settings();
        return new EncryptionCodec(Path.of(settings.text(KEY_FILE.name())
                .filter(name -> !name.isBlank())
                .orElseThrow(() -> settings.invalid(KEY_FILE.name(), "expected the path of the key file in zoo.cfg"))));
    }
}
