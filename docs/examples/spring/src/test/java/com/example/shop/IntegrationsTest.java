package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.spring.FencegateLockRegistry;
import io.fencegate.spring.test.AutoConfigureFencegate;
import io.fencegate.testkit.EmbeddedFencegate;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/** The starter with the real actuator, ShedLock and Spring Integration. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "report.cron=* * * * * *",
            "server.tomcat.basedir=target/tomcat",
            "unused.url=fencegate://app:swordfish-swordfish@127.0.0.1:1",
            "management.endpoints.web.exposure.include=health,metrics,env",
            "management.endpoint.env.show-values=always"
        })
@AutoConfigureFencegate(parameters = "ttl=3s")
class IntegrationsTest {
    @Autowired
    EmbeddedFencegate fencegate;

    @Autowired
    FencegateConnection gate;

    @Value("${local.server.port}")
    int port;

    @BeforeAll
    static void allowForASlowMachine() {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }

    @Test
    void theScheduledJobAndTheLeaderWrite() {
        await().ignoreExceptions().until(() -> gate.read("report").isPresent());
        await().ignoreExceptions().until(() -> gate.read("dispatcher").isPresent());
    }

    @Test
    void healthFollowsTheConnection() {
        await().untilAsserted(() -> assertThat(get("health/fencegate")).contains("\"UP\"", "\"CONNECTED\""));
        fencegate.stopSequencer();
        await().untilAsserted(() -> assertThat(get("health/fencegate")).contains("\"DOWN\"", "\"DISCONNECTED\""));
        fencegate.restartSequencer();
        await().untilAsserted(() -> assertThat(get("health/fencegate")).contains("\"UP\""));
    }

    @Test
    void metersArePublished() {
        await().untilAsserted(() ->
                assertThat(get("metrics/fencegate.client.locks.held")).containsPattern("\"value\":[1-9]"));
    }

    @Test
    void theEnvironmentEndpointMasksTheSecret() throws Exception {
        assertThat(get("env/unused.url")).contains("app:***@").doesNotContain("swordfish");
    }

    @Test
    void theRegistryIsFoundByItsInterface(@Autowired ApplicationContext context) {
        var type = ResolvableType.forClass(LockRegistry.class);
        assertThat(context.getBeanProvider(type).getObject()).isInstanceOf(FencegateLockRegistry.class);
    }

    @Test
    void aLockIsADistributedLock(@Autowired RenewableLockRegistry<DistributedLock> locks) {
        DistributedLock lock = locks.obtain("timed");
        lock.lock(Duration.ofHours(1));
        locks.renewLock("timed", Duration.ofHours(1));
        fencegate.expireLease("timed");
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
    }

    @Test
    void springIntegrationElectsALeaderOnTheRegistry(
            @Autowired FencegateLockRegistry locks, @Autowired ApplicationContext context) {
        var initiator = new LockRegistryLeaderInitiator(locks, new DefaultCandidate("one", "poller"));
        initiator.setApplicationEventPublisher(context);
        initiator.start();
        try {
            await().until(() -> initiator.getContext().isLeader());
            long first = gate.election("poller").leader().orElseThrow().token();
            fencegate.expireLease("poller");
            await().until(() -> gate.election("poller")
                    .leader()
                    .filter(next -> next.token() > first)
                    .isPresent());
        } finally {
            initiator.stop();
        }
        await().until(() -> gate.election("poller").leader().isEmpty());
    }

    private String get(String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + path));
        return HttpClient.newHttpClient()
                .send(request.build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
