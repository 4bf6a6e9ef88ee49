<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.annealdb</groupId>
  <artifactId>annealdb</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>
  <name>AnnealDB</name>
  <description>A sharded, replicated time-series cluster that repairs itself around a ring</description>

  <modules>
    <module>proto</module>
    <module>data-node/points</module>
    <module>data-node/wire</module>
    <module>data-node/storage</module>
    <module>data-node/query</module>
    <module>data-node/transfer</module>
    <module>repair</module>
    <module>meta-service/image</module>
    <module>meta-service/client</module>
    <module>meta-service/server</module>
    <module>data-node/server</module>
    <module>cli</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-24T00:00:00Z</project.build.outputTimestamp>

    <grpc.version>1.86.0</grpc.version>
    <protobuf.version>4.37.1</protobuf.version>
    <guava.version>33.8.0-jre</guava.version>
    <!-- 2026.3 depends on modules that are not on Maven Central. Core and bytes are those that its other modules use. -->
    <chronicle-map.version>2026.1</chronicle-map.version>
    <chronicle-core.version>2026.3</chronicle-core.version>
    <dropwizard-metrics.version>4.2.40</dropwizard-metrics.version>
    <prometheus-metrics.version>1.10.0</prometheus-metrics.version>
    <ratis.version>3.3.1</ratis.version>
    <scalecube.version>2.7.10</scalecube.version>
    <netty.version>4.2.22.Final</netty.version>
    <reactor.version>3.9.1</reactor.version>
    <reactor-netty.version>1.4.1</reactor-netty.version>
    <jna.version>5.19.1</jna.version>
    <jetty.version>12.1.16</jetty.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- The MessagePack format is built on Jackson 2. -->
    <jackson.version>2.23.1</jackson.version>
    <msgpack.version>0.9.15</msgpack.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <roaringbitmap.version>2.0.0</roaringbitmap.version>
    <zstd-jni.version>1.6.0-3</zstd-jni.version>
    <hash4j.version>0.32.0</hash4j.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <bcrypt.version>0.10.2</bcrypt.version>
    <hpack.version>1.0.2</hpack.version>
    <aircompressor.version>3.18</aircompressor.version>
    <fastdoubleparser.version>2.0.1</fastdoubleparser.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <influxdb-java.version>2.25</influxdb-java.version>
    <influxdb-client.version>8.0.0</influxdb-client.version>
    <micrometer.version>1.18.1</micrometer.version>
    <metrics-influxdb.version>1.1.0</metrics-influxdb.version>
    <archunit.version>1.5.1</archunit.version>
    <jmh.version>1.37</jmh.version>
    <surefire.version>3.7.0</surefire.version>
    <google-java-format.version>2.0.0</google-java-format.version>

    <!-- Chronicle Map reaches into the JDK; the launcher, anneal, has the same flags. -->
    <chronicle.flags>--add-exports=java.base/sun.nio.ch=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.lang.reflect=ALL-UNNAMED</chronicle.flags>
    <!-- Libraries load native code and use sun.misc.Unsafe (JEP 472, JEP 498). -->
    <jdk.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jdk.flags>
    <excluded.tags>long | campaign | bench</excluded.tags>
    <!-- Checking the format takes most of a minute: the profile "long" does it. -->
    <format.phase>none</format.phase>
    <!-- JVMs that share the classes of integration tests: where these mostly wait, two are twice as fast. -->
    <it.forks>1</it.forks>
    <!-- Most of these JVMs end before the second compiler has paid for itself. -->
    <test.jvm>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dio.grpc.netty.shaded.io.netty.jfr.enabled=false -Dio.netty.jfr.enabled=false</test.jvm>
    <test.forks>2</test.forks>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-proto</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-points</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-transfer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-storage</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-meta-client</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-query</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-repair</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-image</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-meta-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-meta-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.annealdb</groupId><artifactId>anneal-data-server</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- Netty and Reactor are those of gossip, newer than scalecube's own; gRPC and Ratis have their Netty inside. -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId><version>${reactor.version}</version></dependency>
      <dependency><groupId>io.projectreactor.netty</groupId><artifactId>reactor-netty</artifactId><version>${reactor-netty.version}</version></dependency>
      <dependency><groupId>io.projectreactor.netty</groupId><artifactId>reactor-netty-core</artifactId><version>${reactor-netty.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>org.msgpack</groupId><artifactId>jackson-dataformat-msgpack</artifactId><version>${msgpack.version}</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version></dependency>
      <dependency>
        <groupId>net.openhft</groupId><artifactId>chronicle-map</artifactId><version>${chronicle-map.version}</version>
        <exclusions>
          <!-- It would call home at the first map opened, and leave files in the home directory. -->
          <exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>${dropwizard-metrics.version}</version></dependency>
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-jvm</artifactId><version>${dropwizard-metrics.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-dropwizard</artifactId><version>${prometheus-metrics.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus-metrics.version}</version></dependency>
      <dependency>
        <groupId>io.scalecube</groupId><artifactId>scalecube-cluster</artifactId><version>${scalecube.version}</version>
        <!-- SWIM over TCP needs neither HTTP nor QUIC. -->
        <exclusions>
          <exclusion><groupId>io.projectreactor.netty</groupId><artifactId>reactor-netty-http</artifactId></exclusion>
          <exclusion><groupId>io.projectreactor.netty</groupId><artifactId>reactor-netty-quic</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.scalecube</groupId><artifactId>scalecube-transport-netty</artifactId><version>${scalecube.version}</version>
        <exclusions>
          <exclusion><groupId>io.projectreactor.netty</groupId><artifactId>reactor-netty-http</artifactId></exclusion>
          <exclusion><groupId>io.projectreactor.netty</groupId><artifactId>reactor-netty-quic</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
      <!-- Maven Central has this module up to 3.3.0. -->
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>3.3.0</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId><version>${roaringbitmap.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd-jni.version}</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>${hash4j.version}</version></dependency>
      <dependency><groupId>io.airlift</groupId><artifactId>aircompressor-v3</artifactId><version>${aircompressor.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>at.favre.lib</groupId><artifactId>bcrypt</artifactId><version>${bcrypt.version}</version></dependency>
      <dependency><groupId>com.twitter</groupId><artifactId>hpack</artifactId><version>${hpack.version}</version></dependency>
      <dependency><groupId>ch.randelshofer</groupId><artifactId>fastdoubleparser</artifactId><version>${fastdoubleparser.version}</version></dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws-sdk.version}</version>
        <!-- The JDK's HTTP client does, through url-connection-client. -->
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws-sdk.version}</version></dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${aws-sdk.version}</version>
        <!-- s3 brings all that it needs. -->
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Named by no module of ours: libraries bring several versions of these, and this one is taken. -->
      <dependency><groupId>net.openhft</groupId><artifactId>chronicle-core</artifactId><version>${chronicle-core.version}</version></dependency>
      <dependency><groupId>net.openhft</groupId><artifactId>chronicle-bytes</artifactId><version>${chronicle-core.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna-platform</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.54.0</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version><scope>test</scope></dependency>
      <!-- Clients of InfluxDB, for tests, and the newest of what they bring in several versions. -->
      <dependency><groupId>org.influxdb</groupId><artifactId>influxdb-java</artifactId><version>${influxdb-java.version}</version><scope>test</scope></dependency>
      <dependency><groupId>com.influxdb</groupId><artifactId>influxdb-client-java</artifactId><version>${influxdb-client.version}</version><scope>test</scope></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-influx</artifactId><version>${micrometer.version}</version><scope>test</scope></dependency>
      <dependency><groupId>com.github.davidb</groupId><artifactId>metrics-influxdb</artifactId><version>${metrics-influxdb.version}</version><scope>test</scope></dependency>
      <dependency><groupId>com.squareup.retrofit2</groupId><artifactId>retrofit</artifactId><version>3.0.0</version></dependency>
      <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>2.5.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <extensions>
      <extension><groupId>kr.motd.maven</groupId><artifactId>os-maven-plugin</artifactId><version>1.7.1</version></extension>
    </extensions>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-try,-classfile</arg>
              <!-- Else each way to join strings would be compiled as the program runs, at each start of a command. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId><version>${surefire.version}</version>
          <configuration>
            <forkCount>${test.forks}</forkCount>
            <argLine>${chronicle.flags} ${jdk.flags} ${test.jvm} -Xmx1g -Djava.awt.headless=true -Dlogback.configurationFile=${maven.multiModuleProjectDirectory}/.ci/logback-test.xml</argLine>
            <excludedGroups>${excluded.tags}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId><version>${surefire.version}</version>
          <configuration>
            <forkCount>${it.forks}</forkCount>
            <argLine>${chronicle.flags} ${jdk.flags} ${test.jvm} -Xmx1g -Djava.awt.headless=true -Dlogback.configurationFile=${maven.multiModuleProjectDirectory}/.ci/logback-test.xml</argLine>
            <excludedGroups>${excluded.tags}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <groupId>org.xolstice.maven.plugins</groupId><artifactId>protobuf-maven-plugin</artifactId><version>0.6.1</version>
          <configuration>
            <protocArtifact>com.google.protobuf:protoc:${protobuf.version}:exe:${os.detected.classifier}</protocArtifact>
            <pluginId>grpc-java</pluginId>
            <pluginArtifact>io.grpc:protoc-gen-grpc-java:${grpc.version}:exe:${os.detected.classifier}</pluginArtifact>
            <pluginParameter>@generated=omit</pluginParameter>
            <protoSourceRoot>${project.basedir}/src/main/protobuf</protoSourceRoot>
          </configuration>
          <executions><execution><goals><goal>compile</goal><goal>compile-custom</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
          <configuration>
            <java>
              <includes><include>src/main/java/**/*.java</include><include>src/test/java/**/*.java</include></includes>
              <googleJavaFormat><version>${google-java-format.version}</version><style>AOSP</style></googleJavaFormat>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
          </configuration>
          <executions><execution><phase>${format.phase}</phase><goals><goal>check</goal></goals></execution></executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions>
          <execution>
            <id>tools-and-versions</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requireUpperBoundDeps/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The formatter uses the compiler's internals, which each JDK changes: the build must not depend on it there. -->
      <id>java-26</id>
      <activation><jdk>[26,)</jdk></activation>
      <properties><spotless.check.skip>true</spotless.check.skip></properties>
    </profile>
    <profile>
      <!-- Only the slow tests: real processes under faults, and large randomised comparisons. .ci/run runs them. -->
      <id>long</id>
      <properties>
        <groups>long</groups>
        <format.phase>verify</format.phase>
        <excluded.tags>campaign | bench</excluded.tags>
      </properties>
    </profile>
    <profile>
      <!-- Long campaigns: more seeds, more rounds of kill -9. Off in an ordinary build. -->
      <id>campaign</id>
      <properties><excluded.tags>bench</excluded.tags></properties>
    </profile>
    <profile>
      <!-- Measurements, printed, one at a time: mvn -q -Pbench verify, or one with -Dtest=CheckBench. Those of real
           processes are named BenchIT and chosen with -Dit.test=; they run the distribution that the build has just made.
           Kernels alone, by JMH: mvn -q -Pbench -DskipTests -pl data-node/bench -am verify. -->
      <id>bench</id>
      <modules><module>data-node/bench</module></modules>
      <properties>
        <excluded.tags>none</excluded.tags>
        <test.forks>1</test.forks>
        <test>*Bench</test>
        <it.test>*BenchIT</it.test>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
      </properties>
    </profile>
  </profiles>
</project>
