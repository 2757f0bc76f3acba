<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <!-- No module of the build: benchmarks/peers/install says why, and builds it. -->
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.fencegate</groupId>
        <artifactId>fencegate-peers</artifactId>
        <version>0.5.0</version>
        <relativePath>../pom.xml</relativePath>
    </parent>

    <artifactId>fencegate-peer-bookkeeper</artifactId>
    <name>Fencegate :: peers :: bookkeeper</name>
    <description>BookKeeper, a bookie with its ZooKeeper, and its client</description>

    <properties>
        <peer.name>bookkeeper</peer.name>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <!-- Two versions of it are asked for: the newer one for both. -->
                <groupId>commons-logging</groupId>
                <artifactId>commons-logging</artifactId>
                <version>1.4.0</version>
            </dependency>
            <dependency>
                <!-- Likewise. -->
                <groupId>commons-io</groupId>
                <artifactId>commons-io</artifactId>
                <version>2.22.0</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>org.apache.bookkeeper</groupId>
            <artifactId>bookkeeper-server</artifactId>
            <version>${bookkeeper.version}</version>
        </dependency>
        <dependency>
            <!-- A ZooKeeper server needs it, and leaves it to whoever runs one to say so; the next one too. -->
            <groupId>io.dropwizard.metrics</groupId>
            <artifactId>metrics-core</artifactId>
            <version>${metrics.version}</version>
        </dependency>
        <dependency>
            <groupId>org.xerial.snappy</groupId>
            <artifactId>snappy-java</artifactId>
            <version>${snappy.version}</version>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <compilerArgs combine.self="override">
                        <!-- Its class files bear annotations whose own class it does not bring along. -->
                        <arg>-Xlint:all,-path,-processing,-classfile</arg>
                        <arg>-Werror</arg>
                    </compilerArgs>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
