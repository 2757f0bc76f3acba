<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.fencegate</groupId>
        <artifactId>fencegate-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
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
            <!-- Unused here. Earlier releases of this artifact had its idle strategies and wake-ups. -->
            <groupId>io.fencegate</groupId>
            <artifactId>fencegate-transport</artifactId>
        </dependency>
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
                            <goal>java</goal>
                        </goals>
                    </execution>
                </executions>
                <configuration>
                    <mainClass>uk.co.real_logic.sbe.SbeTool</mainClass>
                    <includeProjectDependencies>false</includeProjectDependencies>
                    <includePluginDependencies>true</includePluginDependencies>
                    <arguments>
                        <argument>${project.basedir}/src/main/sbe/fencegate-wire.xml</argument>
                        <argument>${project.basedir}/src/main/sbe/fencegate-journal.xml</argument>
                        <argument>${project.basedir}/src/main/sbe/fencegate-snapshot.xml</argument>
                    </arguments>
                    <systemProperties>
                        <systemProperty>
                            <key>sbe.output.dir</key>
                            <value>${project.build.directory}/generated-sources/sbe</value>
                        </systemProperty>
                        <systemProperty>
                            <key>sbe.validation.warnings.fatal</key>
                            <value>true</value>
                        </systemProperty>
                        <systemProperty>
                            <key>sbe.generate.access.order.checks</key>
                            <value>false</value>
                        </systemProperty>
                    </systemProperties>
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
                                    <includes>
                                        <include>io.fencegate:fencegate-transport</include>
                                    </includes>
                                </bannedDependencies>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
