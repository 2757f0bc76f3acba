<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.fencegate</groupId>
        <artifactId>fencegate-parent</artifactId>
        <version>0.5.0</version>
        <relativePath>../pom.xml</relativePath>
    </parent>

    <artifactId>fencegate-codecs</artifactId>
    <name>Fencegate :: codecs</name>
    <description>SBE codecs for the wire protocol and the journal</description>

    <properties>
        <!-- These tests only compute, so a second JVM would only add its start-up. -->
        <test.forks>1</test.forks>
        <no-api.phase>package</no-api.phase>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.agrona</groupId>
            <artifactId>agrona</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>generate-flyweights</id>
                        <phase>generate-sources</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                    </execution>
                </executions>
                <configuration>
                    <!-- In a JVM of its own: SBE reads system properties, which other plugins of a parallel build replace. -->
                    <executable>${java.home}/bin/java</executable>
                    <includePluginDependencies>true</includePluginDependencies>
                    <arguments>
                        <argument>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED</argument>
                        <argument>-Dsbe.output.dir=${project.build.directory}/generated-sources/sbe</argument>
                        <argument>-Dsbe.validation.warnings.fatal=true</argument>
                        <argument>-Dsbe.generate.access.order.checks=false</argument>
                        <argument>-classpath</argument>
                        <classpath/>
                        <argument>uk.co.real_logic.sbe.SbeTool</argument>
                        <argument>${project.basedir}/src/main/sbe/fencegate-wire.xml</argument>
                        <argument>${project.basedir}/src/main/sbe/fencegate-journal.xml</argument>
                        <argument>${project.basedir}/src/main/sbe/fencegate-snapshot.xml</argument>
                    </arguments>
                    <sourceRoot>${project.build.directory}/generated-sources/sbe</sourceRoot>
                </configuration>
                <dependencies>
                    <dependency>
                        <groupId>uk.co.real-logic</groupId>
                        <artifactId>sbe-tool</artifactId>
                        <version>${sbe.version}</version>
                    </dependency>
                    <dependency>
                        <groupId>org.agrona</groupId>
                        <artifactId>agrona</artifactId>
                        <version>${agrona.version}</version>
                    </dependency>
                </dependencies>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-enforcer-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- Imports flow one way: what this module may know of its neighbours. -->
                        <id>import-rule</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <bannedDependencies>
                                    <excludes>
                                        <exclude>io.fencegate:*</exclude>
                                        <exclude>io.aeron</exclude>
                                        <exclude>net.openhft</exclude>
                                    </excludes>
                                </bannedDependencies>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
