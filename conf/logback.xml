<?xml version="1.0" encoding="UTF-8"?>
<!--
  Server logging. bin/zkServer.sh sets the properties from ZOO_LOG4J_PROP (level and targets), ZOO_LOG_DIR and
  ZOO_LOG_FILE: ZOO_LOG4J_PROP=DEBUG,CONSOLE logs everything from DEBUG up to the console and writes no file.
  The properties below match Apache ZooKeeper's logback.xml. Edit them here, or set them as system properties:
  JVMFLAGS=-Dzookeeper.console.threshold=WARN
-->
<configuration>
  <!-- Suppresses Logback's own status messages. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>

  <property name="zookeeper.log.dir" value="${zookeeper.log.dir:-.}"/>
  <property name="zookeeper.log.file" value="${zookeeper.log.file:-zookeeper.log}"/>
  <!-- Each appender discards events below its threshold. -->
  <property name="zookeeper.console.threshold" value="${zookeeper.console.threshold:-ALL}"/>
  <property name="zookeeper.log.threshold" value="${zookeeper.log.threshold:-ALL}"/>
  <!-- The oldest file is deleted. -->
  <property name="zookeeper.log.maxfilesize" value="${zookeeper.log.maxfilesize:-64MB}"/>
  <property name="zookeeper.log.maxbackupindex" value="${zookeeper.log.maxbackupindex:-10}"/>
  <property name="pattern" value="%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n"/>

  <appender name="NONE" class="ch.qos.logback.core.helpers.NOPAppender"/>

  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>${pattern}</pattern>
    </encoder>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${zookeeper.console.threshold}</level>
    </filter>
  </appender>

  <appender name="ROLLINGFILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${zookeeper.log.dir}/${zookeeper.log.file}</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${zookeeper.log.dir}/${zookeeper.log.file}.%i</fileNamePattern>
      <minIndex>1</minIndex>
      <maxIndex>${zookeeper.log.maxbackupindex}</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>${zookeeper.log.maxfilesize}</maxFileSize>
    </triggeringPolicy>
    <encoder>
      <pattern>${pattern}</pattern>
    </encoder>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${zookeeper.log.threshold}</level>
    </filter>
  </appender>

  <!--
    The audit log (audit.enable=true in zoo.cfg) is written to the main log unless it has its own appender, for example:

  <appender name="RFAAUDIT" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${zookeeper.log.dir}/zookeeper_audit.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${zookeeper.log.dir}/zookeeper_audit.log.%i</fileNamePattern>
      <minIndex>1</minIndex>
      <maxIndex>10</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>64MB</maxFileSize>
    </triggeringPolicy>
    <encoder>
      <pattern>%d{ISO8601} %p %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.zookeeper.audit.Slf4jAuditLogger" level="INFO" additivity="false">
    <appender-ref ref="RFAAUDIT"/>
  </logger>
  -->

  <!-- Netty logs its configuration verbosely at DEBUG; only its warnings and errors are useful. -->
  <logger name="io.netty" level="INFO"/>

  <root level="${zookit.log.level:-INFO}">
    <appender-ref ref="${zookit.log.console:-CONSOLE}"/>
    <appender-ref ref="${zookit.log.rolling:-NONE}"/>
  </root>
</configuration>
