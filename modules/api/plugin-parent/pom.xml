<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <!-- No parent, because the rules of Zookit's own build do not apply to plugins. -->
    <groupId>io.zookit</groupId>
    <artifactId>zookit-plugin-parent</artifactId>
    <version>1.0.0</version>
    <packaging>pom</packaging>
    <name>Zookit modules: plugin-parent</name>
    <description>The parent POM of a plugin. It adds the SPI and the contract tests, and builds target/plugin.</description>

    <properties>
        <maven.compiler.release>17</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
        <zookit.version>1.0.0</zookit.version>
    </properties>

    <profiles>
        <profile>
            <id>plugin</id>
            <!-- Not active for this POM itself, which has nothing to compile or package. -->
            <activation>
                <file>
                    <exists>${basedir}/src/main</exists>
                </file>
            </activation>
            <dependencies>
                <!-- Provided by the server: the SPI must not be in the plugin's directory. -->
                <dependency>
                    <groupId>io.zookit</groupId>
                    <artifactId>zookit-spi</artifactId>
                    <version>${zookit.version}</version>
                    <scope>provided</scope>
                </dependency>
                <!-- For logging to the server's log (requires org.slf4j). Also provided by the server. -->
                <dependency>
                    <groupId>org.slf4j</groupId>
                    <artifactId>slf4j-api</artifactId>
                    <version>2.0.20</version>
                    <scope>provided</scope>
                </dependency>
                <!-- The SPI's nullness annotations, such as @Nullable. Needed only at compile time. -->
                <dependency>
                    <groupId>org.jspecify</groupId>
                    <artifactId>jspecify</artifactId>
                    <version>1.0.0</version>
                    <scope>provided</scope>
                </dependency>
                <!-- The contract tests; JUnit comes with them. -->
                <dependency>
                    <groupId>io.zookit</groupId>
                    <artifactId>zookit-tck</artifactId>
                    <version>${zookit.version}</version>
                    <scope>test</scope>
                </dependency>
                <!-- A complete server, for ServedIT. -->
                <dependency>
                    <groupId>io.zookit</groupId>
                    <artifactId>zookit-junit</artifactId>
                    <version>${zookit.version}</version>
                    <scope>test</scope>
                </dependency>
            </dependencies>

            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-clean-plugin</artifactId>
                        <version>3.5.0</version>
                        <executions>
                            <!-- Removes the jars of earlier builds, which may have other names. -->
                            <execution>
                                <id>empty-plugin</id>
                                <phase>prepare-package</phase>
                                <goals>
                                    <goal>clean</goal>
                                </goals>
                                <configuration>
                                    <excludeDefaultDirectories>true</excludeDefaultDirectories>
                                    <filesets>
                                        <fileset>
                                            <directory>${project.build.directory}/plugin</directory>
                                        </fileset>
                                    </filesets>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-resources-plugin</artifactId>
                        <version>3.3.1</version>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <version>3.14.1</version>
                        <executions>
                            <!-- Lets the tests use JDK modules that the plugin does not require. -->
                            <execution>
                                <id>default-testCompile</id>
                                <configuration>
                                    <useModulePath>false</useModulePath>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-surefire-plugin</artifactId>
                        <version>3.5.4</version>
                        <configuration>
                            <!-- Tests are in the same package as the code under test. -->
                            <useModulePath>false</useModulePath>
                        </configuration>
                    </plugin>
                    <!-- Runs PackagingIT and ServedIT on the built directory. -->
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-failsafe-plugin</artifactId>
                        <version>3.5.4</version>
                        <configuration>
                            <useModulePath>false</useModulePath>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>integration-test</goal>
                                    <goal>verify</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-jar-plugin</artifactId>
                        <version>3.4.2</version>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-install-plugin</artifactId>
                        <version>3.1.4</version>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-deploy-plugin</artifactId>
                        <version>3.1.4</version>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-site-plugin</artifactId>
                        <version>3.21.0</version>
                    </plugin>
                    <!-- Copy target/plugin into the server's plugins/. It contains the plugin and its libraries. -->
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-dependency-plugin</artifactId>
                        <version>3.9.0</version>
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
            </build>
        </profile>
        <profile>
            <id>zookit-repository</id>
            <activation>
                <property>
                    <name>zookit.repository</name>
                </property>
            </activation>
            <repositories>
                <!-- With the policy always, Maven does not remember that an artifact was missing in an earlier build. -->
                <repository>
                    <id>zookit</id>
                    <url>${zookit.repository}</url>
                    <releases>
                        <updatePolicy>always</updatePolicy>
                    </releases>
                    <snapshots>
                        <updatePolicy>always</updatePolicy>
                    </snapshots>
                </repository>
            </repositories>
        </profile>
    </profiles>
</project>
