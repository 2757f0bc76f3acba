package io.fencegate.verification.architecture;

import static com.tngtech.archunit.lang.conditions.ArchConditions.dependOnClassesThat;
import static com.tngtech.archunit.lang.conditions.ArchConditions.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Rules over class files: the dependencies of modules, deterministic code, and no cycles of packages. */
final class ArchitectureRules {
    private static final String ROOT = "io.fencegate.";

    /** Each module, and the packages of other modules that it may name. */
    static final Map<String, Set<String>> MODULES = new TreeMap<>(Map.ofEntries(
            Map.entry("bom", Set.of()),
            Map.entry("codecs", Set.of()),
            Map.entry("transport", Set.of()),
            Map.entry("core", Set.of()),
            Map.entry("tuning", Set.of()),
            Map.entry("testsupport", Set.of()),
            Map.entry("harness", Set.of()),
            Map.entry("clienttests", Set.of()),
            Map.entry("journal", Set.of("core.hash", "codecs")),
            Map.entry("cluster", Set.of("core", "codecs", "transport")),
            Map.entry("sequencer", Set.of("core", "codecs", "transport", "cluster")),
            Map.entry("storage", Set.of("core", "journal", "codecs", "transport")),
            Map.entry("replica", Set.of("core", "journal", "codecs", "transport", "storage", "cluster")),
            Map.entry(
                    "client",
                    Set.of("core.access", "core.grant", "core.login", "core.registry", "codecs", "transport")),
            Map.entry("zookeeper", Set.of("core.grant", "client")),
            Map.entry("etcd", Set.of("core.grant", "client")),
            Map.entry("micrometer", Set.of("core.grant", "client")),
            Map.entry("shedlock", Set.of("core.grant", "client")),
            Map.entry("jdbc", Set.of("core.grant", "client")),
            Map.entry("spring", Set.of("core.grant", "client", "jdbc", "micrometer", "shedlock", "testkit")),
            Map.entry(
                    "proxy",
                    Set.of(
                            "core.access",
                            "core.grant",
                            "core.lease.command",
                            "core.login",
                            "codecs",
                            "transport",
                            "client")),
            Map.entry(
                    "assembly",
                    Set.of(
                            "core",
                            "codecs",
                            "transport",
                            "journal",
                            "cluster",
                            "sequencer",
                            "storage",
                            "replica",
                            "client",
                            "tuning")),
            Map.entry("testkit", Set.of("core", "codecs.internal", "journal", "client", "assembly")),
            Map.entry(
                    "app",
                    Set.of(
                            "core",
                            "codecs",
                            "transport",
                            "journal",
                            "cluster",
                            "sequencer",
                            "storage",
                            "replica",
                            "client",
                            "proxy",
                            "tuning",
                            "assembly")),
            Map.entry(
                    "benchmarks",
                    Set.of(
                            "core",
                            "codecs",
                            "transport",
                            "journal",
                            "cluster",
                            "sequencer",
                            "storage",
                            "replica",
                            "client",
                            "tuning",
                            "assembly",
                            "app",
                            "harness")),
            Map.entry(
                    "verification",
                    Set.of(
                            "core",
                            "codecs",
                            "transport",
                            "journal",
                            "cluster",
                            "sequencer",
                            "storage",
                            "replica",
                            "client",
                            "tuning",
                            "assembly",
                            "app",
                            "shedlock",
                            "harness"))));

    /** The packages of state machines, whose results depend only on their arguments. */
    static final List<String> PURE = List.of(
            "codecs.packed",
            "core",
            "storage.session",
            "storage.flow",
            "storage.fetch",
            "storage.recovery",
            "client.session",
            "journal.recovery",
            "cluster.rules",
            "replica.state");

    /** What pure code may name: values, collections, and memory. Everything else needs a port. */
    private static final Pattern PLAIN =
            Pattern.compile("java\\.lang\\.(?:annotation\\.|invoke\\.|runtime\\.)?\\w+(?:\\$\\w+)?"
                    + "|java\\.util\\.\\w+(?:\\$\\w+)?"
                    + "|java\\.util\\.(?:function|stream)\\.\\w+"
                    + "|java\\.nio\\.(?:ByteBuffer|ByteOrder|MappedByteBuffer)"
                    + "|java\\.util\\.concurrent\\.TimeUnit"
                    + "|java\\.util\\.zip\\.(?:CRC32|CRC32C|Checksum)"
                    + "|org\\.agrona\\.\\w+"
                    + "|org\\.agrona\\.(?:collections|checksum)\\.\\w+(?:\\$\\w+)?"
                    + "|org\\.agrona\\.concurrent\\.UnsafeBuffer"
                    + "|java\\.security\\.(?:MessageDigest|GeneralSecurityException)"
                    + "|javax\\.crypto\\.(?:Mac|KDF|SecretKey|spec\\.(?:SecretKeySpec|HKDFParameterSpec(?:\\$\\w+)?))"
                    + "|java\\.security\\.spec\\.AlgorithmParameterSpec"
                    + "|java\\.nio\\.charset\\.(?:Charset|StandardCharsets)"
                    + "|boolean|byte|short|char|int|long|float|double|void");

