package io.fencegate.spring.test;

import io.fencegate.spring.FencegateAutoConfiguration;
import io.fencegate.spring.FencegateIntegrationsAutoConfiguration;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Starts an embedded Fencegate for a Spring test, and provides it as an {@code EmbeddedFencegate} bean. Its address
 * replaces {@code fencegate.url}, wherever that is set. If it cannot start, the test fails.
 *
 * <p>Tests that share an application context share the instance. It stops after the context's other beans.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ImportAutoConfiguration({FencegateAutoConfiguration.class, FencegateIntegrationsAutoConfiguration.class})
public @interface AutoConfigureFencegate {
    /** {@return the number of sequencer nodes: 1, 3 or 5} */
    int nodes() default 1;

    /** {@return parameters to add to the connection string, such as {@code ttl=1s&timeout=2s}} */
    String parameters() default "";
}
