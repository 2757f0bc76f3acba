package io.fencegate.verification.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.fencegate.client.broken.UsesAeronInternals;
import io.fencegate.cluster.aeron.ClusterInternals;
import io.fencegate.transport.driver.DriverInternals;
import io.fencegate.transport.driver.PrivateMembers;
import io.fencegate.transport.driver.UdpOffload;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Shipped code uses Aeron's internals only inside the two boundaries. Bytecode does not show inlined constants, nor a
 * message that one method reads and another matches.
 */
class AeronBoundaryTest {
    private static final Pattern BOUNDARIES =
            Pattern.compile("io\\.fencegate\\.(?:transport\\.driver|cluster\\.aeron)\\..*");
    private static final Pattern NOT_SHIPPED =
            Pattern.compile("io\\.fencegate\\.(?:benchmarks|harness|testsupport|verification)\\..*");

    /** The driver's parts, the cluster's and the archive's messages and checksums, and the client's log buffers. */
    private static final Pattern INTERNAL_TYPES = Pattern.compile("io\\.aeron\\.(?:"
            + "driver\\..*|protocol\\..*|command\\..*|(?:cluster|archive)\\.codecs\\..*|archive\\.checksum\\..*"
            + "|cluster\\.client\\.ClusterEvent|LogBuffers)");

    /** Of those, what an application needs to launch a driver, read its counters or implement a service. */
    private static final Pattern PUBLIC_TYPES = Pattern.compile("io\\.aeron\\.(?:"
            + "driver\\.(?:MediaDriver(?:\\$Context)?|Configuration|ThreadingMode|NameResolver|exceptions\\..*"
            + "|status\\.SystemCounterDescriptor)|cluster\\.codecs\\.CloseReason|archive\\.checksum\\.Checksum)");

    private static final Pattern INTERNAL_CALLS = Pattern.compile("java\\.lang\\.StackWalker\\..*"
            + "|java\\.lang\\.StackTraceElement\\.get(?:Class|Method)Name"
            + "|io\\.aeron\\..*\\.asyncExecutor\\w*");

    private static final Pattern PRIVATE_ACCESS = Pattern.compile("java\\.lang\\.Class\\.getDeclared\\w+"
            + "|java\\.lang\\.reflect\\.\\w+\\.(?:setAccessible|trySetAccessible)"
            + "|java\\.lang\\.invoke\\.MethodHandles\\.privateLookupIn");

    /** Bytecode does not show the target of reflection. These classes use it on the JDK, pgjdbc or Fencegate's classes. */
    private static final Set<String> REFLECTING_ON_OTHERS =
            Set.of("JvmSetup", "PostgresDriverGuard", "Preloader", "UserCommand");

    private static final Pattern TEXT_MATCHES = Pattern.compile(
            "java\\.lang\\.String\\.(?:contains|startsWith|endsWith|matches|indexOf|equals|equalsIgnoreCase)"
                    + "|java\\.util\\.regex\\.Pattern\\.(?:matcher|matches)");

    @Test
    void shippedCodeUsesAeronsInternalsOnlyInsideTheBoundaries() {
        final List<String> uses = ArchitectureTest.CLASSES.stream()
                .filter(type -> !matches(NOT_SHIPPED, type.getName()) && !matches(BOUNDARIES, type.getName()))
                .flatMap(type -> internalUsesOf(type).stream())
                .toList();

        assertTrue(uses.isEmpty(), () -> "move these behind a boundary:\n" + String.join("\n", uses));
    }

    /** {@link UdpOffload} reflects only on the JDK. */
    @Test
    void oneClassInEachBoundaryHoldsAllAccessToPrivateMembers() {
        assertEquals(
                Set.of(PrivateMembers.class.getName(), UdpOffload.class.getName()),
                shippedClassesThatAccess(
                        access -> matches(BOUNDARIES, access.getOriginOwner().getName())
                                && matches(PRIVATE_ACCESS, targetOf(access))));
        assertEquals(
                Set.of(
                        PrivateMembers.class.getName(),
                        DriverInternals.class.getName(),
                        ClusterInternals.class.getName()),
                shippedClassesThatAccess(access -> access.getTargetOwner().isEquivalentTo(PrivateMembers.class)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "extends class <io.aeron.driver.media.SendChannelEndpoint>",
                "Class.getDeclaredField(",
                "MethodHandles.privateLookupIn(",
                "StackWalker.walk(",
                "StackTraceElement.getMethodName(",
                "io.aeron.cluster.codecs.RequestVoteEncoder",
                "Context.asyncExecutorThreadFactory(",
                "isTimeout(io.aeron.exceptions.AeronException)> matches"
            })
    void eachKindOfUseIsNoticed(final String use) {
        final List<String> uses = internalUsesOf(new ClassFileImporter().importClass(UsesAeronInternals.class));

        assertTrue(uses.stream().anyMatch(found -> found.contains(use)), uses::toString);
    }

    private static Set<String> shippedClassesThatAccess(final Predicate<JavaAccess<?>> condition) {
        return ArchitectureTest.CLASSES.stream()
                .filter(type -> !matches(NOT_SHIPPED, type.getName()))
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(condition))
                .map(JavaClass::getName)
                .collect(Collectors.toSet());
    }

    private static List<String> internalUsesOf(final JavaClass type) {
        final List<String> uses = new ArrayList<>();
        boolean usesAeron = false;
        for (final Dependency dependency : type.getDirectDependenciesFromSelf()) {
            final String target =
                    dependency.getTargetClass().getBaseComponentType().getName();
            usesAeron |= target.startsWith("io.aeron.");
            if (matches(INTERNAL_TYPES, target) && !matches(PUBLIC_TYPES, target)) {
                uses.add(dependency.getDescription());
            }
        }
        final boolean mayReflect = !usesAeron && REFLECTING_ON_OTHERS.contains(type.getSimpleName());
        for (final JavaAccess<?> access : type.getAccessesFromSelf()) {
            if (matches(INTERNAL_CALLS, targetOf(access)) || !mayReflect && matches(PRIVATE_ACCESS, targetOf(access))) {
                uses.add(access.getDescription());
            }
        }
        for (final JavaCodeUnit method : type.getCodeUnits()) {
            if (usesAeron && matchesAnErrorText(method)) {
                uses.add(method.getDescription() + " matches the text of an exception");
            }
        }
        return uses;
    }

    private static boolean matchesAnErrorText(final JavaCodeUnit method) {
        final List<String> targets = method.getAccessesFromSelf().stream()
                .map(AeronBoundaryTest::targetOf)
                .toList();
        return targets.stream().anyMatch(target -> target.endsWith(".getMessage"))
                && targets.stream().anyMatch(target -> matches(TEXT_MATCHES, target));
    }

    private static String targetOf(final JavaAccess<?> access) {
        return access.getTargetOwner().getName() + "." + access.getName();
    }

    private static boolean matches(final Pattern pattern, final String name) {
        return pattern.matcher(name).matches();
    }
}