    /** Of those, the ones that give access to time, threads, randomness or I/O. */
    private static final Pattern IMPURE = Pattern.compile(
            "java\\.lang\\.(?:Thread|ThreadLocal|ThreadGroup|Runtime|Process|ProcessBuilder|ProcessHandle|ClassLoader)"
                    + "|java\\.util\\.(?:Random|SplittableRandom|UUID|Date|Calendar|GregorianCalendar|Timer|TimerTask"
                    + "|TimeZone|Scanner|ServiceLoader|WeakHashMap)"
                    + "|org\\.agrona\\.(?:IoUtil|SystemUtil|MarkFile|ErrorHandler|CloseHelper|DeadlineTimerWheel)");

    /** Methods of plain types that block or are random. */
    private static final Set<String> BLOCKING_OR_RANDOM = Set.of(
            "java.lang.Math.random",
            "java.lang.StrictMath.random",
            "java.lang.Object.wait",
            "java.util.concurrent.TimeUnit.sleep",
            "java.util.concurrent.TimeUnit.timedJoin",
            "java.util.concurrent.TimeUnit.timedWait",
            "java.util.Collections.shuffle");

    /** Methods of {@link System} that answer the same to everybody at any time. */
    private static final Set<String> TIMELESS = Set.of("arraycopy", "identityHashCode", "lineSeparator");

    private ArchitectureRules() {}

    /** A module names only itself, and what it may know of its neighbours. */
    static ArchRule importsOf(final String module) {
        final Set<String> known = MODULES.get(module);
        final DescribedPredicate<JavaClass> foreign = DescribedPredicate.describe(
                "other modules than " + known,
                target -> target.getPackageName().startsWith(ROOT)
                        && !within(target, module)
                        && known.stream().noneMatch(name -> within(target, name)));
        return classes()
                .that(resideIn(module))
                .should(not(dependOnClassesThat(foreign)))
                .as("imports of " + module + " flow one way")
                .allowEmptyShould(true);
    }

    /** A state machine uses no clock, thread, random source, I/O, logging, Aeron, SBE or Chronicle. */
    static ArchRule purityOf(final String name) {
        return classes()
                .that(resideIn(name))
                .should(namePlainThingsOnly(name))
                .as("deterministic: " + name)
                .allowEmptyShould(true);
    }

    /** Packages of one module do not form a cycle. */
    static ArchRule noCyclesIn(final String module) {
        return slices().matching(ROOT + module + ".(**)")
                .should()
                .beFreeOfCycles()
                .as("no cycles in " + module)
                .allowEmptyShould(true);
    }

    private static ArchCondition<JavaClass> namePlainThingsOnly(final String name) {
        return new ArchCondition<>("name values, collections and memory only") {
            @Override
            public void check(final JavaClass subject, final ConditionEvents events) {
                for (final Dependency dependency : subject.getDirectDependenciesFromSelf()) {
                    final JavaClass target = dependency.getTargetClass().getBaseComponentType();
                    if (!plain(target, name)) {
                        events.add(SimpleConditionEvent.violated(subject, dependency.getDescription()));
                    }
                }
                for (final JavaAccess<?> access : subject.getAccessesFromSelf()) {
                    final String owner = access.getTargetOwner().getName();
                    final boolean system = owner.equals("java.lang.System") && !TIMELESS.contains(access.getName());
                    if (system || isBlockingOrRandom(access)) {
                        events.add(SimpleConditionEvent.violated(subject, access.getDescription()));
                    }
                }
            }
        };
    }

    private static boolean isBlockingOrRandom(final JavaAccess<?> access) {
        return BLOCKING_OR_RANDOM.contains(access.getTargetOwner().getName() + "." + access.getName());
    }

    private static boolean plain(final JavaClass target, final String name) {
        final String type = target.getName();
        if (type.startsWith(ROOT)) {
            // The limits of messages are numbers; the flyweights beside them are SBE. Other pure packages are pure.
            return within(target, name)
                    || PURE.stream().anyMatch(pure -> within(target, pure))
                    || target.getPackageName().equals(ROOT + "codecs");
        }
        return PLAIN.matcher(type).matches() && !IMPURE.matcher(type).matches();
    }

    private static DescribedPredicate<JavaClass> resideIn(final String name) {
        return DescribedPredicate.describe("reside in " + ROOT + name, target -> within(target, name));
    }

    private static boolean within(final JavaClass target, final String name) {
        final String packageName = target.getPackageName();
        final int end = ROOT.length() + name.length();
        return packageName.startsWith(ROOT)
                && packageName.startsWith(name, ROOT.length())
                && (packageName.length() == end || packageName.charAt(end) == '.');
    }
}
