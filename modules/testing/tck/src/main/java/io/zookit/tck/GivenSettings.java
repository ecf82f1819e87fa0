package io.zookit.tck;

import io.zookit.kernel.DeclaredSettings;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The declared settings of a plugin, with values supplied by a test.
 *
 * @param prefix the text before a setting's name in messages
 * @param declared all declared settings
 * @param given values by name; the other settings have their defaults
 */
record GivenSettings(String prefix, List<Setting> declared, Map<String, String> given) implements Settings {
    GivenSettings {
        declared = DeclaredSettings.resolve(declared);
        given = Map.copyOf(given);
        for (String name : given.keySet()) {
            find(declared, name);
        }
    }

    private static Setting find(List<Setting> declared, String name) {
        return declared.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The plugin did not declare the setting " + name));
    }

    @Override
    public Optional<String> text(String name) {
        Setting setting = find(declared, name);
        String value = given.get(name);
        return Optional.ofNullable(value != null ? value : setting.defaultValue());
    }

    @Override
    public long number(String name, long min, long max) {
        try {
            long number = Long.parseLong(value(name));
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            throw invalid(name, "expected a number from " + min + " to " + max);
        }
        throw invalid(name, "expected a number from " + min + " to " + max);
    }

    @Override
    public boolean flag(String name) {
        return switch (value(name)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> throw invalid(name, "expected true or false");
        };
    }

    @Override
    public SettingException invalid(String name, String expected) {
        // Omit the value, which may be a secret.
        return new SettingException(prefix + find(declared, name).name() + ": " + expected);
    }

    private String value(String name) {
        return text(name).orElseThrow(() -> new IllegalArgumentException(name + " is read but has no default"));
    }
}
