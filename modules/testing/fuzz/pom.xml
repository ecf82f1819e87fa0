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

    <artifactId>zookit-fuzz</artifactId>
    <name>Zookit modules: fuzz</name>
    <description>Fuzz tests for every decoder and for a live server.</description>

    <properties>
        <!-- This module contains only tests: there is nothing to install or deploy. -->
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-wire</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-pipeline</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-server</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-transport-netty</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-consensus-single</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-storage-memory</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-world</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-ip</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-digest</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-super</artifactId>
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
            <groupId>com.code-intelligence</groupId>
            <artifactId>jazzer-junit</artifactId>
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
                    <argLine>@{zookit.coverageAgent} -Xmx1g ${zookit.testJvm} ${zookit.jit}</argLine>
                    <systemPropertyVariables>
                        <fuzz.executions>${fuzz.executions}</fuzz.executions>
                        <fuzz.frames>${fuzz.frames}</fuzz.frames>
                    </systemPropertyVariables>
                    <excludes>
                        <exclude>**/CoverageFuzzTest.java</exclude>
                        <exclude>**/*$*</exclude>
                    </excludes>
                </configuration>
                <executions>
                    <!-- Jazzer instruments and logs every class in its JVM, so it runs in a separate one. -->
                    <execution>
                        <id>coverage</id>
                        <goals>
                            <goal>test</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/CoverageFuzzTest.java</include>
                            </includes>
                            <excludes combine.self="override">
                                <exclude>**/*$*</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
