<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.polarj</groupId><artifactId>polarj-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>polarj-binlog</artifactId>
  <name>PolarJ binlog</name>
  <dependencies>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-platform</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-engine</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-sql</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.debezium</groupId><artifactId>mysql-binlog-connector-java</artifactId></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-sql</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-reference</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
