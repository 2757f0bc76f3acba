package io.fencegate.spring.test;

import io.fencegate.spring.FencegateProperties;
import io.fencegate.testkit.EmbeddedFencegate;
import java.util.Map;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/** Starts an embedded Fencegate for one context. Its components are part of the key of Spring's context cache. */
record EmbeddedCustomizer(int nodes, String parameters) implements ContextCustomizer {
    private static final String NAME = "embeddedFencegate";

    @Override
    public void customizeContext(
            final ConfigurableApplicationContext context, final MergedContextConfiguration configuration) {
        final DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
        final EmbeddedFencegate fencegate = EmbeddedFencegate.start(nodes);
        beans.registerSingleton(NAME, fencegate);
        // Registered first, so destroyed last.
        beans.registerDisposableBean(NAME, fencegate::close);

        final String url = parameters.isEmpty() ? fencegate.url() : fencegate.url() + "&" + parameters;
        final MapPropertySource source = new MapPropertySource(NAME, Map.of("fencegate.url", url));
        final MutablePropertySources sources = context.getEnvironment().getPropertySources();
        sources.addFirst(source);
        // Dynamic properties are added later, and would rank higher.
        beans.addBeanPostProcessor(new InstantiationAwareBeanPostProcessor() {
            @Override
            public Object postProcessBeforeInstantiation(final Class<?> type, final String name) {
                if (sources.precedenceOf(source) != 0) {
                    sources.addFirst(source);
                }
                return null;
            }

            @Override
            public Object postProcessAfterInitialization(final Object bean, final String name) {
                if (bean instanceof FencegateProperties properties) {
                    properties.setUrl(url);
                }
                return bean;
            }
        });
    }
}
