package io.fencegate.tuning;

import static io.fencegate.tuning.MadeUpHost.JOURNAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the host check says of hosts that tests make up, and that it gets along with this one. */
class DoctorTest {
    private static final Path SHM = Path.of("/dev/shm");

    private final MadeUpHost host = new MadeUpHost();

    @ParameterizedTest
    @ValueSource(strings = {"laptop", "pinned", "server"})
    void findsNothingToMendOnAGoodHost(final String profile) {
        final List<Finding> findings = Doctor.run(host, Profile.named(profile), 1, false, JOURNAL);
        assertEquals(12, findings.size());
        findings.forEach(finding -> assertEquals(Health.OK, finding.health(), finding::toString));
        findings.forEach(finding -> assertEquals("", finding.fix()));
    }

    @Test
    void twoCoresAreEnoughForALaptopAndFailAServer() {
        host.processors(2);
        assertEquals(Health.OK, laptop("cores").health());
        final Finding server = server("cores");
        assertEquals(Health.FAIL, server.health());
        assertTrue(server.found().startsWith("cores=2 spinning=4"), server::found);
        assertTrue(server.fix().contains("laptop"), server::fix);
    }

    @ParameterizedTest
    @CsvSource({"2, 1, WARN, 0", "4, 3, OK, 0-2", "4, '', WARN, 0-2", "8, 7, OK, 0-6", "8, '', WARN, 0-6"})
    void aClusterHostNeedsOneIsolatedCoreAndSeveralOthers(
            final int cpus, final String isolated, final Health health, final String others) {
        host.processors(cpus).text("/sys/devices/system/cpu/isolated", isolated);

        for (final String profile : List.of("pinned", "server")) {
            final List<Finding> findings =
                    Doctor.run(host, Profile.named(profile).forMember(), 1, true, JOURNAL);

            for (final Finding finding : findings) {
                assertEquals(finding.check().equals("cores") ? health : Health.OK, finding.health(), finding::toString);
            }
            final String layout = "eventLoop=" + (cpus - 1) + " others=" + others + " ";
            assertTrue(findings.get(1).found().startsWith(layout), findings::toString);
            if (health == Health.WARN) {
                assertEquals(
                        "fencegate plan --profile " + profile + " --members HOSTS",
                        findings.get(1).fix());
            }
        }
    }

    @Test
    void aCpuQuotaOfAnyAncestorWarnsOnlyUnderASpinningProfile() {
        host.text("/proc/self/cgroup", "0::/a/b").text("/sys/fs/cgroup/a/b/cpu.max", "max 100000");
        assertEquals(Health.OK, server("cpu-quota").health());

        host.text("/sys/fs/cgroup/a/cpu.max", "150000 100000");
        assertEquals(Health.WARN, server("cpu-quota").health());
        assertEquals("quota=1.50 cores", server("cpu-quota").found());
        assertEquals(Health.OK, laptop("cpu-quota").health());
    }

    @Test
    void aCpuQuotaOfCgroupVersion1IsFound() {
        host.text("/proc/self/cgroup", "4:cpu,cpuacct:/docker/1")
                .text("/sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000");
        host.text("/sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1");
        final ProcessorChecks pinned = new ProcessorChecks(host, Profile.named("pinned"));
        assertEquals(Health.OK, pinned.cpuQuota().health());

        host.text("/sys/fs/cgroup/cpu/cpu.cfs_quota_us", "50000");
        assertEquals(Health.WARN, pinned.cpuQuota().health());
    }

    @Test
    void thePinnedProfileNeedsTwoCores() {
        final Profile pinned = Profile.named("pinned");
        assertEquals(
                Health.WARN,
                new ProcessorChecks(host.processors(2), pinned).cores(1, false).health());
        assertEquals(
                Health.FAIL,
                new ProcessorChecks(host.processors(1), pinned).cores(1, false).health());
    }

