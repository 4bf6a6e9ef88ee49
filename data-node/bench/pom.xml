<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.annealdb</groupId><artifactId>annealdb</artifactId><version>0.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>anneal-bench</artifactId>
  <name>AnnealDB kernels, measured</name>
  <!-- Part of the build under the profile "bench" alone:
       mvn -q -Pbench -DskipTests -pl data-node/bench -am verify [-Djmh=WriteKernels.parse] -->
  <properties><jmh>.*</jmh></properties>
  <dependencies>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-storage</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version>
        <executions>
          <execution>
            <phase>verify</phase><goals><goal>exec</goal></goals>
            <configuration>
              <executable>java</executable>
              <!-- One argument each: the class path is the module's own. -->
              <arguments>
                <argument>-classpath</argument><classpath/>
                <argument>org.openjdk.jmh.Main</argument>
                <argument>${jmh}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
