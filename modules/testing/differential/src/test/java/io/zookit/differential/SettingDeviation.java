package io.zookit.differential;

import io.zookit.config.Key;
import io.zookit.config.SwitchWords;
import io.zookit.config.ValueForm;
import io.zookit.config.ValueText;
import java.util.Arrays;
import java.util.Locale;

/** Where a value of the configuration counts differently on purpose. Each has a row with its name in docs/reference/compatibility.md. */
enum SettingDeviation {
    /** Where that server does not start, the usual words for on and off are understood. */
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

    /** Clients must authenticate when that is asked for in another word than true, and a word that says nothing is refused. */
    AUTHENTICATION_IN_ANY_WORD {
        @Override
        boolean allows(Key key, String word, String ours, String theirs) {
            boolean enabled = ValueText.flag(word).orElse(false);
            return key.form().words() == SwitchWords.TRUE_OR_FALSE
                    && theirs.equals("false")
                    && ours.equals(enabled ? "true" : ApacheSettings.REFUSED);
        }
    },

    /** A hexadecimal number is one for each key, and a leading zero means the same for each property. */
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

    /** A number with which a server could serve no client, or would fail later, stops the start. */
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

    /** How the table calls it. */
    String id() {
        return name().toLowerCase(Locale.ENGLISH).replace('_', '-');
    }

    static boolean allow(Key key, String word, String ours, String theirs) {
        return Arrays.stream(values()).anyMatch(deviation -> deviation.allows(key, word, ours, theirs));
    }
}