    @Test
    void threePinnedMembersOnOneHostNeedFourCores() {
        final Profile pinned = Profile.named("pinned");
        final Finding enough = new ProcessorChecks(host, pinned).cores(3, false);
        assertEquals(Health.OK, enough.health());
        assertTrue(enough.found().startsWith("eventLoop=7,6,5 "), enough::found);

        final Finding tooFew = new ProcessorChecks(host.processors(3), pinned).cores(3, false);
        assertEquals(Health.FAIL, tooFew.health());
        assertTrue(tooFew.found().contains("4 usable cores"), tooFew::found);
    }

    @Test
    void oneCoreIsToBeMendedForALaptop() {
        host.processors(1);
        assertEquals(Health.WARN, laptop("cores").health());
    }

    @Test
    void pinnedCoresWantToBeIsolated() {
        host.text("/sys/devices/system/cpu/isolated", "");
        final Finding cores = server("cores");
        assertEquals(Health.WARN, cores.health());
        assertTrue(cores.fix().contains("isolcpus=2,3,4,5,6 "), cores::fix);
        host.text("/sys/devices/system/cpu/online", "0-2,4-15");
        assertEquals(Health.FAIL, server("cores").health());
    }

    @Test
    void coresThatAreIsolatedCountThoughTheJvmDoesNotSeeThem() {
        host.processors(8)
                .text("/sys/devices/system/cpu/isolated", "2-6")
                .text("/proc/self/status", "Name:\tjava\nCpus_allowed_list:\t0-1,7\nMems_allowed_list:\t0")
                .processorsOfTheJvm(3);
        final Finding cores = server("cores");
        assertEquals(Health.OK, cores.health(), cores::toString);
        assertTrue(cores.found().startsWith("cores=8 spinning=4"), cores::found);
    }

    @Test
    void aPowerSavingCoreSlowsAServerOnly() {
        host.text("/sys/devices/system/cpu/cpu0/cpufreq/scaling_governor", "powersave");
        assertEquals(Health.OK, laptop("governor").health());
        assertEquals(Health.WARN, server("governor").health());
        host.without("/sys/devices/system/cpu/cpu0/cpufreq/scaling_governor");
        assertEquals(Health.OK, server("governor").health());
    }

    @Test
    void aClockThatIsASystemCallIsSlow() {
        host.text("/sys/devices/system/clocksource/clocksource0/current_clocksource", "hpet");
        final Finding clock = laptop("clock-source");
        assertEquals(Health.WARN, clock.health());
        assertTrue(clock.fix().startsWith("echo tsc >"), clock::fix);
    }

    @Test
    void hugePagesBehindOurBackPauseUs() {
        host.text("/sys/kernel/mm/transparent_hugepage/enabled", "[always] madvise never");
        assertEquals(Health.WARN, laptop("huge-pages").health());
        host.without("/sys/kernel/mm/transparent_hugepage/enabled");
        assertEquals(Health.OK, laptop("huge-pages").health());
    }

    @Test
    void swapMattersOnlyWhereThereIsSome() {
        host.text("/proc/meminfo", "SwapTotal:   2097148 kB");
        assertEquals(Health.WARN, laptop("swap").health());
        host.text("/proc/sys/vm/swappiness", "1");
        assertEquals(Health.OK, laptop("swap").health());
    }

    @Test
    void dirtyPagesByTheGigabyteStopAServer() {
        host.text("/proc/sys/vm/dirty_background_bytes", "0");
        host.text("/proc/sys/vm/dirty_background_ratio", "10");
        assertEquals(Health.WARN, server("write-back").health());
        assertEquals(Health.OK, laptop("write-back").health());
    }

    @Test
    void aContainersSharedMemoryIsTooSmall() {
        host.volume(SHM, new HostInfo.Volume("tmpfs", 64 << 20, 60 << 20));
        assertEquals(Health.WARN, laptop("shared-memory").health());
        host.volume(SHM, new HostInfo.Volume("tmpfs", 64 << 20, 20 << 20));
        assertEquals(Health.FAIL, laptop("shared-memory").health());
        host.volume(SHM, new HostInfo.Volume("tmpfs", 200 << 20, 200 << 20));
        assertEquals(Health.WARN, laptop("shared-memory").health());
        assertEquals(Health.FAIL, server("shared-memory").health());
        assertTrue(server("shared-memory").fix().contains("size=4g"));
    }

