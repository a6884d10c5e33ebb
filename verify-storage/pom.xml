<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.polarj</groupId><artifactId>polarj-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>polarj-verify-storage</artifactId>
  <name>PolarJ verify-storage</name>
  <properties>
    <!-- Simulations are CPU-bound and share their hot code. -->
    <polarj.test.jit/>
    <forkCount>1</forkCount>
  </properties>
  <dependencies>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-platform</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-storage</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-polarctrl</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-pfs</artifactId></dependency>
  </dependencies>
</project>
