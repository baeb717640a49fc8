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
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>sandstore-dist</artifactId>
  <name>Sandstore distribution</name>
  <description>Joins all modules into the jar and the zip that users run, and tests them as a whole</description>

  <properties>
    <licence-texts.phase>none</licence-texts.phase>
    <!-- No other module is left to use the second processor. -->
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-shell</artifactId>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-benchmarks</artifactId>
      <scope>runtime</scope>
    </dependency>

    <!-- IncrementalBuild compiles with the lab's jar as its class path -->
    <dependency>
      <groupId>com.google.auto.service</groupId>
      <artifactId>auto-service-annotations</artifactId>
      <scope>compile</scope>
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
    <!-- for ArchitectureTest; only this module has all others on its class path -->
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
    </dependency>
    <dependency>
      <groupId>org.sandstore</groupId>
      <artifactId>sandstore-wire</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- The steps that make the zip. The profiles dist, image and kubernetes run them. -->
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Lists the libraries. One without a licence fails the build. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <executions>
            <execution>
              <id>list</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>add-third-party</goal>
              </goals>
              <configuration>
                <outputDirectory>${project.build.directory}/dist/licenses</outputDirectory>
                <excludedScopes>test,provided</excludedScopes>
                <excludedGroups>org\.sandstore</excludedGroups>
                <force>true</force>
                <failOnMissing>true</failOnMissing>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <executions>
            <execution>
              <id>zip</id>
              <phase>package</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <property name="root" location="${project.basedir}/../../.."/>
                  <property name="dist" value="${project.build.directory}/dist"/>
                  <property name="top" value="sandstore-lab-${project.version}"/>
                  <property name="zip" value="${root}/lab-shell/target/${top}.zip"/>
                  <java classname="sandstore.shell.SourceCommit" fork="true" failonerror="true">
                    <classpath refid="maven.runtime.classpath"/>
                    <arg value="${root}"/>
                    <arg value="${dist}/commit"/>
                  </java>
                  <java classname="sandstore.shell.warmup.OneJar" fork="true" failonerror="true">
                    <classpath refid="maven.runtime.classpath"/>
                    <classpath location="${dist}/commit"/>
                    <arg value="${dist}/lab.jar"/>
                  </java>
                  <delete dir="${dist}/licenses/libraries"/>
                  <unzip src="${dist}/lab.jar" dest="${dist}/licenses/libraries">
                    <globmapper from="META-INF/licenses/*" to="*"/>
                    <patternset includes="META-INF/licenses/**"/>
                  </unzip>
                  <copy todir="${dist}/licenses/texts">
                    <fileset dir="${dist}/texts/META-INF/licenses"
                             includes="apache_v2/*,bsd_2/*,bsd_3/*,epl_only_v2/*,gpl_v3/*,lgpl_v2_1/*,lgpl_v3/*,mit/*"/>
                    <regexpmapper from="^([^/]*)/license" to="\1.txt"/>
                    <filterchain>
                      <replaceregex pattern="^Copyright .*copyright.holder.$" replace="Copyright (c) the holder that ../README.md names"/>
                      <replaceregex pattern="..organizationName." replace="copyright holder"/>
                    </filterchain>
                  </copy>
                  <delete file="${zip}"/>
                  <zip destfile="${zip}">
                    <zipfileset dir="${root}/lab-shell" includes="lab" prefix="${top}" filemode="755"/>
                    <zipfileset dir="${root}" includes="lab-shell/lab" prefix="${top}" filemode="755"/>
                    <zipfileset dir="${project.basedir}/src/main" includes="licenses/README.md" prefix="${top}"/>
                    <zipfileset dir="${dist}" includes="lab.jar,licenses/**" prefix="${top}"/>
                    <!-- The manual links to the source, so the zip has both. -->
                    <zipfileset dir="${root}" prefix="${top}"
                                includes="README.md,CONTRIBUTING.md,LICENSE,proto/**,cluster/**,lessons/**,lab-shell/**"
                                excludes="**/target/**,**/src/test/resources/**,lab-shell/lab"/>
                  </zip>
                  <echo message="${zip}: unpack it, and run ${top}/lab"/>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- SmokeTest makes the jar from these libraries, without those of the tests -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/libraries.txt</outputFile>
            </configuration>
          </execution>
          <!-- The licence plugin also has the standard texts, for libraries whose jars have none. -->
          <execution>
            <id>licence-texts</id>
            <phase>${licence-texts.phase}</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.codehaus.mojo</groupId>
                  <artifactId>license-maven-plugin</artifactId>
                  <version>${license-plugin.version}</version>
                </artifactItem>
              </artifactItems>
              <includes>META-INF/licenses/*/license.*</includes>
              <outputDirectory>${project.build.directory}/dist/texts</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>launch</id>
      <build>
        <plugins>
          <plugin>
            <!-- The launcher reads from the manifest which libraries the lab runs on, and where they are. -->
            <artifactId>maven-jar-plugin</artifactId>
            <configuration>
              <archive>
                <manifest>
                  <addClasspath>true</addClasspath>
                  <classpathLayoutType>repository</classpathLayoutType>
                </manifest>
                <manifestEntries>
                  <Local-Repository>${session.localRepository.basedir}</Local-Repository>
                </manifestEntries>
              </archive>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>libraries</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- One zip that runs with Java alone, and without a network: mvn -Pdist package -->
    <profile>
      <id>dist</id>
      <properties>
        <licence-texts.phase>prepare-package</licence-texts.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>license-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The image is made from the zip, and one profile cannot activate another. -->
    <profile>
      <id>image</id>
      <properties>
        <licence-texts.phase>prepare-package</licence-texts.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>license-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <id>kubernetes</id>
      <properties>
        <licence-texts.phase>prepare-package</licence-texts.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>license-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The test on hosts runs the zip, too. -->
    <profile>
      <id>hosts</id>
      <properties>
        <licence-texts.phase>prepare-package</licence-texts.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>license-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
