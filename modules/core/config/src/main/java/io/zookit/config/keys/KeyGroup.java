package io.zookit.config.keys;

import io.zookit.config.keys.DeclaredKey.DecimalKey;
import io.zookit.config.keys.DeclaredKey.FlagKey;
import io.zookit.config.keys.DeclaredKey.NumberKey;
import java.util.ArrayList;
import java.util.List;

/** One section of the configuration reference. Only the initializer of the class with its constants adds keys. */
record KeyGroup(String title, List<Key> keys) {
    KeyGroup(String title) {
        this(title, new ArrayList<>());
    }

    FlagKey flag(Key declaration, String meaning) {
        return new FlagKey(add(declaration, meaning));
    }

    NumberKey number(Key declaration, String meaning) {
        return new NumberKey(add(declaration, meaning));
    }

    DecimalKey decimal(Key declaration, String meaning) {
        return new DecimalKey(add(declaration, meaning));
    }

    DeclaredKey text(Key declaration, String meaning) {
        return new DeclaredKey(add(declaration, meaning));
    }

    Key add(Key declaration, String meaning) {
        Key described = declaration.describedAs(meaning);
        keys.add(described);
        return described;
    }
}
