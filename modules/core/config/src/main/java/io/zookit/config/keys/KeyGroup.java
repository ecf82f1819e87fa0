package io.zookit.config.keys;

import io.zookit.config.keys.DeclaredKey.DecimalKey;
import io.zookit.config.keys.DeclaredKey.FlagKey;
import io.zookit.config.keys.DeclaredKey.NumberKey;
import java.util.ArrayList;
import java.util.List;

/** One section of the configuration reference. Only the initializer of the class with its constants adds keys. */
record KeyGroup(String title, List<Declaration> declarations) {
    KeyGroup(String title) {
        this(title, new ArrayList<>());
    }

    FlagKey flag(Declaration declaration, String meaning) {
        return new FlagKey(add(declaration, meaning));
    }

    NumberKey number(Declaration declaration, String meaning) {
        return new NumberKey(add(declaration, meaning));
    }

    DecimalKey decimal(Declaration declaration, String meaning) {
        return new DecimalKey(add(declaration, meaning));
    }

    DeclaredKey text(Declaration declaration, String meaning) {
        return new DeclaredKey(add(declaration, meaning));
    }

    Declaration add(Declaration declaration, String meaning) {
        Declaration described = declaration.describedAs(meaning);
        declarations.add(described);
        return described;
    }
}
