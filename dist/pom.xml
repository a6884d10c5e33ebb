<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.polarj</groupId><artifactId>polarj-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>polarj-dist</artifactId>
  <name>PolarJ dist</name>
  <properties>
    <assembly.skipAssembly>false</assembly.skipAssembly>
    <!-- Receives the jars and the package. Scripts and the manual name this directory. -->
    <polarj.output>${project.basedir}/../server/target</polarj.output>
    <!-- The build fails for a library that has none of these licences. See README.md before you add one. -->
    <polarj.licenses>Apache-2.0|BSD-2-Clause|BSD-3-Clause|CC0-1.0|EPL-1.0|EPL-2.0|GPL-2.0-with-classpath-exception|LGPL-2.1-only|LGPL-2.1-or-later|MIT|MIT-0|MPL-2.0</polarj.licenses>
  </properties>
  <dependencies>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-verify</artifactId></dependency>
    <!-- Overrides the parent's test scope, which would leave the package without logging. -->
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-server</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Jars of an earlier build would stay on the class path beside their new versions. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>remove-old-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${polarj.output}/lib</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>third-party</id>
            <phase>prepare-package</phase>
            <goals><goal>add-third-party</goal></goals>
            <configuration>
              <skipAddThirdParty>${assembly.skipAssembly}</skipAddThirdParty>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <includedScopes>compile,runtime</includedScopes>
              <excludedGroups>io\.polarj</excludedGroups>
              <sortArtifactByName>true</sortArtifactByName>
              <failOnMissing>true</failOnMissing>
              <failOnBlacklist>true</failOnBlacklist>
              <includedLicenses>${polarj.licenses}|EPSG</includedLicenses>
              <!-- The SPDX identifier of a licence, and the names that poms give it. -->
              <licenseMerges>
                <licenseMerge>Apache-2.0|Apache 2.0|Apache License 2.0|Apache License Version 2.0|Apache License, Version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                <licenseMerge>BSD-2-Clause|BSD 2-Clause License</licenseMerge>
                <licenseMerge>BSD-3-Clause|BSD License 2.0|The BSD License|Eclipse Distribution License - v 1.0</licenseMerge>
                <licenseMerge>CC0-1.0|Public Domain, per Creative Commons CC0</licenseMerge>
                <licenseMerge>EPL-1.0|EPL 1.0</licenseMerge>
                <licenseMerge>EPL-2.0|Eclipse Public License, Version 2.0</licenseMerge>
                <licenseMerge>EPSG|EPSG terms of use</licenseMerge>
                <licenseMerge>GPL-2.0-with-classpath-exception|GNU General Public License (GPL), version 2, with the Classpath exception</licenseMerge>
                <licenseMerge>MIT|The MIT License|Bouncy Castle Licence</licenseMerge>
                <licenseMerge>MPL-2.0|MPL 2.0</licenseMerge>
              </licenseMerges>
              <force>true</force>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The class path of ./polarj: all modules and their libraries, as jars in one folder. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- CycloneDX's library contains the texts of the SPDX licence list. -->
            <id>license-texts</id>
            <phase>prepare-package</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <skip>${assembly.skipAssembly}</skip>
              <outputDirectory>${project.build.directory}/license-texts</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-core-java</artifactId><version>${cyclonedx.version}</version>
                  <includes>licenses/*.txt</includes>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.sis.non-free</groupId><artifactId>sis-epsg</artifactId><version>${sis-epsg.version}</version>
                  <includes>META-INF/LICENSE</includes>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>collect</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${polarj.output}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/assembly/distribution.xml</descriptor></descriptors>
              <outputDirectory>${polarj.output}</outputDirectory>
              <finalName>polarj-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>system</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <!-- Tests named *IT run the package, so they follow its assembly. -->
                <id>package-tests</id>
                <phase>integration-test</phase>
                <goals><goal>test</goal></goals>
                <configuration>
                  <includes><include>**/*IT.java</include></includes>
                  <systemPropertyVariables>
                    <polarj.package>${polarj.output}/polarj-${project.version}.tar.gz</polarj.package>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
