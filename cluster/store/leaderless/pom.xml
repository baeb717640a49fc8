<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.sandstore</groupId>
    <artifactId>sandstore-cluster</artifactId>
    <version>1.3.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>sandstore-leaderless</artifactId>
  <name>Sandstore leaderless replication</name>
  <description>The ring, version vectors, quorums and anti-entropy, without threads, clocks or files</description>

  <properties>
    <!-- These tests repeat a little code very often, and only C2 has instructions for SHA-256. -->
    <test.compilers>-XX:+TieredCompilation</test.compilers>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-wire</artifactId>
    </dependency>
    <!-- the extensions of all tests -->
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-wire</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
