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
    <artifactId>auth-token</artifactId>
    <version>1.0.0</version>
    <name>Example plugin: auth-token</name>
    <description>An authentication scheme for Zookit: users with tokens.</description>

    <dependencies>
        <!-- Libraries that you add here are copied to target/plugin. Each one that you import also needs a "requires" in
             module-info.java, with the module name that this prints: mvn dependency:list -DincludeScope=runtime -->
    </dependencies>

    <!-- Keeps the code in one format; mvn spotless:apply formats. -->
    <build>
        <plugins>
            <plugin>
                <groupId>com.diffplug.spotless</groupId>
                <artifactId>spotless-maven-plugin</artifactId>
                <version>3.12.0</version>
                <configuration>
                    <java>
                        <palantirJavaFormat>
                            <version>2.103.0</version>
                        </palantirJavaFormat>
                        <removeUnusedImports/>
                        <trimTrailingWhitespace/>
                        <endWithNewline/>
                    </java>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>premerge</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>com.diffplug.spotless</groupId>
                        <artifactId>spotless-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>format-check</id>
                                <phase>process-sources</phase>
                                <goals>
                                    <goal>check</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
