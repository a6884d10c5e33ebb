<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.polarj</groupId><artifactId>polarj-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>polarj-tools</artifactId>
  <name>PolarJ tools</name>
  <dependencies>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-server</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-sim</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-bench</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-reference</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.core</artifactId></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-server</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>exclusive,${excludedGroups}</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <!-- A cluster of several processes or hosts uses both cores of a small machine. -->
            <id>exclusive-tests</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <groups>exclusive</groups>
              <forkCount>1</forkCount>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
