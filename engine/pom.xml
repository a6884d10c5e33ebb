<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.polarj</groupId><artifactId>polarj-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>polarj-engine</artifactId>
  <name>PolarJ engine</name>
  <properties>
    <!-- The tests of full disks spend their time in the engine's timeouts. -->
    <forkCount>3</forkCount>
  </properties>
  <dependencies>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-platform</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-logstore</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-pfs</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></dependency>
  </dependencies>
</project>
