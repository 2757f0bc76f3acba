package io.fencegate.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The syntax and errors of connection strings. */
class ConnectionStringTest {

    @ParameterizedTest
    @CsvSource({"1h30m, 5400000", "1.5s, 1500", "10%20min, 600000", "1D, 86400000", "PT0.25S, 250"})
    void readsDurationsAsTheCommandLineDoes(final String text, final long ms) {
        final ConnectionString url = ConnectionString.parse("fencegate://a?ttl=" + text + "&timeout=" + text);
        assertEquals(Optional.of(Duration.ofMillis(ms)), url.ttl());
        assertEquals(url.ttl(), url.timeout());
    }

    @Test
    void appliesDefaultPorts() throws Exception {
        final ConnectionString url = ConnectionString.parse("fencegate://a,b:9000,[::1]/?gateway=gw&ttl=2m");
        assertEquals(Optional.of("0=a:13110,1=b:9000,2=[::1]:13110"), url.sequencerEndpoints());
        assertEquals(Optional.of("aeron:udp?endpoint=gw:13140|control=gw:13141"), url.gatewayChannel());
        assertEquals(Optional.of(Duration.ofMinutes(2)), url.ttl());

        assertEquals(
                Optional.of("aeron:udp?endpoint=[::1]:7|control=[::1]:5"),
                ConnectionString.parse("fencegate:local?gateway=[::1]:7/5").gatewayChannel());
        assertEquals(
                Optional.of("aeron:udp?endpoint=a:13140|control=a:13141,aeron:udp?endpoint=b:7|control=b:8"),
                ConnectionString.parse("fencegate:local?gateway=a,b:7").gatewayChannel());
    }

    @Test
    void namesProxies() {
        final ConnectionString url =
                ConnectionString.parse("fencegate+tls://app:hunter2hunter2@a,[::1]:9/?ca=c%2Ba.pem");
        assertEquals(
                "fencegate+tls://a:7379,[::1]:9", url.proxies().orElseThrow().toString());
        assertEquals(Path.of("c+a.pem"), url.proxies().orElseThrow().authorities());
        assertEquals(Optional.empty(), url.sequencerEndpoints());
        assertEquals("fencegate+tls://app:***@a,[::1]:9/?ca=c%2Ba.pem", url.toString());
    }

    @Test
    void hidesTheSecret() throws Exception {
        assertEquals(
                "fencegate://app:***@a?ttl=1s",
                ConnectionString.parse("fencegate://app:hunter2@/:hunter2@a?ttl=1s")
                        .toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fencgate://app:hunter2hunter2@a | must start with",
                "fencegate:// | node 0 must be HOST",
                "fencegate://a,,b | node 1 must be HOST",
                "fencegate://::1 | in brackets",
                "fencegate://a:65536 | from 1 to 65535",
                "fencegate://a,a | given twice",
                "fencegate://a?gatway=b | unknown parameter 'gatway'",
                "fencegate://a?ttl=1s&ttl=2s | is given twice",
                "fencegate://a?ttl=5 | ttl=5 must be",
                "fencegate://a?ttl=25h | to 24h",
                "fencegate://a?ttl | has no value",
                "fencegate://a?gateway=b,c,b | given twice",
                "fencegate://a?gateway=b,ipc | cannot hold ipc",
                "fencegate://a?gateway=ipc | needs aeron-dir",
                "fencegate+tls:// | proxy 0 must be HOST",
                "fencegate+tls://a?gateway=auto | the proxy knows the servers",
                "fencegate+tls://a?key=b | needs cert",
                "fencegate+tcp://a?ca=b | applies only to fencegate+tls",
                "fencegate://a?ca=b | applies only to fencegate+tls",
                "fencegate://a?dir=b | applies only to",
                "fencegate://a?signature=required | needs name:secret",
                "fencegate://a?password=hunter2 | unknown parameter",
                "fencegate://app:hunter2 | must be a number",
                "fencegate://hunter2@a | name:secret@",
                "fencegate://app:x?hunter2@a | %3F",
                "fencegate://app:hunter2%hunter2@a | percent escape"
            })
    void namesTheMistakeWithoutTheSecret(final String text, final String expected) {
        final String message = assertThrows(IllegalArgumentException.class, () -> ConnectionString.parse(text))
                .getMessage();
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("hunter2"), message);
    }
}
