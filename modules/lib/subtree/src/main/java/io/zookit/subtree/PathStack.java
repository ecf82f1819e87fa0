package io.zookit.subtree;

import java.util.ArrayDeque;
import java.util.Deque;

/** A stack of paths with prefix compression, so that the paths of a deep subtree use little memory. */
public final class PathStack {
    /**
     * A compressed path: the first {@code prefixLength} characters of the path above it on the stack, followed by the
     * suffix.
     */
    private record Difference(int prefixLength, String suffix) {}

    private final Deque<Difference> below = new ArrayDeque<>();
    private String top = "";
    private long suffixChars;

    /** Creates an empty stack. */
    public PathStack() {}

    public void push(String path) {
        int common = 0;
        while (common < top.length() && common < path.length() && top.charAt(common) == path.charAt(common)) {
            common++;
        }
        below.push(new Difference(common, top.substring(common)));
        suffixChars += top.length() - common;
        top = path;
    }

    public String pop() {
        Difference difference = below.pop();
        suffixChars -= difference.suffix().length();
        String popped = top;
        top = popped.substring(0, difference.prefixLength()) + difference.suffix();
        return popped;
    }

    String peek() {
        return top;
    }

    /** Returns the number of characters that the stack stores. */
    long chars() {
        return suffixChars + top.length();
    }

    public int size() {
        return below.size();
    }

    public boolean isEmpty() {
        return below.isEmpty();
    }
}
