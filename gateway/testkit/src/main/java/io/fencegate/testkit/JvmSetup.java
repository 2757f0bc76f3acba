package io.fencegate.testkit;

import io.fencegate.client.link.JvmFlags;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.agrona.UnsafeApi;

/** Applies the server's JVM options at run time, so that a test needs only the client's one flag. */
final class JvmSetup {
    private static final List<String> PACKAGES =
            List.of("java.util.zip", "java.lang.reflect", "sun.nio.ch", "jdk.internal.ref");
    private static final Map<String, String> PROPERTIES = Map.of(
            "chronicle.analytics.disable",
            "true",
            "chronicle.announcer.disable",
            "true",
            "chronicle.disk.monitor.disable",
            "true",
            "disable.perf.info",
            "true",
            "mappedFile.defaultSyncMode",
            "NONE");

    private JvmSetup() {}

    static void apply() {
        JvmFlags.check();
        PROPERTIES.forEach(System.getProperties()::putIfAbsent);
        for (final String name : PACKAGES) {
            if (!Object.class.getModule().isOpen(name, JvmSetup.class.getModule())) {
                open(name);
            }
        }
    }

    private static void open(final String name) {
        try {
            final Field field = MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP");
            final MethodHandles.Lookup lookup = (MethodHandles.Lookup)
                    UnsafeApi.getReference(UnsafeApi.staticFieldBase(field), UnsafeApi.staticFieldOffset(field));
            lookup.findVirtual(
                            Module.class, "implAddOpensToAllUnnamed", MethodType.methodType(void.class, String.class))
                    .invoke(Object.class.getModule(), name);
        } catch (final Throwable unsupported) {
            final String flags = PACKAGES.stream()
                    .map(each -> "--add-opens=java.base/" + each + "=ALL-UNNAMED")
                    .collect(Collectors.joining(" "));
            throw new IllegalStateException(
                    "On this JVM the test kit also needs the flags " + flags + ".", unsupported);
        }
    }
}
