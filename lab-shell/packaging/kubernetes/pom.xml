<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Only the profile `kubernetes` includes this module. -->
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

  <artifactId>sandstore-kubernetes</artifactId>
  <packaging>pom</packaging>
  <name>Sandstore on Kubernetes</name>
  <description>Tests the image and the zip with a real control plane and kubelet</description>

  <dependencies>
    <!-- only so that Maven makes the image first -->
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-image</artifactId>
      <version>${project.version}</version>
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
            <id>scenario</id>
            <phase>integration-test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="out" location="${project.basedir}/../../target"/>
                <property name="top" value="sandstore-lab-${project.version}"/>
                <property name="lab" value="${project.build.directory}/${top}"/>
                <property name="logs" value="${project.build.directory}/logs"/>
                <delete dir="${lab}"/>
                <delete dir="${logs}"/>
                <unzip src="${out}/${top}.zip" dest="${project.build.directory}"/>
                <chmod file="${lab}/lab-shell/lab" perm="755"/>
                <echo message="The logs will be in ${logs}"/>
                <exec executable="${project.basedir}/platform" failonerror="true" timeout="7200000">
                  <env key="JAVA_HOME" value="${java.home}"/>
                  <env key="KUBERNETES_LOGS" value="${logs}"/>
                  <arg value="${out}/sandstore-lab-image.tar"/>
                  <arg value="${project.basedir}/scenario"/>
                  <arg value="${lab}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
