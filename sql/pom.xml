<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.polarj</groupId><artifactId>polarj-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>polarj-sql</artifactId>
  <name>PolarJ sql</name>
  <dependencies>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-platform</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-engine</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId></dependency>
    <dependency><groupId>jaxen</groupId><artifactId>jaxen</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></dependency>
    <dependency><groupId>io.polarj</groupId><artifactId>polarj-reference</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.locationtech.jts</groupId><artifactId>jts-core</artifactId></dependency>
    <dependency><groupId>net.sf.geographiclib</groupId><artifactId>GeographicLib-Java</artifactId></dependency>
    <dependency><groupId>org.locationtech.proj4j</groupId><artifactId>proj4j</artifactId></dependency>
    <dependency><groupId>org.apache.sis.non-free</groupId><artifactId>sis-epsg</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-mysql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.liquibase</groupId><artifactId>liquibase-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The fixtures for the tests of other modules. Maven resolves this jar even under maven.test.skip. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Calcite's own grammar; src/main/codegen has the productions that MySQL needs in the place of Calcite's. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>unpack-grammar</id>
            <phase>initialize</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId><version>${calcite.version}</version><type>jar</type>
                  <outputDirectory>${project.build.directory}/calcite-grammar</outputDirectory>
                  <includes>codegen/templates/Parser.jj,codegen/default_config.fmpp</includes>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>find-stale-grammar</id>
            <phase>initialize</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <property name="parser.work" value="${project.build.directory}/parser-grammar"/>
                <uptodate property="parser.fresh" targetfile="${parser.work}/generated/javacc/Parser.jj">
                  <srcfiles dir="${project.basedir}" includes="pom.xml,src/main/codegen/**"/>
                </uptodate>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>make-grammar</id>
            <phase>generate-sources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target unless="parser.fresh">
                <delete dir="${parser.work}"/>
                <copy todir="${parser.work}"><fileset dir="${project.build.directory}/calcite-grammar/codegen"/></copy>
                <copy todir="${parser.work}"><fileset dir="src/main/codegen"/></copy>
                <!-- Calcite's productions of these names step aside for those in includes/. -->
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode OrderByLimitOpt(SqlNode e) :" value="&#10;SqlNode CalciteOrderByLimitOpt(SqlNode e) :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode ExprOrJoinOrOrderedQuery(ExprContext exprContext) :" value="&#10;SqlNode CalciteExprOrJoinOrOrderedQuery(ExprContext exprContext) :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlSelect SqlSelect() :" value="&#10;SqlSelect CalciteSqlSelect() :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;void AddSelectItem(List&lt;SqlNode&gt; list) :" value="&#10;void CalciteAddSelectItem(List&lt;SqlNode&gt; list) :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNodeList GroupBy() :" value="&#10;SqlNodeList CalciteGroupBy() :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode FromClause() :" value="&#10;SqlNode CalciteFromClause() :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode JoinTable(SqlNode e) :" value="&#10;SqlNode CalciteJoinTable(SqlNode e) :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode TableRef3(ExprContext exprContext, boolean lateral) :" value="&#10;SqlNode CalciteTableRef3(ExprContext exprContext, boolean lateral) :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode SqlInsert() :" value="&#10;SqlNode CalciteSqlInsert() :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode SqlUpdate() :" value="&#10;SqlNode CalciteSqlUpdate() :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode SqlDelete() :" value="&#10;SqlNode CalciteSqlDelete() :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode BuiltinFunctionCall() :" value="&#10;SqlNode CalciteBuiltinFunctionCall() :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode Expression(ExprContext exprContext) :" value="&#10;SqlNode CalciteExpression(ExprContext exprContext) :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;void LimitClause(Span s, SqlNode[] offsetFetch) :" value="&#10;void CalciteLimitClause(Span s, SqlNode[] offsetFetch) :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode StringLiteral() :" value="&#10;SqlNode CalciteStringLiteral() :" failOnNoReplacements="true"/>
                <replace file="${parser.work}/templates/Parser.jj" token="&#10;SqlNode IntervalLiteralOrExpression() :" value="&#10;SqlNode CalciteIntervalLiteralOrExpression() :" failOnNoReplacements="true"/>
                <!-- Each WHEN would add to the span of the whole CASE, and sum up that span again. -->
                <replace file="${parser.work}/templates/Parser.jj" token="whenSpan.add(this); }&#10;        e = ExpressionCommaList(s," value="whenSpan.add(this); }&#10;        e = ExpressionCommaList(span()," failOnNoReplacements="true"/>
                <taskdef name="fmpp" classname="fmpp.tools.AntTask"/>
                <fmpp configuration="${parser.work}/config.fmpp" sourceRoot="${parser.work}/templates" outputRoot="${parser.work}/generated"
                    data="tdd(${parser.work}/config.fmpp), default: tdd(${parser.work}/default_config.fmpp)"/>
              </target>
            </configuration>
          </execution>
        </executions>
        <dependencies>
          <dependency><groupId>net.sourceforge.fmpp</groupId><artifactId>fmpp</artifactId><version>${fmpp.version}</version></dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>javacc-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>generate-parser</id>
            <phase>generate-sources</phase>
            <goals><goal>javacc</goal></goals>
            <configuration>
              <sourceDirectory>${project.build.directory}/parser-grammar/generated/javacc</sourceDirectory>
              <includes><include>**/Parser.jj</include></includes>
              <lookAhead>1</lookAhead>
              <isStatic>false</isStatic>
              <outputDirectory>${project.build.directory}/generated-sources/javacc</outputDirectory>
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
                <id>newest-drivers</id>
                <phase>integration-test</phase>
                <goals><goal>test</goal></goals>
                <configuration>
                  <includes>
                    <include>JdbcTest</include>
                    <include>LoginTest</include>
                    <include>MetadataTest</include>
                    <include>ValuesTest</include>
                  </includes>
                  <reportNameSuffix>newest-drivers</reportNameSuffix>
                  <classpathDependencyExcludes>
                    <exclude>org.mariadb.jdbc:mariadb-java-client</exclude>
                    <exclude>com.mysql:mysql-connector-j</exclude>
                  </classpathDependencyExcludes>
                  <additionalClasspathDependencies>
                    <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>${mariadb-client.newest.version}</version></dependency>
                    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><version>${mysql-client.newest.version}</version></dependency>
                  </additionalClasspathDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
