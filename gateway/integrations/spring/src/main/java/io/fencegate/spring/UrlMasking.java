package io.fencegate.spring;

import io.fencegate.client.connection.ConnectionString;
import java.util.regex.Pattern;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** Masks the secret of a connection string in the {@code env} and {@code configprops} endpoints. */
@ConditionalOnClass(SanitizingFunction.class)
final class UrlMasking {
    private static final Pattern SCHEME = Pattern.compile("fencegate(\\+\\w+)?://");

    @Bean
    SanitizingFunction fencegateUrlMasking() {
        return data ->
                data.getValue() instanceof String text && SCHEME.matcher(text).find() && text.contains("@")
                        ? data.withValue(mask(text))
                        : data;
    }

    private static String mask(final String url) {
        try {
            return ConnectionString.parse(url).toString();
        } catch (final IllegalArgumentException invalid) {
            return SanitizableData.SANITIZED_VALUE;
        }
    }
}
