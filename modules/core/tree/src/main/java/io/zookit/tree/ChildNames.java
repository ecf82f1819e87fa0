package io.zookit.tree;

import io.zookit.model.Check;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * A modifiable list of child names that decodes each name on access, so it holds no object for each child. Valid until
 * the next transaction.
 */
final class ChildNames extends AbstractList<String> implements RandomAccess {
    private final LeafStore leaves;
    private final long generation;

    /** The children that are objects, and the strings that the caller has stored. */
    private final List<Object> objects = new ArrayList<>();

    /** For each element, the address of a packed leaf, or the complement of an index in {@link #objects}. */
    private long[] elements;

    private int size;

    ChildNames(ChildTable table) {
        leaves = table.leaves;
        generation = leaves.generation();
        elements = new long[table.size()];
        table.forEach(child -> elements[size++] = child instanceof PackedLeaf leaf ? leaf.address : element(child));
    }

    private long element(Object object) {
        objects.add(object);
        return ~(objects.size() - 1);
    }

    @Override
    public String get(int index) {
        long element = elements[Objects.checkIndex(index, size)];
        if (element < 0) {
            Object object = objects.get((int) ~element);
            return object instanceof Znode child ? child.name() : (String) object;
        }
        Check.state(generation == leaves.generation(), "the tree has changed since its children were listed");
        return PackedLeaf.at(leaves, element).name();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public String set(int index, String name) {
        String former = get(index);
        elements[index] = element(name);
        return former;
    }

    @Override
    public void add(int index, String name) {
        Objects.checkIndex(index, size + 1);
        if (size == elements.length) {
            elements = Arrays.copyOf(elements, 2 * size + 1);
        }
        System.arraycopy(elements, index, elements, index + 1, size++ - index);
        elements[index] = element(name);
    }

    @Override
    public String remove(int index) {
        String former = get(index);
        System.arraycopy(elements, index + 1, elements, index, --size - index);
        return former;
    }
}
