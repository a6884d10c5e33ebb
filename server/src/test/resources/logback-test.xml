<configuration>
  <!-- The log of every module's tests; the program's own is io.polarj.server.log.LogSetup. -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24} - %msg%n</pattern></encoder>
  </appender>
  <logger name="org.apache.calcite" level="ERROR"/>
  <logger name="org.apache.ratis" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>
  <root level="${POLARJ_LOG_LEVEL:-WARN}"><appender-ref ref="STDERR"/></root>
</configuration>
