package io.zookit.launchers;

/** Checks for the jars that the line {@code -tools} of a plugin list omits. */
public final class Tools {
    private static final int EXIT_INVALID = 2;

    private Tools() {}

    /** Prints the reason and exits if a class of the tools is absent. */
    public static void require(String className) {
        require(className, EXIT_INVALID);
    }

    static void require(String className, int exitCode) {
        try {
            Class.forName(className, false, Tools.class.getClassLoader());
        } catch (ClassNotFoundException omitted) {
            System.err.println("This command needs the tools, but " + className
                    + " was not found. Remove the line -tools from the plugin list of this distribution.");
            System.exit(exitCode);
        }
    }
}
