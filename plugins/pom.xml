<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.zookit</groupId>
        <artifactId>zookit</artifactId>
        <version>1.0.0</version>
    </parent>

    <artifactId>zookit-plugins</artifactId>
    <packaging>pom</packaging>
    <name>Zookit plugins</name>
    <description>Parent of the bundled plugins: the dependencies that the server provides, and the plugin directory layout.</description>

    <modules>
        <module>transport-netty</module>
        <module>transport-selector</module>
        <module>consensus-single</module>
        <module>consensus-zab</module>
        <module>storage-mapdb</module>
        <module>storage-memory</module>
        <module>storage-files</module>
        <module>auth-world</module>
        <module>auth-ip</module>
        <module>auth-digest</module>
        <module>auth-super</module>
        <module>auth-x509</module>
        <module>auth-sasl</module>
        <module>auth-ensemble</module>
        <module>session-buckets</module>
        <module>protocol-keeper</module>
        <module>metrics-prometheus</module>
        <module>admin</module>
        <module>jmx</module>
        <module>console</module>
    </modules>

    <!-- Provided by the server: these are never in a plugin's directory. -->
    <dependencies>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-spi</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-model</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-tck</artifactId>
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
        <pluginManagement>
            <plugins>
                <!-- target/plugin becomes plugins/<id>/ in a distribution: the plugin and its libraries. -->
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <executions>
                        <execution>
                            <id>plugin-libraries</id>
                            <phase>package</phase>
                            <goals>
                                <goal>copy-dependencies</goal>
                            </goals>
                            <configuration>
                                <includeScope>runtime</includeScope>
                                <outputDirectory>${project.build.directory}/plugin</outputDirectory>
                            </configuration>
                        </execution>
                        <execution>
                            <id>plugin-jar</id>
                            <phase>package</phase>
                            <goals>
                                <goal>copy</goal>
                            </goals>
                            <configuration>
                                <artifactItems>
                                    <artifactItem>
                                        <groupId>${project.groupId}</groupId>
                                        <artifactId>${project.artifactId}</artifactId>
                                        <version>${project.version}</version>
                                    </artifactItem>
                                </artifactItems>
                                <outputDirectory>${project.build.directory}/plugin</outputDirectory>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
            </plugins>
        </pluginManagement>
        <plugins>
            <!-- The packaging contract checks the built directory, so it runs after the package phase. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <executions>
                    <execution>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- Plugins outside the standard distribution, which a server-only build skips. -->
        <profile>
            <id>everything</id>
            <activation>
                <property>
                    <name>!server</name>
                </property>
            </activation>
            <modules>
                <module>storage-encrypted</module>
                <module>auth-jwt</module>
                <module>example-auth-token</module>
            </modules>
        </profile>
    </profiles>
</project>
