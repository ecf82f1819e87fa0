package org.apache.zookeeper;

import io.zookit.launchers.Tools;
import io.zookit.shell.Main;
import java.io.IOException;

/** Starts the command-line client under Apache ZooKeeper's class name. */
public final class ZooKeeperMain {
    private ZooKeeperMain() {}

    /** Executes one command, or the lines of standard input, and exits with the last exit code. */
    public static void main(String[] args) throws IOException {
        Tools.require("io.zookit.shell.Main");
        Main.main(args);
    }
}
