<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <!-- Maven needs the location of Zookit's artifacts: -Dzookit.repository=URL, as an option or in .mvn/maven.config. -->
    <parent>
        <groupId>io.zookit</groupId>
        <artifactId>zookit-plugin-parent</artifactId>
        <version>2.1.0</version>
        <relativePath>../../modules/api/plugin-parent/pom.xml</relativePath>
    </parent>

    <groupId>com.example</groupId>
    <artifactId>storage-journal</artifactId>
    <version>1.0.0</version>
    <name>Template plugin: storage-journal</name>
    <description>A storage plugin for Zookit.</description>

    <dependencies>
        <!-- Libraries that you add here are copied to target/plugin. Each one that you import also needs a "requires" in
             module-info.java, with the module name that this prints: mvn dependency:list -DincludeScope=runtime -->
    </dependencies>
</project>
