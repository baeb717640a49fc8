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
    <relativePath>../../../cluster/pom.xml</relativePath>
  </parent>

  <artifactId>sandstore-own-raft-node</artifactId>
  <name>Sandstore Raft exercise on a node</name>
  <description>Runs the metadata of a node on a learner's Raft</description>

  <dependencies>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-own-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-node</artifactId>
    </dependency>
  </dependencies>
</project>
