package io.fencegate.spring.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.testkit.EmbeddedFencegate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistrar;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** No other source of the URL outranks the embedded server. */
@Tag("system")
@SpringJUnitConfig
@DirtiesContext
@TestPropertySource(properties = "fencegate.url=inlined")
@AutoConfigureFencegate(parameters = "ttl=1h")
class AutoConfigureFencegateTest {
    /** Sets the URL as late as Spring allows, and then reads it. */
    @Configuration(proxyBeanMethods = false)
    static class Application {
        @Bean
        DynamicPropertyRegistrar registrar() {
            return registry -> registry.add("fencegate.url", () -> "registered");
        }

        @Bean
        StringBuilder injected(@Value("${fencegate.url}") final String url) {
            return new StringBuilder(url);
        }
    }

    @DynamicPropertySource
    static void properties(final DynamicPropertyRegistry registry) {
        registry.add("fencegate.url", () -> "dynamic");
    }

    @Test
    void theEmbeddedServerReplacesEveryOtherUrl(
            @Autowired final EmbeddedFencegate fencegate,
            @Autowired final FencegateConnection gate,
            @Autowired final StringBuilder injected)
            throws Exception {
        assertEquals(fencegate.url() + "&ttl=1h", injected.toString());
        try (var held = gate.lock("orders").acquire()) {
            assertFalse(fencegate.connect().lock(held.name()).tryLock());
        }
    }
}
