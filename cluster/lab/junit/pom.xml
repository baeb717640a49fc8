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

  <artifactId>sandstore-junit</artifactId>
  <name>Sandstore JUnit</name>
  <description>Gives a JUnit test a real cluster with an S3 server</description>

  <properties>
    <unpublished>false</unpublished>
    <protobuf.version>${protobuf.published.version}</protobuf.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-endpoint</artifactId>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-runtime</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- the extensions of all tests -->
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
          <!-- These tests need the packaged artifacts. .ci/check-projects runs them in outside projects. -->
          <excludes>
            <exclude>sandstore/junit/*</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- This module depends on all other published ones, so the repository is complete after it. -->
    <profile>
      <id>dist</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>zip-repository</id>
                <phase>verify</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <property name="zip" location="${repository.folder}/../sandstore-maven-${project.version}.zip"/>
                    <delete file="${zip}"/>
                    <zip destfile="${zip}" basedir="${repository.folder}" includes="**/${project.version}/*" excludes="**/*-tests.jar*" compress="false"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
