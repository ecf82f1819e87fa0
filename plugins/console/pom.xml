<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.zookit</groupId>
        <artifactId>zookit-plugins</artifactId>
        <version>2.1.0</version>
    </parent>

    <artifactId>zookit-console</artifactId>
    <name>Zookit plugins: console</name>
    <description>The web console: ensemble status, znodes, history, clients and metrics.</description>

    <properties>
        <ace.version>1.44.0</ace.version>
    </properties>

    <dependencies>
        <!-- Provided by the server, which uses the same libraries. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-wire</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-json</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-health</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-subtree</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>tools.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
            <scope>provided</scope>
        </dependency>
        <!-- Bundled, because the server does not need it. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-export</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <!-- Only the editor files that the console loads. The hyphen keeps their directory from being a Java package. -->
                    <execution>
                        <id>editor</id>
                        <phase>generate-resources</phase>
                        <goals>
                            <goal>unpack</goal>
                        </goals>
                        <configuration>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>org.webjars.npm</groupId>
                                    <artifactId>ace-builds</artifactId>
                                    <version>${ace.version}</version>
                                    <includes>
                                        **/ace-builds/*/LICENSE,
                                        **/css/ace.css,
                                        **/css/main-*,
                                        **/src-min-noconflict/ace.js,
                                        **/src-min-noconflict/ext-searchbox.js,
                                        **/src-min-noconflict/mode-json.js,
                                        **/src-min-noconflict/mode-properties.js,
                                        **/src-min-noconflict/mode-xml.js,
                                        **/src-min-noconflict/mode-yaml.js,
                                        **/src-min-noconflict/worker-json.js
                                    </includes>
                                    <fileMappers>
                                        <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                                    </fileMappers>
                                    <outputDirectory>${project.build.outputDirectory}/io/zookit/console/ace-editor</outputDirectory>
                                </artifactItem>
                            </artifactItems>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- The test dependencies, which -Dserver does not build. -->
        <profile>
            <id>everything</id>
            <activation>
                <property>
                    <name>!server</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.zookit</groupId>
                    <artifactId>zookit-local-server</artifactId>
                    <version>${project.version}</version>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.zookit</groupId>
                    <artifactId>zookit-protocol-keeper</artifactId>
                    <version>${project.version}</version>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
