<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.zookit</groupId>
        <artifactId>zookit</artifactId>
        <version>2.0.0-SNAPSHOT</version>
        <relativePath>../../../pom.xml</relativePath>
    </parent>

    <artifactId>zookit-takeover</artifactId>
    <name>Zookit modules: takeover</name>
    <description>Replaces the members of a running ensemble one at a time.</description>

    <dependencies>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-backup</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-config</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-health</artifactId>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
    </dependencies>
</project>
