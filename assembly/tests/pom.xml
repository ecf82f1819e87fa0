<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.zookit</groupId>
        <artifactId>zookit</artifactId>
        <version>2.1.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>zookit-assembly-tests</artifactId>
    <name>Zookit assembly: tests</name>
    <description>End-to-end tests of the built distribution, with real processes, files and third-party clients.</description>

    <properties>
        <!-- This module contains only tests: there is nothing to install or deploy. -->
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>
        <!-- The directory under test; another distribution is tested with -Dzookit.distribution=/its/path -->
        <zookit.distribution>${project.basedir}/../target/zookit</zookit.distribution>
        <!-- The number of znodes converted between storages; the soak profile uses more. -->
        <zookit.moving.znodes>5000</zookit.moving.znodes>
        <!-- How often KillIT kills its server. -->
        <zookit.killRounds>8</zookit.killRounds>
        <zookit.endurance.minutes>0</zookit.endurance.minutes>
        <zookit.growth.rounds>2</zookit.growth.rounds>
        <!-- The versions of Apache ZooKeeper with which the shadow and the migration under load are tested. -->
        <zookit.apacheVersions>3.10</zookit.apacheVersions>
        <!-- The number of random schedules that the fault suite runs besides its fixed ones. -->
        <zookit.faults.freshSeeds>0</zookit.faults.freshSeeds>
        <!-- Whether a sweep runs all its combinations instead of a sample. -->
        <zookit.sweep.all>false</zookit.sweep.all>
    </properties>

    <dependencies>
        <!-- Makes Maven build the distribution first; it adds nothing to the test class path. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-assembly</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>

        <!-- For the tests that build plugins, applications and distributions with Maven. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-repository</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- CapacityIT runs its driver. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-benchmarks</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- Checks that the histories that clients observed are valid. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-simulator</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- PowerCutIT starts hundreds of servers in its own JVM. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-server</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>

        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-planner</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- The Zookit client. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-client</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-recipes</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- Third-party clients. -->
        <dependency>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>zookeeper</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- TLS in Apache's client and server, which declare these as optional. -->
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-handler</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
            <classifier>linux-x86_64</classifier>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
            <classifier>linux-aarch_64</classifier>
            <scope>test</scope>
        </dependency>
        <!-- Parses the output of Helm. -->
        <dependency>
            <groupId>org.yaml</groupId>
            <artifactId>snakeyaml</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Generates certificates. -->
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-pkitesting</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- A Kerberos server. -->
        <dependency>
            <groupId>org.apache.kerby</groupId>
            <artifactId>kerb-simplekdc</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Required by the Apache ZooKeeper server. -->
        <dependency>
            <groupId>io.dropwizard.metrics</groupId>
            <artifactId>metrics-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.xerial.snappy</groupId>
            <artifactId>snappy-java</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Discards the clients' verbose logging; the tests rely on assertions. -->
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-nop</artifactId>
            <version>${slf4j.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- Apache's zkCli parses its arguments with this library, but does not declare it as a transitive dependency. -->
        <dependency>
            <groupId>commons-cli</groupId>
            <artifactId>commons-cli</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.curator</groupId>
            <artifactId>curator-recipes</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.101tec</groupId>
            <artifactId>zkclient</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-apache-server</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- Without its plugins: the tests load those of the distribution. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-local-server</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-postgres-server</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-ports</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <!-- Janino, and older Apache ZooKeeper servers. Each runs with its own jars first on the class path. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>older-servers</id>
                        <phase>pre-integration-test</phase>
                        <goals>
                            <goal>copy</goal>
                        </goals>
                        <configuration>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper</artifactId>
                                    <version>3.4.14</version>
                                    <outputDirectory>${project.build.directory}/apache/3.4.14</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.codehaus.janino</groupId>
                                    <artifactId>janino</artifactId>
                                    <version>3.1.12</version>
                                    <outputDirectory>${project.build.directory}/janino</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.codehaus.janino</groupId>
                                    <artifactId>commons-compiler</artifactId>
                                    <version>3.1.12</version>
                                    <outputDirectory>${project.build.directory}/janino</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper</artifactId>
                                    <version>3.5.10</version>
                                    <outputDirectory>${project.build.directory}/apache/3.5.10</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper-jute</artifactId>
                                    <version>3.5.10</version>
                                    <outputDirectory>${project.build.directory}/apache/3.5.10</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper</artifactId>
                                    <version>3.6.4</version>
                                    <outputDirectory>${project.build.directory}/apache/3.6.4</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper-jute</artifactId>
                                    <version>3.6.4</version>
                                    <outputDirectory>${project.build.directory}/apache/3.6.4</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper</artifactId>
                                    <version>3.7.2</version>
                                    <outputDirectory>${project.build.directory}/apache/3.7.2</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper-jute</artifactId>
                                    <version>3.7.2</version>
                                    <outputDirectory>${project.build.directory}/apache/3.7.2</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper</artifactId>
                                    <version>3.8.8</version>
                                    <outputDirectory>${project.build.directory}/apache/3.8.8</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper-jute</artifactId>
                                    <version>3.8.8</version>
                                    <outputDirectory>${project.build.directory}/apache/3.8.8</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper</artifactId>
                                    <version>3.9.7</version>
                                    <outputDirectory>${project.build.directory}/apache/3.9.7</outputDirectory>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.zookeeper</groupId>
                                    <artifactId>zookeeper-jute</artifactId>
                                    <version>3.9.7</version>
                                    <outputDirectory>${project.build.directory}/apache/3.9.7</outputDirectory>
                                </artifactItem>
                            </artifactItems>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- They need the packaged distribution, so they are integration tests: mvn verify runs them, mvn test does not. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <useModulePath>false</useModulePath>
                    <trimStackTrace>false</trimStackTrace>
                    <argLine>@{zookit.coverageAgent} -Xmx512m ${zookit.testJvm} -XX:TieredStopAtLevel=1</argLine>
                    <groups>${zookit.distributionTags}</groups>
                    <!-- The tests often wait for processes and timeouts, so two classes run at a time. -->
                    <forkCount>2</forkCount>
                    <!-- Ends with the short classes of the package "clients", so that no long class runs alone. -->
                    <runOrder>reversealphabetical</runOrder>
                    <systemPropertyVariables>
                        <zookit.distribution>${zookit.distribution}</zookit.distribution>
                        <zookit.version>${project.version}</zookit.version>
                        <zookit.moving.znodes>${zookit.moving.znodes}</zookit.moving.znodes>
                        <!-- For the tests that run Maven builds. -->
                        <zookit.source>${project.basedir}/../..</zookit.source>
                        <zookit.maven>${maven.home}</zookit.maven>
                        <zookit.localRepository>${settings.localRepository}</zookit.localRepository>
                        <zookit.mode>offline=${settings.offline}</zookit.mode>
                        <zookit.killRounds>${zookit.killRounds}</zookit.killRounds>
                        <zookit.endurance.minutes>${zookit.endurance.minutes}</zookit.endurance.minutes>
                        <zookit.growth.rounds>${zookit.growth.rounds}</zookit.growth.rounds>
                        <zookit.apacheVersions>${zookit.apacheVersions}</zookit.apacheVersions>
                        <zookit.faults.freshSeeds>${zookit.faults.freshSeeds}</zookit.faults.freshSeeds>
                        <zookit.sweep.all>${zookit.sweep.all}</zookit.sweep.all>
                        <!-- Long runs create child lists that exceed the default buffer limit of Apache's client. -->
                        <jute.maxbuffer>16777216</jute.maxbuffer>
                    </systemPropertyVariables>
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
        </plugins>
    </build>

    <profiles>
        <!-- faults.sh: writes the class path of the fault suite to a file. -->
        <profile>
            <id>faults</id>
            <activation>
                <property>
                    <name>faults</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-dependency-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>faults-class-path</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>build-classpath</goal>
                                </goals>
                                <configuration>
                                    <includeTypes>jar</includeTypes>
                                    <outputFile>${project.build.directory}/faults.classpath</outputFile>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <!-- The pre-merge tier ends with a list of what it has omitted. -->
        <profile>
            <id>premerge</id>
            <!-- These only order the build: the list needs their test reports. -->
            <dependencies>
                <dependency>
                    <groupId>io.zookit</groupId>
                    <artifactId>zookit-architecture-tests</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.zookit</groupId>
                    <artifactId>zookit-damage</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.zookit</groupId>
                    <artifactId>zookit-differential</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.zookit</groupId>
                    <artifactId>zookit-fuzz</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>test</scope>
                </dependency>
            </dependencies>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>omitted-tests</id>
                                <phase>verify</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <skip>${skipTests}</skip>
                                    <target>
                                        <exec executable="${java.home}/bin/java" dir="${project.basedir}/../.." failonerror="true">
                                            <arg value=".ci/OmittedTests.java"/>
                                        </exec>
                                    </target>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <!-- mvn verify -Psoak -pl assembly/tests -am -->
        <profile>
            <id>soak</id>
            <properties>
                <zookit.moving.znodes>200000</zookit.moving.znodes>
                <zookit.killRounds>50</zookit.killRounds>
                <zookit.endurance.minutes>60</zookit.endurance.minutes>
                <zookit.growth.rounds>10</zookit.growth.rounds>
                <zookit.apacheVersions>3.6.4,3.7.2,3.8.8,3.9.7,3.10</zookit.apacheVersions>
                <zookit.faults.freshSeeds>100</zookit.faults.freshSeeds>
                <zookit.sweep.all>true</zookit.sweep.all>
            </properties>
        </profile>
    </profiles>
</project>
