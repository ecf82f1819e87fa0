package io.zookit.differential;

import io.zookit.config.keys.Key;
import io.zookit.config.keys.SwitchWords;
import io.zookit.config.keys.ValueForm;
import io.zookit.config.keys.ValueText;
import java.util.Arrays;
import java.util.Locale;

/**
 * The intentional differences in how a configuration value is interpreted. docs/reference/compatibility.md lists those
 * that can affect a migration.
 */
enum SettingDeviation {
    /** Common spellings of on and off are accepted where ZooKeeper would fail to start. */
    MORE_WORDS_FOR_SWITCHES {
        @Override
        boolean allows(Key key, String word, String ours, String theirs) {
            return key.form().words() == SwitchWords.TRUE_OR_FALSE
                    && theirs.equals(ApacheSettings.REFUSED)
                    && ValueText.flag(word)
                            .map(String::valueOf)
                            .filter(ours::equals)
                            .isPresent();
        }
    },

    /** Any spelling of true enforces authentication, and an unrecognized value is rejected. */
    AUTHENTICATION_IN_ANY_WORD {
        @Override
        boolean allows(Key key, String word, String ours, String theirs) {
            boolean enabled = ValueText.flag(word).orElse(false);
            return key.form().words() == SwitchWords.TRUE_OR_FALSE
                    && theirs.equals("false")
                    && ours.equals(enabled ? "true" : ApacheSettings.REFUSED);
        }
    },

    /** Every numeric key accepts hexadecimal, and a leading zero has the same meaning in every property. */
    ONE_NOTATION_FOR_NUMBERS {
        @Override
        boolean allows(Key key, String word, String ours, String theirs) {
            boolean marked =
                    word.startsWith("0x") || (word.startsWith("0") && key.name().equals("preAllocSize"));
            return key.form().kind() == ValueForm.Kind.NUMBER
                    && marked
                    && ours.equals(Long.decode(word).toString());
        }
    },

    /** The purge interval accepts the units of ZooKeeper 3.10. */
    PURGE_INTERVAL_WITH_UNIT {
        @Override
        boolean allows(Key key, String word, String ours, String theirs) {
            return key.name().equals("autopurge.purgeInterval")
                    && word.equals("64M")
                    && ours.equals("2")
                    && theirs.equals(ApacheSettings.REFUSED);
        }
    },

    /** A number of bytes may need more than 31 bits. */
    LARGE_NUMBERS_OF_BYTES {
        @Override
        boolean allows(Key key, String word, String ours, String theirs) {
            return key.form().unit().equals("bytes")
                    && ours.equals(word)
                    && ValueText.number(word).orElse(0) > Integer.MAX_VALUE;
        }
    },

    /**
     * A number that would prevent the server from serving clients, or cause a later failure, is rejected at startup.
     */
    IMPOSSIBLE_NUMBERS_ARE_REFUSED {
        @Override
        boolean allows(Key key, String word, String ours, String theirs) {
            double number = ValueText.decimal(word).orElse(0);
            return ours.equals(ApacheSettings.REFUSED)
                    && !theirs.equals(ApacheSettings.REFUSED)
                    && (number < key.form().min() || number > key.form().max());
        }
    };

    abstract boolean allows(Key key, String word, String ours, String theirs);

    /** Returns the name in the compatibility table. */
    String id() {
        return name().toLowerCase(Locale.ENGLISH).replace('_', '-');
    }

    static boolean allow(Key key, String word, String ours, String theirs) {
        return Arrays.stream(values()).anyMatch(deviation -> deviation.allows(key, word, ours, theirs));
    }
}
