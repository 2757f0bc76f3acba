<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>com.example</groupId>
    <artifactId>fencegate-examples</artifactId>
    <version>1.0</version>

    <properties>
        <fencegate.version>0.5.0</fencegate.version>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <maven.compiler.release>25</maven.compiler.release>
        <argLine>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED</argLine>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.fencegate</groupId>
            <artifactId>fencegate-client</artifactId>
            <version>${fencegate.version}</version>
        </dependency>
        <!-- For JournalReplay. -->
        <dependency>
            <groupId>io.fencegate</groupId>
            <artifactId>fencegate-journal</artifactId>
            <version>${fencegate.version}</version>
        </dependency>
        <dependency>
            <groupId>io.fencegate</groupId>
            <artifactId>fencegate-testkit</artifactId>
            <version>${fencegate.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <!-- Generates the SBE codecs of the order book's messages. -->
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <version>3.8.1</version>
                <executions>
                    <execution>
                        <phase>generate-sources</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <executable>${java.home}/bin/java</executable>
                            <includePluginDependencies>true</includePluginDependencies>
                            <arguments>
                                <argument>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED</argument>
                                <argument>-Dsbe.output.dir=${project.build.directory}/generated-sources/sbe</argument>
                                <argument>-classpath</argument>
                                <classpath/>
                                <argument>uk.co.real_logic.sbe.SbeTool</argument>
                                <argument>${project.basedir}/src/main/sbe/order-book.xml</argument>
                            </arguments>
                            <sourceRoot>${project.build.directory}/generated-sources/sbe</sourceRoot>
                        </configuration>
                    </execution>
                </executions>
                <dependencies>
                    <dependency>
                        <groupId>uk.co.real-logic</groupId>
                        <artifactId>sbe-tool</artifactId>
                        <version>1.38.1</version>
                    </dependency>
                </dependencies>
            </plugin>
        </plugins>
    </build>
</project>
