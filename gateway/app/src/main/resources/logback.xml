<?xml version="1.0" encoding="UTF-8"?>
<!-- One line for each message on standard error, without a stack trace. Only servers show INFO. -->
<configuration>
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="STDERR" class="io.fencegate.app.cli.LogAppender"/>
    <logger name="io.fencegate" level="INFO"/>
    <!-- Suppresses Chronicle's start-up messages. -->
    <logger name="net.openhft" level="ERROR"/>
    <!-- It would warn of each closed connection whose client has stopped reading. The proxy counts those. -->
    <logger name="io.netty.handler.ssl.SslHandler" level="ERROR"/>
    <root level="WARN">
        <appender-ref ref="STDERR"/>
    </root>
</configuration>
