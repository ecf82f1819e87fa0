/**
 * Reads and writes exported subtrees, for the shell and the console. People edit these files, so the reader accepts the lines in any order,
 * guesses no value, and validates the whole file before it returns a znode. It is separate from {@code subtree}, so that the Java client does
 * not depend on Jackson.
 */
module io.zookit.export {
    requires transitive io.zookit.model;
    requires tools.jackson.core;
    requires static org.jspecify;

    exports io.zookit.export;
}
