<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.zookit</groupId>
        <artifactId>zookit</artifactId>
        <version>2.1.0</version>
    </parent>

    <artifactId>zookit-assembly</artifactId>
    <packaging>pom</packaging>
    <name>Zookit assembly</name>
    <description>A distribution: the server and a list of plugins.</description>

    <properties>
        <!-- Selects one of plugins/*.list; mvn package -Ddistribution=mine uses plugins/mine.list. -->
        <distribution>standard</distribution>
        <distribution.directory>${project.build.directory}/zookit</distribution.directory>
        <!-- The files that a build or a server's log puts there. No build deletes any other, such as a zoo.cfg or data. -->
        <distribution.files>bin,bin/*,conf,conf/logback.xml,conf/zoo_sample.cfg,conf/zoo_production.cfg,deploy/**,docs/**,image/**,lib/**,lists/**,logs/**,plugins/**,*.jsa*,*.md,LICENSE,NOTICE,optional-parts.txt</distribution.files>
        <!-- The assembler's input: all parts, without plugins. -->
        <base.directory>${project.build.directory}/base</base.directory>
    </properties>

    <dependencies>
        <!-- lib/: the server, its dependencies and the logging backend. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-server</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-cli</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-launchers</artifactId>
            <version>${project.version}</version>
        </dependency>
        <!-- For client applications: see docs/develop/java-client.md. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-recipes</artifactId>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-gateway</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
        </dependency>

        <!-- The plugins are copied from their target/plugin directories; these dependencies only order the build. -->
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-transport-netty</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-consensus-single</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-consensus-zab</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-storage-mapdb</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-storage-memory</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-storage-files</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-world</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-ip</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-digest</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-super</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-x509</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-sasl</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-ensemble</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-session-buckets</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-protocol-keeper</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-metrics-prometheus</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-admin</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-jmx</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-console</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-clean-plugin</artifactId>
                <executions>
                    <execution>
                        <id>default-clean</id>
                        <configuration>
                            <excludeDefaultDirectories>true</excludeDefaultDirectories>
                            <filesets>
                                <fileset>
                                    <directory>${project.build.directory}/zookit</directory>
                                    <includes>${distribution.files}</includes>
                                </fileset>
                                <fileset>
                                    <directory>${project.build.directory}</directory>
                                    <excludes>zookit/**</excludes>
                                </fileset>
                            </filesets>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <!-- Removes stale jars of earlier builds. Runs in the same phase as lib below, so the order in this file matters. -->
                    <execution>
                        <id>empty</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <fileset id="user.files" dir="${distribution.directory}" excludes="${distribution.files}" erroronmissingdir="false"/>
                                <pathconvert property="user.file" setonempty="false">
                                    <first>
                                        <resources refid="user.files"/>
                                    </first>
                                </pathconvert>
                                <fail if="user.file" message="The build would delete ${user.file}, which it has not created. Stop any server there, and move ${distribution.directory} elsewhere, or delete it. If you move it to run/zookit, assembly/quickstart.sh updates and starts it."/>
                                <delete dir="${distribution.directory}"/>
                                <delete dir="${distribution.directory}.unfinished"/>
                                <delete dir="${base.directory}"/>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <id>directory</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <copy todir="${base.directory}/bin">
                                    <fileset dir="src/main/bin" includes="*.sh,*.cmd"/>
                                </copy>
                                <replace dir="${base.directory}/bin" encoding="UTF-8" token="@JIT_OPTIONS@" value="${zookit.optimizingJit}"/>
                                <fixcrlf srcdir="${base.directory}/bin" includes="*.cmd" eol="dos"/>
                                <!-- The entry points of container images. deploy/image/build.sh builds an image and is not shipped. -->
                                <copy todir="${base.directory}/image">
                                    <fileset dir="../deploy/image" includes="*.sh" excludes="build.sh"/>
                                </copy>
                                <chmod dir="${base.directory}" includes="bin/*.sh,image/*.sh" perm="0755"/>
                                <copy todir="${base.directory}">
                                    <fileset dir=".." includes="conf/logback.xml,conf/zoo_sample.cfg,conf/zoo_production.cfg,docs/**,LICENSE,NOTICE,README.md,SECURITY.md,ARCHITECTURE.md,CHANGELOG.md" excludes="docs/examples/target/**"/>
                                    <!-- The deployment files that the docs refer to. Image and package build scripts stay in the
                                         source tree. -->
                                    <fileset dir=".." includes="deploy/monitoring/**,deploy/helm/**,deploy/*.yaml,deploy/*.service,deploy/*.sh"/>
                                </copy>
                                <!-- Pages of the source tree are not shipped, so a link to one becomes its path. -->
                                <replaceregexp flags="g" encoding="UTF-8" match="\[([^\]]+)\]\((?:\.\./)*((?:modules|plugins|assembly|site)/[^)#]+|(?:CONTRIBUTING|TESTING|RELEASING)\.md)[^)]*\)" replace="\1 (`\2` in the sources)">
                                    <fileset dir="${base.directory}" includes="*.md,docs/**/*.md"/>
                                </replaceregexp>
                                <!-- The tasks that rewrite a file leave it readable only by its owner. -->
                                <chmod dir="${base.directory}" includes="*.md,docs/**/*.md,bin/*.cmd" perm="0644"/>
                                <!-- A list may have settings in a file beside it, such as mine.cfg. -->
                                <concat destfile="${base.directory}/conf/zoo_sample.cfg" append="true" fixlastline="true">
                                    <fileset dir="plugins" includes="${distribution}.cfg"/>
                                </concat>
                                <copy file="src/main/optional-parts.txt" todir="${base.directory}"/>
                                <copy todir="${base.directory}/lists">
                                    <fileset dir="plugins" includes="standard.list,classic.list,minimal.list"/>
                                </copy>
                                <java module="io.zookit.cli" classname="io.zookit.cli.assembly.Main" modulepath="${base.directory}/lib" fork="true" failonerror="true">
                                    <jvmarg value="-XX:TieredStopAtLevel=1"/>
                                    <jvmarg value="--add-modules=ALL-DEFAULT,io.zookit.tls,io.zookit.sasl"/>
                                    <jvmarg value="--enable-native-access=io.zookit.kernel"/>
                                    <sysproperty key="slf4j.provider" value="org.slf4j.helpers.NOP_FallbackServiceProvider"/>
                                    <sysproperty key="slf4j.internal.verbosity" value="ERROR"/>
                                    <arg value="--home=${base.directory}"/>
                                    <arg value="--home-config=${base.directory}/conf"/>
                                    <arg value="--plugin-projects=${project.basedir}/../plugins"/>
                                    <arg file="plugins/${distribution}.list"/>
                                    <arg file="${distribution.directory}"/>
                                </java>
                                <delete dir="${base.directory}"/>
                                <!-- The CDS archive speeds up startup. It is valid only for this machine and path, so the archives
                                     below omit it. -->
                                <exec executable="bash" failonerror="false" failifexecutionfails="false">
                                    <env key="JAVA_HOME" file="${java.home}"/>
                                    <arg value="-c"/>
                                    <arg value="&quot;$0&quot; || echo 'so starts of this directory are slower'"/>
                                    <arg value="${distribution.directory}/bin/zkArchive.sh"/>
                                </exec>
                                <echo level="info" message="The distribution is in ${distribution.directory}. To start a server, use a copy of it, or run assembly/quickstart.sh."/>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>lib</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <outputDirectory>${base.directory}/lib</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-assembly-plugin</artifactId>
                <executions>
                    <execution>
                        <id>archives</id>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <descriptors>
                                <descriptor>src/main/archive.xml</descriptor>
                            </descriptors>
                            <finalName>zookit-${project.version}</finalName>
                            <appendAssemblyId>false</appendAssemblyId>
                            <!-- The archives are Maven artifacts: the assemble goal of modules/tools/maven-plugin starts from one. -->
                            <attach>true</attach>
                            <tarLongFileMode>posix</tarLongFileMode>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- mvn package -Dserver -Ppackages: also builds a Debian package. -->
        <profile>
            <id>packages</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>debian-changelog</id>
                                <phase>prepare-package</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <target>
                                        <gzip src="../CHANGELOG.md" destfile="${project.build.directory}/changelog.gz"/>
                                    </target>
                                </configuration>
                            </execution>
                            <execution>
                                <id>debian-configuration</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <target>
                                        <copy file="../deploy/debian/zoo.cfg" todir="${project.build.directory}/debian" overwrite="true"/>
                                        <java classname="io.zookit.server.distribution.PluginConfigMain" classpath="${distribution.directory}/lib/*" fork="true" failonerror="true">
                                            <arg file="${distribution.directory}"/>
                                            <arg file="${project.build.directory}/debian/zoo.cfg"/>
                                            <arg value="/opt/zookit"/>
                                        </java>
                                    </target>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.vafer</groupId>
                        <artifactId>jdeb</artifactId>
                        <executions>
                            <execution>
                                <id>debian</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>jdeb</goal>
                                </goals>
                                <configuration>
                                    <deb>${project.build.directory}/zookit_${project.version}_all.deb</deb>
                                    <controlDir>${project.basedir}/../deploy/debian/control</controlDir>
                                    <attach>false</attach>
                                    <skipPOMs>false</skipPOMs>
                                    <dataSet>
                                        <data>
                                            <type>directory</type>
                                            <src>${distribution.directory}</src>
                                            <excludes>bin/**,image/**,*.jsa</excludes>
                                            <mapper>
                                                <type>perm</type>
                                                <prefix>/opt/zookit</prefix>
                                                <filemode>644</filemode>
                                                <dirmode>755</dirmode>
                                            </mapper>
                                        </data>
                                        <data>
                                            <type>directory</type>
                                            <src>${distribution.directory}/bin</src>
                                            <includes>*.sh</includes>
                                            <mapper>
                                                <type>perm</type>
                                                <prefix>/opt/zookit/bin</prefix>
                                                <filemode>755</filemode>
                                                <dirmode>755</dirmode>
                                            </mapper>
                                        </data>
                                        <data>
                                            <type>file</type>
                                            <src>${project.basedir}/../deploy/zookit.service</src>
                                            <dst>/lib/systemd/system/zookit.service</dst>
                                        </data>
                                        <data>
                                            <type>file</type>
                                            <src>${project.basedir}/../deploy/zookit-gateway.service</src>
                                            <dst>/lib/systemd/system/zookit-gateway.service</dst>
                                        </data>
                                        <data>
                                            <type>file</type>
                                            <src>${project.build.directory}/debian/zoo.cfg</src>
                                            <dst>/etc/zookit/zoo.cfg</dst>
                                            <conffile>true</conffile>
                                        </data>
                                        <data>
                                            <type>file</type>
                                            <src>${project.basedir}/../deploy/debian/copyright</src>
                                            <dst>/usr/share/doc/zookit/copyright</dst>
                                        </data>
                                        <data>
                                            <type>file</type>
                                            <src>${project.build.directory}/changelog.gz</src>
                                            <dst>/usr/share/doc/zookit/changelog.gz</dst>
                                        </data>
                                    </dataSet>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <!-- mvn package -Dserver omits the ZIP archive. -->
        <profile>
            <id>server</id>
            <activation>
                <property>
                    <name>server</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-assembly-plugin</artifactId>
                        <configuration>
                            <formats>
                                <format>tar.gz</format>
                            </formats>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
