<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.zookit</groupId>
        <artifactId>zookit</artifactId>
        <version>2.1.0</version>
        <relativePath>../../../pom.xml</relativePath>
    </parent>

    <artifactId>zookit-junit</artifactId>
    <name>Zookit modules: junit</name>
    <description>A JUnit 5 extension that runs a server for application tests.</description>

    <dependencies>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-server</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-spi</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter-api</artifactId>
            <!-- Provided by the application's tests, in the version of their choice. -->
            <scope>provided</scope>
        </dependency>

        <!-- These make this one dependency a complete server; no code here references them. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-transport-selector</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-consensus-single</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-consensus-zab</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-session-buckets</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-storage-memory</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-storage-mapdb</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-world</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-ip</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-digest</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-super</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-x509</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
        </dependency>

        <!-- Third-party clients. -->
        <dependency>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>zookeeper</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.curator</groupId>
            <artifactId>curator-recipes</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-nop</artifactId>
            <version>${slf4j.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-ports</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
