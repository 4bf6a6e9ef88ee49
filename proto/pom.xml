<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.annealdb</groupId><artifactId>annealdb</artifactId><version>0.1.0</version><relativePath>../pom.xml</relativePath></parent>
  <artifactId>anneal-proto</artifactId>
  <name>AnnealDB wire contracts</name>
  <dependencies>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.xolstice.maven.plugins</groupId><artifactId>protobuf-maven-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <!-- The code that protoc generates falls through its cases. -->
        <configuration><compilerArgs combine.children="append"><arg>-Xlint:-fallthrough</arg></compilerArgs></configuration>
      </plugin>
    </plugins>
  </build>
</project>
