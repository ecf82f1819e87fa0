<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.zookit</groupId>
        <artifactId>zookit</artifactId>
        <version>1.0.0-SNAPSHOT</version>
        <relativePath>../../../pom.xml</relativePath>
    </parent>

    <artifactId>zookit-simulator</artifactId>
    <name>Zookit modules: simulator</name>
    <description>A deterministic, single-threaded cluster simulator: clock, network, disks, clients and checkers. Not shipped.</description>

    <dependencies>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-model</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-wire</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-relay</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-recipes</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-tree</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-pipeline</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-session</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-zab</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-ensemble</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-spi</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-disk</artifactId>
        </dependency>
        <!-- For the simulated disk; also brings the test libraries of the plugin contracts. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-tck</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>compile</scope>
        </dependency>

        <!-- The plugins of the simulated servers, found by the service loader. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-storage-mapdb</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-storage-files</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-session-buckets</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-protocol-keeper</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-nop</artifactId>
            <version>${slf4j.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <argLine>-Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=${zookit.jitLevel}</argLine>
                    <systemPropertyVariables>
                        <zookit.sim.seeds>${zookit.sim.seeds}</zookit.sim.seeds>
                        <zookit.sim.fresh>${zookit.sim.fresh}</zookit.sim.fresh>
                        <zookit.explore.states>${zookit.explore.states}</zookit.explore.states>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
