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

    <artifactId>zookit-repository</artifactId>
    <packaging>pom</packaging>
    <name>Zookit assembly: repository</name>
    <description>The companion archive of a distribution: a Maven repository for plugins, clients and tests.</description>

    <properties>
        <repository.directory>${project.build.directory}/repository</repository.directory>
    </properties>

    <!-- These only order the build. Together with their dependencies, they cover the bill of materials. -->
    <dependencies>
        <dependency>
            <groupId>io.zookit</groupId>
            <artifactId>zookit-auth-jwt</artifactId>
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
            <artifactId>zookit-authorization-file</artifactId>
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
            <artifactId>zookit-storage-encrypted</artifactId>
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
            <artifactId>zookit-storage-postgres</artifactId>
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
            <artifactId>zookit-assembly</artifactId>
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
            <artifactId>zookit-maven-plugin</artifactId>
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
            <artifactId>zookit-embedded</artifactId>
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
            <artifactId>zookit-tck</artifactId>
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
            <artifactId>zookit-test-server</artifactId>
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
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>repository</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <property name="source" location="../.."/>
                                <property name="group" location="${repository.directory}/io/zookit"/>
                                <property name="names" location="${project.build.directory}/names"/>
                                <delete dir="${repository.directory}"/>

                                <!-- One line for each artifact of the bill of materials and for the Maven plugin: the name of its folder. -->
                                <concat destfile="${names}" fixlastline="true">
                                    <filelist dir="${source}" files="modules/api/bom/pom.xml,modules/tools/maven-plugin/pom.xml"/>
                                    <filterchain>
                                        <tokenfilter>
                                            <containsregex pattern="^.*artifactId.zookit-([a-z0-9-]+).*$" replace="\1"/>
                                        </tokenfilter>
                                    </filterchain>
                                </concat>
                                <copy file="${names}" tofile="${names}.patterns" overwrite="true">
                                    <filterchain>
                                        <tokenfilter>
                                            <replaceregex pattern="^.+$" replace="assembly/\0/pom.xml${line.separator}assembly/\0/target/zookit-\0-${project.version}*.jar${line.separator}modules/*/\0/pom.xml${line.separator}plugins/\0/pom.xml${line.separator}modules/*/\0/target/zookit-\0-${project.version}*.jar${line.separator}plugins/\0/target/zookit-\0-${project.version}*.jar"/>
                                        </tokenfilter>
                                    </filterchain>
                                </copy>
                                <copy todir="${group}">
                                    <fileset dir="${source}" includesfile="${names}.patterns"/>
                                    <regexpmapper from="([^/]+)/pom\.xml$" to="zookit-\1/${project.version}/zookit-\1-${project.version}.pom" handledirsep="yes"/>
                                </copy>
                                <copy todir="${group}">
                                    <fileset dir="${source}" includesfile="${names}.patterns"/>
                                    <regexpmapper from="([^/]+)/target/([^/]+)$" to="zookit-\1/${project.version}/\2" handledirsep="yes"/>
                                </copy>
                                <resourcecount property="listed">
                                    <tokens>
                                        <file file="${names}"/>
                                        <linetokenizer/>
                                    </tokens>
                                </resourcecount>
                                <fail message="An artifact in ${names} has not been built. Add its module to the dependencies in assembly/repository/pom.xml.">
                                    <condition>
                                        <resourcecount when="ne" count="${listed}">
                                            <fileset dir="${group}" includes="*/*/*-${project.version}.jar,zookit-bom/*/*.pom"/>
                                        </resourcecount>
                                    </condition>
                                </fail>

                                <!-- The parent POMs, and the distribution from which the Maven plugin starts. -->
                                <copy file="${source}/pom.xml" tofile="${group}/zookit/${project.version}/zookit-${project.version}.pom"/>
                                <copy file="${source}/plugins/pom.xml" tofile="${group}/zookit-plugins/${project.version}/zookit-plugins-${project.version}.pom"/>
                                <copy file="${source}/modules/api/plugin-parent/pom.xml" tofile="${group}/zookit-plugin-parent/${project.version}/zookit-plugin-parent-${project.version}.pom"/>
                                <copy file="${source}/assembly/pom.xml" tofile="${group}/zookit-assembly/${project.version}/zookit-assembly-${project.version}.pom"/>
                                <copy file="${source}/assembly/target/zookit-${project.version}.tar.gz" tofile="${group}/zookit-assembly/${project.version}/zookit-assembly-${project.version}.tar.gz"/>
                                <checksum algorithm="SHA-1" fileext=".sha1">
                                    <fileset dir="${repository.directory}"/>
                                </checksum>

                                <!-- The example plugins as standalone projects: the POM of the storage template, with their dependencies. -->
                                <property name="examples" location="${project.build.directory}/examples"/>
                                <delete dir="${examples}"/>
                                <copy file="${source}/templates/storage-plugin/pom.xml" tofile="${source}/assembly/repository/target/example-pom.xml" overwrite="true">
                                    <filterchain>
                                        <tokenfilter>
                                            <filetokenizer/>
                                            <replaceregex pattern="(Template plugin: )?storage-journal" replace="@NAME@" flags="g"/>
                                            <replacestring from="A storage plugin" to="An example plugin"/>
                                            <replaceregex pattern="(&lt;dependencies&gt;\s*).*(&lt;/dependencies&gt;)" replace="\1@DEPENDENCIES@\2" flags="s"/>
                                            <replacestring from="modules/api/plugin-parent/pom.xml" to="repository/io/zookit/zookit-plugin-parent/${project.version}/zookit-plugin-parent-${project.version}.pom"/>
                                            <replacestring from="&lt;dependencies&gt;" to="&lt;repositories&gt;&lt;repository&gt;&lt;id&gt;zookit&lt;/id&gt;&lt;url&gt;@DOLLAR@{project.baseUri}../../repository&lt;/url&gt;&lt;/repository&gt;&lt;/repositories&gt;${line.separator}    &lt;dependencies&gt;"/>
                                            <replacestring from="@DOLLAR@" to="$"/>
                                        </tokenfilter>
                                    </filterchain>
                                </copy>
                                <copy todir="${examples}/auth-jwt">
                                    <fileset dir="${source}/plugins/auth-jwt" includes="README.md,src/**"/>
                                </copy>
                                <loadfile property="auth-jwt.dependencies" srcFile="${source}/plugins/auth-jwt/pom.xml">
                                    <filterchain>
                                        <expandproperties/>
                                        <tokenfilter>
                                            <filetokenizer/>
                                            <replaceregex pattern=".*&lt;dependencies&gt;\s*(.*)&lt;/dependencies&gt;.*" replace="\1" flags="s"/>
                                        </tokenfilter>
                                    </filterchain>
                                </loadfile>
                                <copy file="${source}/assembly/repository/target/example-pom.xml" tofile="${examples}/auth-jwt/pom.xml">
                                    <filterset>
                                        <filter token="NAME" value="auth-jwt"/>
                                        <filter token="DEPENDENCIES" value="${auth-jwt.dependencies}"/>
                                    </filterset>
                                </copy>
                                <copy todir="${examples}/storage-encrypted">
                                    <fileset dir="${source}/plugins/storage-encrypted" includes="README.md,src/**"/>
                                </copy>
                                <loadfile property="storage-encrypted.dependencies" srcFile="${source}/plugins/storage-encrypted/pom.xml">
                                    <filterchain>
                                        <expandproperties/>
                                        <tokenfilter>
                                            <filetokenizer/>
                                            <replaceregex pattern=".*&lt;dependencies&gt;\s*(.*)&lt;/dependencies&gt;.*" replace="\1" flags="s"/>
                                        </tokenfilter>
                                    </filterchain>
                                </loadfile>
                                <copy file="${source}/assembly/repository/target/example-pom.xml" tofile="${examples}/storage-encrypted/pom.xml">
                                    <filterset>
                                        <filter token="NAME" value="storage-encrypted"/>
                                        <filter token="DEPENDENCIES" value="${storage-encrypted.dependencies}"/>
                                    </filterset>
                                </copy>
                                <!-- Without its tests, which need a fixture of this project. -->
                                <copy todir="${examples}/storage-postgres">
                                    <fileset dir="${source}/plugins/storage-postgres" includes="src/main/**"/>
                                </copy>
                                <copy file="${source}/assembly/repository/target/example-pom.xml" tofile="${examples}/storage-postgres/pom.xml">
                                    <filterset>
                                        <filter token="NAME" value="storage-postgres"/>
                                        <filter token="DEPENDENCIES" value="&lt;dependency&gt;&lt;groupId&gt;org.postgresql&lt;/groupId&gt;&lt;artifactId&gt;postgresql&lt;/artifactId&gt;&lt;version&gt;${postgresql.version}&lt;/version&gt;&lt;/dependency&gt;"/>
                                    </filterset>
                                </copy>

                                <!-- The optional plugins with their libraries, for zkAssemble.sh and zkTool.sh plugin install. -->
                                <property name="optional" location="${project.build.directory}/optional-plugins"/>
                                <delete dir="${optional}"/>
                                <copy todir="${optional}">
                                    <fileset dir="${source}/plugins" includes="auth-jwt/target/plugin/*,authorization-file/target/plugin/*,storage-encrypted/target/plugin/*,storage-postgres/target/plugin/*,transport-selector/target/plugin/*"/>
                                    <regexpmapper from="^([^/]+)/target/plugin/(.+)$" to="\1/\2" handledirsep="yes"/>
                                </copy>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- Runs in the same phase as the plugin above, so the order in this file matters. -->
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
                                <descriptor>archive.xml</descriptor>
                            </descriptors>
                            <outputDirectory>${project.basedir}/../target</outputDirectory>
                            <finalName>zookit-${project.version}</finalName>
                            <attach>false</attach>
                            <recompressZippedFiles>false</recompressZippedFiles>
                            <tarLongFileMode>posix</tarLongFileMode>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