    @Test
    void aDirectoryIsNoSharedMemory() {
        host.volume(SHM, new HostInfo.Volume("ext4", 8L << 30, 8L << 30));
        assertEquals(Health.FAIL, laptop("shared-memory").health());
    }

    @Test
    void theKernelsDefaultSocketBuffersAreEnoughForALaptop() {
        host.text("/proc/sys/net/core/rmem_max", "212992").text("/proc/sys/net/core/wmem_max", "212992");
        assertEquals(Health.OK, laptop("socket-buffers").health());
        final Finding server = server("socket-buffers");
        assertEquals(Health.FAIL, server.health());
        assertEquals("sysctl -w net.core.rmem_max=2097152 net.core.wmem_max=2097152", server.fix());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nfs4", "cifs", "9p", "fuse.sshfs"})
    void aNetworkDiskIsNoPlaceForAJournal(final String type) {
        host.volume(JOURNAL, new HostInfo.Volume(type, 500L << 30, 400L << 30));
        assertEquals(Health.FAIL, laptop("journal").health());
    }

    @ParameterizedTest
    @ValueSource(strings = {"btrfs", "zfs", "bcachefs"})
    void aCopyOnWriteFileSystemIsNamed(final String type) {
        host.volume(JOURNAL, new HostInfo.Volume(type, 500L << 30, 400L << 30));
        assertEquals(Health.WARN, laptop("journal").health());
        assertTrue(laptop("journal").toString().contains("copy-on-write"));
        host.volume(JOURNAL, new HostInfo.Volume(type, 500L << 30, 1L << 20));
        assertEquals(Health.FAIL, laptop("journal").health());
    }

    @Test
    void aJournalInMemoryForgetsFences() {
        host.volume(JOURNAL, new HostInfo.Volume("tmpfs", 500L << 30, 400L << 30));
        assertEquals(Health.WARN, laptop("journal").health());
    }

    @Test
    void aFullDiskRefusesWrites() {
        host.volume(JOURNAL, new HostInfo.Volume("ext4", 500L << 30, 900L << 20));
        assertEquals(Health.WARN, laptop("journal").health());
        assertEquals(Health.FAIL, server("journal").health());
        host.volume(JOURNAL, new HostInfo.Volume("ext4", 500L << 30, 5L << 30));
        assertEquals(Health.OK, laptop("journal").health());
        assertEquals(Health.WARN, server("journal").health());
    }

    @Test
    void eachMissingFlagIsNamed() {
        host.closed("jdk.internal.misc").withoutProperty("chronicle.analytics.disable");
        final Finding jvm = laptop("jvm");
        assertEquals(Health.FAIL, jvm.health());
        assertTrue(jvm.found().contains("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"), jvm::found);
        assertTrue(jvm.found().contains("-Dchronicle.analytics.disable=true"), jvm::found);
        assertFalse(jvm.found().contains("java.util.zip"), jvm::found);
    }

    @Test
    void checksThisMachine(@TempDir final Path directory) {
        final List<Finding> findings = Doctor.run(Profile.named("laptop"), 1, directory.resolve("not/yet/there"));
        assertEquals(12, findings.size());
        final Finding jvm = findings.get(0);
        assertEquals(Health.OK, jvm.health(), "tests run with tuning/jvm/required.args: " + jvm);
        for (final Finding finding : findings) {
            assertFalse(finding.found().isBlank(), finding::toString);
            assertFalse(finding.why().isBlank(), finding::toString);
            assertEquals(finding.health() == Health.OK, finding.fix().isEmpty(), finding::toString);
        }
    }

    private Finding laptop(final String check) {
        return find("laptop", check);
    }

    private Finding server(final String check) {
        return find("server", check);
    }

    private Finding find(final String profile, final String check) {
        return Doctor.run(host, Profile.named(profile), 1, false, JOURNAL).stream()
                .filter(finding -> finding.check().equals(check))
                .findFirst()
                .orElseThrow();
    }
}
