<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries of Apache ZooKeeper for the benchmark comparison, in the versions of its distribution. This POM has no parent and is
     not part of the build, so these versions never mix with Zookit's. compare.sh copies the jars from here. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>io.zookit.benchmarks</groupId>
    <artifactId>apache-class-path</artifactId>
    <version>1</version>
    <packaging>pom</packaging>

    <properties>
        <jars.directory>${project.basedir}/../target/apache/lib</jars.directory>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>zookeeper</artifactId>
            <version>3.10.0</version>
        </dependency>
        <!-- Apache's POM declares these as provided or optional, and its distribution includes them. -->
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <version>1.5.37</version>
        </dependency>
        <dependency>
            <groupId>io.dropwizard.metrics</groupId>
            <artifactId>metrics-core</artifactId>
            <version>4.1.12.1</version>
        </dependency>
        <dependency>
            <groupId>org.xerial.snappy</groupId>
            <artifactId>snappy-java</artifactId>
            <version>1.1.10.5</version>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-handler</artifactId>
            <version>4.1.138.Final</version>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
            <version>4.1.138.Final</version>
            <classifier>linux-x86_64</classifier>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-tcnative-boringssl-static</artifactId>
            <version>2.0.87.Final</version>
        </dependency>
        <dependency>
            <groupId>org.eclipse.jetty.ee10</groupId>
            <artifactId>jetty-ee10-servlet</artifactId>
            <version>12.1.12</version>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
            <version>2.22.3</version>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <version>3.11.0</version>
                <configuration>
                    <outputDirectory>${jars.directory}</outputDirectory>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- test-server.sh: the same libraries with Curator's TestingServer, in a directory of their own. -->
        <profile>
            <id>curator</id>
            <properties>
                <jars.directory>${project.basedir}/../target/curator/lib</jars.directory>
            </properties>
            <dependencies>
                <dependency>
                    <groupId>org.apache.curator</groupId>
                    <artifactId>curator-test</artifactId>
                    <version>5.9.0</version>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
