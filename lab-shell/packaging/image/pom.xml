<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Only the profile `image` includes this module, so a normal build does not download Jib. -->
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

  <artifactId>sandstore-image</artifactId>
  <name>Sandstore image</name>
  <description>Makes a container image from the zip, without a Docker engine</description>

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
    <dependency>
      <groupId>com.google.cloud.tools</groupId>
      <artifactId>jib-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>image</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="out" location="${project.basedir}/../../target"/>
                <property name="work" value="${project.build.directory}/image"/>
                <property name="tar" value="${out}/sandstore-lab-image.tar"/>
                <delete file="${tar}"/>
                <exec executable="sh" resultproperty="status" errorproperty="reason">
                  <arg file="${project.basedir}/make-root"/>
                  <arg value="${out}/sandstore-lab-${project.version}.zip"/>
                  <arg value="${java.home}"/>
                  <arg value="${work}"/>
                </exec>
                <fail message="${reason}">
                  <condition>
                    <isfailure code="${status}"/>
                  </condition>
                </fail>
                <java classname="sandstore.image.ImageWriter" fork="true" failonerror="true">
                  <classpath refid="maven.runtime.classpath"/>
                  <arg value="${work}"/>
                  <arg value="sandstore-lab:${project.version}"/>
                  <arg value="${tar}"/>
                </java>
                <echo message="${tar}: load it with docker load -i, or with ctr images import"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
