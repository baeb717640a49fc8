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
  </parent>

  <artifactId>sandstore-tests</artifactId>
  <name>Sandstore tests</name>
  <description>Tests that need nodes and the lab together</description>

  <properties>
    <!-- These tests wait much of the time, for timeouts and elections. -->
    <test.forks>2</test.forks>
    <test.cluster.forks>${test.forks}</test.cluster.forks>
    <test.module.forks>${test.cluster.forks}</test.module.forks>
    <!-- The nodes need the processors, so the tests run without C2. -->
    <test.compilers>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m</test.compilers>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-chaos</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-node</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-wire</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-node</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-lab</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
