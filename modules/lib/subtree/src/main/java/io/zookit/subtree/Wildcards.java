package io.zookit.subtree;

/** The patterns by which users search a subtree. */
public final class Wildcards {
    private Wildcards() {}

    /** Matches a name against a pattern with {@code *} and {@code ?}. It backtracks only to the last star, so the time is at most the product of the lengths. */
    public static boolean matches(String pattern, String name) {
        int[] wanted = pattern.codePoints().toArray();
        int[] text = name.codePoints().toArray();
        int inPattern = 0;
        int inText = 0;
        int star = -1;
        int starEnd = 0;
        while (inText < text.length) {
            if (inPattern < wanted.length && wanted[inPattern] == '*') {
                star = inPattern++;
                starEnd = inText;
            } else if (inPattern < wanted.length && (wanted[inPattern] == '?' || wanted[inPattern] == text[inText])) {
                inPattern++;
                inText++;
            } else if (star >= 0) {
                inPattern = star + 1;
                inText = ++starEnd;
            } else {
                return false;
            }
        }
        while (inPattern < wanted.length && wanted[inPattern] == '*') {
            inPattern++;
        }
        return inPattern == wanted.length;
    }
}
