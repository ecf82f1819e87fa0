package io.zookit.tree;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;

/** A modifiable list of child names that decodes each name on access, so it takes one reference for each child. */
final class ChildNames extends AbstractList<String> implements RandomAccess {
    /** Holds a znode, or a string that the caller has stored. */
    private final List<Object> elements;

    ChildNames(ChildTable table) {
        elements = new ArrayList<>(table.size());
        table.forEach(elements::add);
    }

    private static String name(Object element) {
        return element instanceof Znode child ? child.name() : (String) element;
    }

    @Override
    public String get(int index) {
        return name(elements.get(index));
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public String set(int index, String name) {
        return name(elements.set(index, name));
    }

    @Override
    public void add(int index, String name) {
        elements.add(index, name);
    }

    @Override
    public String remove(int index) {
        return name(elements.remove(index));
    }
}
