package io.zookit.tls;

/** Signals an unusable key store or trust store. The message names the file, the problem and the fix. */
class StoreException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String setting;

    /**
     * Creates an exception with a cause.
     *
     * @param setting the name of the setting to correct
     */
    StoreException(String setting, String message, Throwable cause) {
        super(message, cause);
        this.setting = setting;
    }

    /**
     * Creates an exception without a cause.
     *
     * @param setting the name of the setting to correct
     */
    StoreException(String setting, String message) {
        super(message);
        this.setting = setting;
    }

    String setting() {
        return setting;
    }

    /** Returns the message, which is never null. */
    String text() {
        return String.valueOf(getMessage());
    }
}
