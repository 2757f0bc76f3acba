package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The fat jar in its own process, started without JVM flags. Its output is in target/NAME.log. */
final class Instance implements AutoCloseable {
    private final Path log;
    private final Process process;

    Instance(String name, String url) throws IOException {
        log = Path.of("target", name + ".log");
        var builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-jar",
                "target/shop.jar",
                "--spring.profiles.active=ticks",
                "--spring.main.web-application-type=none",
                "--report.cron=-");
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        builder.environment().put("FENCEGATE_URL", url);
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    void send(String command) throws IOException {
        process.getOutputStream().write((command + "\n").getBytes());
        process.getOutputStream().flush();
    }

    List<String> output() throws IOException {
        return Files.readAllLines(log);
    }

    void awaitLine(String line) {
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(output()).contains(line));
    }

    void signal(String name) throws Exception {
        var kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid());
        assertThat(kill.start().waitFor()).isZero();
    }

    @Override
    public void close() throws Exception {
        if (process.isAlive()) {
            signal("CONT");
            signal("TERM");
            boolean hasStopped = process.waitFor(1, TimeUnit.MINUTES);
            process.destroyForcibly();
            assertThat(hasStopped).as("stopped after SIGTERM").isTrue();
        }
    }
}
