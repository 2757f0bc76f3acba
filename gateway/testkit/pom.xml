<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.fencegate</groupId>
        <artifactId>fencegate-parent</artifactId>
        <version>0.5.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>fencegate-testkit</artifactId>
    <name>Fencegate :: testkit</name>
    <description>An embedded Fencegate for tests, and its JUnit extension</description>

    <properties>
        <!-- These tests run with only the flag that users are told to set. -->
        <jvm.flags>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED</jvm.flags>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.fencegate</groupId>
            <artifactId>fencegate-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.fencegate</groupId>
            <artifactId>fencegate-assembly</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>compile</scope>
        </dependency>
        <dependency>
            <groupId>io.fencegate</groupId>
            <artifactId>fencegate-testsupport</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
