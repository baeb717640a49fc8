<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.sandstore</groupId>
  <artifactId>sandstore-parent</artifactId>
  <version>1.3.0</version>
  <packaging>pom</packaging>

  <name>Sandstore Lab</name>
  <description>A terminal lab in which you learn distributed storage by driving a real one</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <url>${source.url}</url>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false">
    <url>${source.url}</url>
    <connection>scm:git:${source.url}.git</connection>
  </scm>
  <developers>
    <developer>
      <name>The Sandstore Lab contributors</name>
      <url>${source.url}</url>
    </developer>
  </developers>

  <!-- In the order in which one may depend on another. -->
  <modules>
    <module>proto</module>
    <module>cluster</module>
    <module>lessons/own-raft/core</module>
    <module>lessons/own-raft/node</module>
    <module>lessons</module>
    <module>lab-shell</module>
    <module>lab-shell/benchmarks</module>
    <module>lab-shell/packaging/dist</module>
    <module>lab-shell/packaging/runtime</module>
  </modules>

  <!-- Every version in this build is in these two groups, or is a plugin's in pluginManagement. -->
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- Builds of one commit give the same jars. -->
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- what runs -->
    <bouncycastle.version>1.87</bouncycastle.version>
    <!-- 0.16.0 depends on two jars that could not be downloaded: dev.cel:compiler and v1alpha1. -->
    <cel.version>0.15.0</cel.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commonmark.version>0.33.0</commonmark.version>
    <disruptor.version>4.0.0</disruptor.version>
    <error-prone-annotations.version>2.54.0</error-prone-annotations.version>
    <grpc.version>1.86.0</grpc.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>3.3.1</jackson.version>
    <jctools.version>4.0.7</jctools.version>
    <jline.version>4.7.1</jline.version>
    <jraft.version>1.4.1</jraft.version>
    <jspecify.version>1.0.1</jspecify.version>
    <lanterna.version>3.1.5</lanterna.version>
    <logback.version>1.6.10</logback.version>
    <mcp.version>2.2.1</mcp.version>
    <mime4j.version>0.8.16</mime4j.version>
    <metrics.version>4.2.40</metrics.version>
    <pcollections.version>6.0.0</pcollections.version>
    <picocli.version>4.7.7</picocli.version>
    <prometheus.version>1.10.0</prometheus.version>
    <!-- JRaft's old generated code does not run on protobuf 4.32 or 3.25. -->
    <protobuf.version>4.37.1</protobuf.version>
    <qrcodegen.version>1.8.0</qrcodegen.version>
    <reactor.version>3.9.1</reactor.version>
    <slf4j.version>2.0.20</slf4j.version>
    <zstd.version>1.6.0-3</zstd.version>

    <!-- what builds and tests -->
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <auto-service.version>1.1.1</auto-service.version>
    <auto-value.version>1.11.1</auto-value.version>
    <awaitility.version>4.4.1</awaitility.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <ecj.version>3.47.0</ecj.version>
    <error-prone.version>2.54.0</error-prone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <jib.version>0.28.4</jib.version>
    <junit.version>6.1.3</junit.version>
    <license-plugin.version>2.11.1</license-plugin.version>
    <nullaway.version>0.14.4</nullaway.version>
    <!-- The adapter for the Eclipse compiler has no later release, and needs the API of its own version. -->
    <plexus-compiler.version>2.17.1</plexus-compiler.version>
    <!-- For the generator and the published modules: what is built with 4.37 fails on Spring Boot 4.2, which has 4.36. -->
    <protobuf.published.version>4.36.2</protobuf.published.version>
    <selenium.version>4.55.0</selenium.version>

    <!-- The modules that users depend on set this to false. -->
    <unpublished>true</unpublished>
    <repository.folder>${maven.multiModuleProjectDirectory}/lab-shell/target/repository</repository.folder>
    <!-- A placeholder. The release workflow sets the address of the Git repository in which it runs. -->
    <source.url>https://example.org/sandstore-lab</source.url>
    <!-- With a commit here, only the files that have changed since are formatted and checked. -->
    <format.since>NONE</format.since>
    <!-- Only proto/ has something to generate. -->
    <protobuf.skip>true</protobuf.skip>
    <!-- Without these, Java warns about libraries that use native code or Unsafe. -->
    <test.jvm.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.flags>
    <!-- In short runs, C2 costs more processor time than it saves. -->
    <test.compilers>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m</test.compilers>
    <!-- As in the launcher, C2 starts late. -->
    <test.long-run.compilers>-XX:Tier4InvocationThreshold=40000 -XX:Tier4CompileThreshold=120000 -XX:Tier4BackEdgeThreshold=320000</test.long-run.compilers>
    <!-- A full collection stops all embedded nodes for about half a second. The JVM runs one
         whenever the heap or the space for classes must grow, so both start large. -->
    <test.memory>-XX:+UseSerialGC -Xms1g -Xmx1g -Xmn192m -XX:MetaspaceSize=256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</test.memory>
    <!-- As in the launcher, classes are not verified and buffers are not traced. Embedded nodes share
         the socket threads, and with only one, a large transfer would delay all heartbeats. -->
    <test.libraries>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Dio.grpc.netty.shaded.io.netty.leakDetection.level=disabled -Dcom.google.protobuf.use_unsafe_pre22_gencode -Dsandstore.socketThreads=4</test.libraries>
    <test.compilation.skip>false</test.compilation.skip>
    <test.tmpdir>${java.io.tmpdir}</test.tmpdir>
    <!-- The folder in target that gets the reports. -->
    <test.reports>surefire-reports</test.reports>
    <!-- Test classes at once, each in a JVM of its own. -->
    <test.forks>1</test.forks>
    <!-- Only lessons and cluster/tests change this, so that CI can give them more. -->
    <test.module.forks>${test.forks}</test.module.forks>
    <!-- By JUnit's tags. The profiles of these names run the others. -->
    <test.groups/>
    <test.excluded.groups>slow,prove,faces,lint</test.excluded.groups>
    <!-- Where the nodes of tests run: embedded in the JVM of the test, or as processes. -->
    <test.nodes>embedded</test.nodes>
    <!-- Whether tests choose the long values of TestSize. -->
    <test.long>false</test.long>
    <!-- The folder with logback-test.xml. -->
    <test.log.settings>${maven.multiModuleProjectDirectory}/.mvn/test-logging</test.log.settings>
    <!-- A test that hangs must end. -->
    <test.timeout>10m</test.timeout>
    <!-- Ends the JVM of a test that ignores its timeout. -->
    <surefire.timeout>1800</surefire.timeout>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- this project -->
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-proto</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-log</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-wire</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-text</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-checker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-observe</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-lab-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-lab</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-chaos</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-gateway</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-serve</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-endpoint</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-runtime</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-lessons</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-powerloss</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-own-raft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-own-raft-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-leaderless</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-rules</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-shell</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-benchmarks</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-shell</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-wire</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-node</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-observe</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.sandstore</groupId>
        <artifactId>sandstore-lab</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>

      <!-- The JDK reads certificates and has no public way to make them: only the lab's certs does. -->
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>

      <!-- Lessons are Markdown: CommonMark's own parser for Java, and its tables. -->
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-gfm-tables</artifactId>
        <version>${commonmark.version}</version>
      </dependency>

      <!-- Raft, as companies run it. We bring our own transport (gRPC) and our own storages, so that
           Bolt, Hessian and RocksDB stay out, and so do jmh and asm, which this store does not use. -->
      <dependency>
        <groupId>com.alipay.sofa</groupId>
        <artifactId>jraft-core</artifactId>
        <version>${jraft.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.rocksdb</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>net.java.dev.jna</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.alipay.sofa</groupId>
            <artifactId>bolt</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.alipay.sofa</groupId>
            <artifactId>hessian</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.alipay.sofa.common</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.openjdk.jmh</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.ow2.asm</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- ring buffers inside JRaft -->
      <dependency>
        <groupId>com.lmax</groupId>
        <artifactId>disruptor</artifactId>
        <version>${disruptor.version}</version>
      </dependency>
      <!-- queues inside JRaft, and ours from RPC threads to the event stream -->
      <dependency>
        <groupId>org.jctools</groupId>
        <artifactId>jctools-core</artifactId>
        <version>${jctools.version}</version>
      </dependency>
      <!-- JRaft's own figures; its classes refer to it -->
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>${metrics.version}</version>
      </dependency>

      <!-- the services and stubs of all RPCs -->
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- messages on the wire, in the log and in snapshots -->
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java-util</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <!-- one version for gRPC, protobuf and CEL, which ask for different ones -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>

      <!-- annotations only, which gRPC and Guava ask for in different versions -->
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${error-prone-annotations.version}</version>
      </dependency>

      <!-- logs: one way to write them, one place to configure them, and gRPC's brought to it -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>jul-to-slf4j</artifactId>
        <version>${slf4j.version}</version>
      </dependency>

      <!-- the command language: options, help, completion -->
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <!-- conditions of `wait` and `expect`, safe to take from anyone -->
      <dependency>
        <groupId>dev.cel</groupId>
        <artifactId>cel</artifactId>
        <version>${cel.version}</version>
      </dependency>
      <!-- snapshots of a growing view without copying it -->
      <dependency>
        <groupId>org.pcollections</groupId>
        <artifactId>pcollections</artifactId>
        <version>${pcollections.version}</version>
      </dependency>
      <!-- JSON Lines of `json` output and of recordings -->
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <!-- reads the HTML forms that browsers send to S3 -->
      <dependency>
        <groupId>org.apache.james</groupId>
        <artifactId>apache-mime4j-core</artifactId>
        <version>${mime4j.version}</version>
      </dependency>
      <!-- reads the roster of a class -->
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-csv</artifactId>
        <version>${commons-csv.version}</version>
      </dependency>
      <!-- JRaft and Mime4J ask for different versions -->
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <!-- compresses the blocks of chunks -->
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>${zstd.version}</version>
      </dependency>
      <!-- latencies, with their tails -->
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <!-- the text formats of /metrics -->
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <!-- the Model Context Protocol, on the lab's version of Jackson. The lab checks the arguments
           of tools itself, so the validator for JSON Schema and its YAML parser stay out. -->
      <dependency>
        <groupId>io.modelcontextprotocol.sdk</groupId>
        <artifactId>mcp-core</artifactId>
        <version>${mcp.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.modelcontextprotocol.sdk</groupId>
        <artifactId>mcp-json-jackson3</artifactId>
        <version>${mcp.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.networknt</groupId>
            <artifactId>json-schema-validator</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- the MCP library asks for a release candidate -->
      <dependency>
        <groupId>io.projectreactor</groupId>
        <artifactId>reactor-core</artifactId>
        <version>${reactor.version}</version>
      </dependency>
      <!-- the prompt -->
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${jline.version}</version>
      </dependency>

      <!-- the live views: draws only the cells that changed, on a terminal that JLine owns -->
      <dependency>
        <groupId>com.googlecode.lanterna</groupId>
        <artifactId>lanterna</artifactId>
        <version>${lanterna.version}</version>
      </dependency>

      <!-- the address of the web page as a QR code -->
      <dependency>
        <groupId>io.nayuki</groupId>
        <artifactId>qrcodegen</artifactId>
        <version>${qrcodegen.version}</version>
      </dependency>

      <!-- @NullMarked and @Nullable -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <!-- @AutoService: a class enters itself in META-INF/services -->
      <dependency>
        <groupId>com.google.auto.service</groupId>
        <artifactId>auto-service-annotations</artifactId>
        <version>${auto-service.version}</version>
        <scope>provided</scope>
      </dependency>
      <!-- @AutoBuilder: generates the builder of a record -->
      <dependency>
        <groupId>com.google.auto.value</groupId>
        <artifactId>auto-value-annotations</artifactId>
        <version>${auto-value.version}</version>
      </dependency>

      <!-- writes the container image, without a Docker engine -->
      <dependency>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-core</artifactId>
        <version>${jib.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.google.j2objc</groupId>
            <artifactId>j2objc-annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>

      <!-- tests -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- expectations that say what they saw -->
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
        <scope>test</scope>
      </dependency>
      <!-- wait for a condition, never for a time -->
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
        <scope>test</scope>
      </dependency>
      <!-- the client with which tests call the S3 server -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>s3</artifactId>
        <version>${aws-sdk.version}</version>
        <scope>test</scope>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- drives an installed browser in the tests of the web page. ChromeDriver does not load
           without selenium-manager, which does not run when a test names the driver. -->
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>${selenium.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-firefox-driver</artifactId>
        <version>${selenium.version}</version>
        <scope>test</scope>
      </dependency>
      <!-- who may import whom -->
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit6</artifactId>
        <version>${archunit.version}</version>
        <scope>test</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <!-- makes the zip of the profile dist -->
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <!-- lists the libraries in that zip -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>${license-plugin.version}</version>
        </plugin>
        <plugin>
          <!-- builds the example project of the client -->
          <artifactId>maven-invoker-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>enforce</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>25</version>
                </requireJavaVersion>
                <!-- No library gets an older dependency than it was built with. -->
                <requireUpperBoundDeps/>
                <bannedDependencies>
                  <message>JRaft runs here on our own transport and our own storages.</message>
                  <excludes>
                    <exclude>org.rocksdb</exclude>
                    <exclude>com.alipay.sofa:bolt</exclude>
                    <exclude>com.alipay.sofa:hessian</exclude>
                    <exclude>com.caucho:hessian</exclude>
                    <exclude>io.netty</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The Eclipse compiler needs half the time of javac. .ci/lint runs javac, and reports the warnings. -->
          <compilerId>eclipse</compilerId>
          <showWarnings>false</showWarnings>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-properties</arg>
            <arg>${maven.multiModuleProjectDirectory}/.mvn/compiler.properties</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path>
              <groupId>com.google.auto.service</groupId>
              <artifactId>auto-service</artifactId>
              <version>${auto-service.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <execution>
            <!-- No test uses AutoService. -->
            <id>default-testCompile</id>
            <configuration>
              <proc>none</proc>
              <skip>${test.compilation.skip}</skip>
            </configuration>
          </execution>
        </executions>
        <dependencies>
          <!-- Here it is loaded once, and not again for each module. -->
          <dependency>
            <groupId>com.google.auto.service</groupId>
            <artifactId>auto-service</artifactId>
            <version>${auto-service.version}</version>
          </dependency>
          <dependency>
            <groupId>org.codehaus.plexus</groupId>
            <artifactId>plexus-compiler-eclipse</artifactId>
            <version>${plexus-compiler.version}</version>
          </dependency>
          <dependency>
            <groupId>org.codehaus.plexus</groupId>
            <artifactId>plexus-compiler-api</artifactId>
            <version>${plexus-compiler.version}</version>
          </dependency>
          <dependency>
            <groupId>org.eclipse.jdt</groupId>
            <artifactId>ecj</artifactId>
            <version>${ecj.version}</version>
          </dependency>
        </dependencies>
      </plugin>

      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <includes>
            <include>**/*Test.java</include>
          </includes>
          <groups>${test.groups}</groups>
          <excludedGroups>${test.excluded.groups}</excludedGroups>
          <reportsDirectory>${project.build.directory}/${test.reports}</reportsDirectory>
          <forkCount>${test.module.forks}</forkCount>
          <argLine>${test.memory} ${test.compilers} ${test.libraries} ${test.jvm.flags} "-Djava.io.tmpdir=${test.tmpdir}"</argLine>
          <environmentVariables>
            <!-- Tests use file names that are not ASCII. A container often has no locale. -->
            <LC_ALL>C.UTF-8</LC_ALL>
          </environmentVariables>
          <additionalClasspathElements>
            <additionalClasspathElement>${test.log.settings}</additionalClasspathElement>
          </additionalClasspathElements>
          <systemPropertyVariables>
            <test.nodes>${test.nodes}</test.nodes>
            <test.long>${test.long}</test.long>
            <!-- What a red test leaves behind says why it was red. -->
            <junit.jupiter.tempdir.cleanup.mode.default>ON_SUCCESS</junit.jupiter.tempdir.cleanup.mode.default>
            <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
            <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
            <junit.jupiter.execution.timeout.mode>disabled_on_debug</junit.jupiter.execution.timeout.mode>
          </systemPropertyVariables>
          <!-- A failure is shown whole, where it happened. -->
          <trimStackTrace>false</trimStackTrace>
        </configuration>
      </plugin>

      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <ratchetFrom>${format.since}</ratchetFrom>
          <java>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>check-format</id>
            <phase>verify</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Writes the class paths that .ci/lint needs. -->
    <profile>
      <id>lint</id>
      <modules>
        <module>.ci/linters.xml</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>lint</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <skip>false</skip>
                  <outputFile>${project.build.directory}/lint-classpath.txt</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- What the launcher builds: jars and nothing else, in directories of its own, so that it neither
         disturbs nor is disturbed by the build of someone at work on the code. -->
    <profile>
      <id>launch</id>
      <build>
        <directory>${project.basedir}/target/launch</directory>
        <finalName>${project.artifactId}</finalName>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>enforce</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testResources</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <configuration>
              <!-- These jars are read once, right away. -->
              <archive>
                <compress>false</compress>
              </archive>
            </configuration>
            <executions>
              <execution>
                <id>test-classes</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- A test that -Dtest names runs, also if it is slow. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.excluded.groups>prove,faces</test.excluded.groups>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
      </properties>
    </profile>

    <!-- Only the tests that take seconds each, most with nodes: mvn -Pslow test -->
    <profile>
      <id>slow</id>
      <properties>
        <test.groups>slow</test.groups>
        <test.excluded.groups>prove,faces</test.excluded.groups>
      </properties>
    </profile>

    <!-- Runs tests on the classes of an earlier build and changes none of them, so that several runs can overlap. -->
    <profile>
      <id>built</id>
      <properties>
        <maven.main.skip>true</maven.main.skip>
        <test.compilation.skip>true</test.compilation.skip>
        <maven.resources.skip>true</maven.resources.skip>
        <mdep.skip>true</mdep.skip>
        <enforcer.skip>true</enforcer.skip>
      </properties>
    </profile>

    <!-- Only the long tests, all on processes; .ci/prove runs them in parts. -->
    <profile>
      <id>prove</id>
      <properties>
        <test.groups>prove | long-form</test.groups>
        <test.long>true</test.long>
        <test.compilers>${test.long-run.compilers}</test.compilers>
        <test.nodes>processes</test.nodes>
        <test.excluded.groups/>
        <test.timeout>2h</test.timeout>
        <surefire.timeout>0</surefire.timeout>
      </properties>
    </profile>

    <!-- Only the long tests with other programs as clients: mvn -Pfaces verify -->
    <profile>
      <id>faces</id>
      <properties>
        <test.groups>faces</test.groups>
        <test.compilers>${test.long-run.compilers}</test.compilers>
        <test.excluded.groups/>
        <test.timeout>2h</test.timeout>
        <surefire.timeout>0</surefire.timeout>
      </properties>
    </profile>

    <!-- The files of a release, the zip of the lab and the zip of a Maven repository: mvn -Pdist verify -->
    <profile>
      <id>dist</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
      <!-- The published modules go to a Maven repository in a folder, with POMs that need no parent. -->
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>publish</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>flatten</goal>
                </goals>
                <configuration>
                  <skip>${unpublished}</skip>
                  <flattenMode>ossrh</flattenMode>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <id>publish</id>
                <phase>package</phase>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
                <configuration>
                  <skipSource>${unpublished}</skipSource>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>publish</id>
                <phase>package</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <skip>${unpublished}</skip>
                  <doclint>none</doclint>
                  <quiet>true</quiet>
                  <use>false</use>
                  <noindex>true</noindex>
                  <excludePackageNames>sandstore.client.internal.*</excludePackageNames>
                  <detectOfflineLinks>false</detectOfflineLinks>
                  <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-deploy-plugin</artifactId>
            <executions>
              <execution>
                <id>publish</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>deploy</goal>
                </goals>
                <configuration>
                  <skip>${unpublished}</skip>
                  <altDeploymentRepository>folder::file:${repository.folder}</altDeploymentRepository>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The zip, and a container image of it: mvn -Pimage package -->
    <profile>
      <id>image</id>
      <modules>
        <module>lab-shell/packaging/image</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>

    <!-- The image on a real, confined Kubernetes; needs root: mvn -Pkubernetes verify -->
    <profile>
      <id>kubernetes</id>
      <modules>
        <module>lab-shell/packaging/image</module>
        <module>lab-shell/packaging/kubernetes</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>

    <!-- The zip on three hosts with a real sshd, in namespaces; Linux and root: mvn -Phosts verify -->
    <profile>
      <id>hosts</id>
      <modules>
        <module>lab-shell/packaging/hosts</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>

    <!-- Downloads HDFS, starts it beside a cluster of ours, and compares the two; minutes:
         mvn -q -Phdfs -pl lab-shell/benchmarks/hdfs verify -->
    <profile>
      <id>hdfs</id>
      <modules>
        <module>lab-shell/benchmarks/hdfs</module>
      </modules>
    </profile>
  </profiles>
</project>
