<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.sandstore</groupId>
    <artifactId>sandstore-parent</artifactId>
    <version>1.3.0</version>
  </parent>

  <artifactId>sandstore-cluster</artifactId>
  <packaging>pom</packaging>
  <name>Sandstore cluster</name>
  <description>The store, its client, and the lab that starts, breaks and observes it</description>

  <!-- In the order in which one may depend on another. -->
  <modules>
    <module>store/logging</module>
    <module>store/wire</module>
    <module>store/client</module>
    <module>store/gateway</module>
    <module>store/powerloss</module>
    <module>store/rules</module>
    <module>store/leaderless</module>
    <module>store/node</module>
    <module>lab/text</module>
    <module>lab/checker</module>
    <module>lab/observe</module>
    <module>lab/core</module>
    <module>lab/commands</module>
    <module>lab/chaos</module>
    <module>lab/endpoint</module>
    <module>lab/serve</module>
    <module>lab/junit</module>
    <module>tests</module>
  </modules>

  <!-- What every module below needs. -->
  <dependencies>
    <!-- annotations for the checkers and for ServiceLoader -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.auto.service</groupId>
      <artifactId>auto-service-annotations</artifactId>
    </dependency>

    <!-- tests -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
  </dependencies>
</project>
