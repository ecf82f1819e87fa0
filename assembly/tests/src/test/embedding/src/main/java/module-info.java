/** A named module of tests, open for JUnit's reflection. */
open module com.example.inventory {
    requires io.zookit.junit;
    requires io.zookit.server;
    requires org.junit.platform.launcher;
}
