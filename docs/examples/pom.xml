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
</project>
