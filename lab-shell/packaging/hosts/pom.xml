<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Only the profile `hosts` includes this module, because the test needs Linux and root. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.sandstore</groupId>
    <artifactId>sandstore-parent</artifactId>
    <version>1.3.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>sandstore-hosts</artifactId>
  <packaging>pom</packaging>
  <name>Sandstore on hosts</name>
  <description>Runs the zip on hosts that are namespaces of this machine, over ssh</description>

  <dependencies>
    <!-- only so that Maven makes the zip first -->
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-dist</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>hosts</id>
            <phase>integration-test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <exec executable="bash" failonerror="true">
                  <arg file="${project.basedir}/run"/>
                  <arg value="check"/>
                  <arg file="${project.basedir}/../../target/sandstore-lab-${project.version}.zip"/>
                  <env key="JAVA_HOME" value="${java.home}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
