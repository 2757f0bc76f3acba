package io.fencegate.testkit;

import io.fencegate.client.connection.FencegateConnection;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit extension that supplies {@link EmbeddedFencegate} and {@link FencegateConnection} parameters.
 *
 * <p>A test class and its nested classes share one instance, which starts at first use. Each connection parameter is a
 * new holder. It is closed after the test, or after the class if a constructor or {@code @BeforeAll} method took it.
 */
public final class FencegateExtension implements ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(FencegateExtension.class);

    /** Creates the extension. */
    public FencegateExtension() {}

    @Override
    public boolean supportsParameter(final ParameterContext parameter, final ExtensionContext context) {
        final Class<?> type = parameter.getParameter().getType();
        return type == EmbeddedFencegate.class || type == FencegateConnection.class;
    }

    @Override
    public Object resolveParameter(final ParameterContext parameter, final ExtensionContext context) {
        final EmbeddedFencegate fencegate = outermostClass(context)
                .getStore(NAMESPACE)
                .computeIfAbsent(EmbeddedFencegate.class, _ -> EmbeddedFencegate.start(), EmbeddedFencegate.class);
        if (parameter.getParameter().getType() == EmbeddedFencegate.class) {
            return fencegate;
        }
        final FencegateConnection connection = FencegateConnection.connect(fencegate.url());
        // A failed write under a lock that the test left open must not fail its clean-up.
        context.getStore(NAMESPACE).put(connection, (AutoCloseable) () -> CloseHelper.quietClose(connection));
        return connection;
    }

    private static ExtensionContext outermostClass(final ExtensionContext context) {
        return context.getParent()
                .filter(parent -> parent.getTestClass().isPresent())
                .map(FencegateExtension::outermostClass)
                .orElse(context);
    }
}
