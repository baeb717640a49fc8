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

  <artifactId>sandstore-lessons</artifactId>
  <name>Sandstore lessons</name>
  <description>Lessons, and the engine that plays and checks them</description>

  <properties>
    <test.lessons.forks>${test.forks}</test.lessons.forks>
    <test.module.forks>${test.lessons.forks}</test.module.forks>
    <!-- The nodes need the processors, and C2 would take a tenth of them. -->
    <test.compilers>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m</test.compilers>
  </properties>

  <dependencies>
    <!-- two lessons type serve and s3 -->
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-serve</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- the cluster that a lesson acts on -->
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-lab</artifactId>
    </dependency>
    <!-- the exercise raft; only nodes load the second module -->
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-own-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-own-raft-node</artifactId>
      <scope>runtime</scope>
    </dependency>

    <!-- a lesson is Markdown, with tables -->
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
    </dependency>

    <!-- a roster is CSV -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
    </dependency>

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
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-lab</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-wire</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <properties>
            <!-- Only tests that ask for it, by @Execution, are played beside each other. -->
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.default = same_thread
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = 16
              junit.jupiter.execution.parallel.config.fixed.max-pool-size = 16
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
