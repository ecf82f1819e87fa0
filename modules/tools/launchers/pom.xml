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

    <artifactId>zookit-launchers</artifactId>
    <name>Zookit modules: launchers</name>
    <description>Launchers with the ZooKeeper class names that scripts, service units and monitors expect.</description>

    <dependencies>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-cli</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-json</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-server</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-shell</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <optional>true</optional>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>../../../conf</directory>
                <includes>
                    <include>logback.xml</include>
                </includes>
                <targetPath>io/zookit/launchers</targetPath>
            </resource>
        </resources>
    </build>
</project>
