package io.fencegate.spring.test;

import java.util.List;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.ClassUtils;

/** Finds {@link AutoConfigureFencegate}. Spring loads it for every test, so it must work without the test kit. */
final class EmbeddedCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(
            final Class<?> test, final List<ContextConfigurationAttributes> attributes) {
        final AutoConfigureFencegate annotation =
                TestContextAnnotationUtils.findMergedAnnotation(test, AutoConfigureFencegate.class);
        if (annotation == null) {
            return null;
        }
        if (!ClassUtils.isPresent("io.fencegate.testkit.EmbeddedFencegate", test.getClassLoader())) {
            throw new IllegalStateException(
                    "@AutoConfigureFencegate needs the test dependency io.fencegate:fencegate-testkit.");
        }
        return new EmbeddedCustomizer(annotation.nodes(), annotation.parameters());
    }
}
