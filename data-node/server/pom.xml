<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.annealdb</groupId><artifactId>annealdb</artifactId><version>0.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>anneal-data-server</artifactId>
  <name>AnnealDB data node</name>
  <!-- Many of these tests wait for nodes. -->
  <properties><test.forks>3</test.forks></properties>
  <dependencies>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-storage</artifactId></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-query</artifactId></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-repair</artifactId></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-image</artifactId></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-meta-client</artifactId></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-wire</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>io.scalecube</groupId><artifactId>scalecube-cluster</artifactId></dependency>
    <dependency><groupId>io.scalecube</groupId><artifactId>scalecube-transport-netty</artifactId></dependency>
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor-v3</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-jvm</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-dropwizard</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-storage</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-meta-client</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.influxdb</groupId><artifactId>influxdb-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.influxdb</groupId><artifactId>influxdb-client-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-influx</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.github.davidb</groupId><artifactId>metrics-influxdb</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins><plugin><artifactId>maven-failsafe-plugin</artifactId></plugin></plugins>
  </build>
  <profiles>
    <profile><id>bench</id><properties><test.forks>1</test.forks></properties></profile>
  </profiles>
</project>
