package io.fencegate.client.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An empty directory is a new store only if nothing shows that its volume is missing. The mount tables are files here. */
class MountCheckTest {
    private static final String ROOT = "/dev/vda / ext4 rw 0 0\n";

    @TempDir
    private Path host;

    private Path point;
    private String volume;

    @BeforeEach
    void createHost() throws IOException {
        point = Files.createDirectory(host.resolve("shared volume")).toRealPath();
        volume = "server:/export " + point.toString().replace(" ", "\\040");
        Files.writeString(host.resolve("mounts"), ROOT);
    }

    @Test
    void aStoreThatWasAMountPointIsRefusedWithoutItsVolumeUntilItsRecordIsDeleted() throws IOException {
        mount();
        put(store(point), 2);
        unmount();

        final String message = assertRefused(store(point));

        final Path record = ResourceDirectory.children(host.resolve("records")).get(0);
        assertTrue(message.contains("delete " + record), message);
        Files.delete(record);
        assertEquals(1, put(store(point), 1));
    }

    @Test
    void aProgramThatCannotWriteRecordsRemembersWhileItRuns() throws IOException {
        Files.createFile(host.resolve("records"));
        final FencedFileStore store = store(point);
        mount();
        put(store, 2);
        unmount();

        assertRefused(store);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nfs4 rw,vers=4.2", "nfs rw,noac", "fuse.s3fs rw", "fuse.rclone rw"})
    void aFileSystemThatCannotFenceIsRefusedToHolders(final String typeAndOptions) throws IOException {
        final Path below = Files.createDirectory(point.resolve("store"));
        mount();
        put(store(below), 1);
        Files.writeString(host.resolve("mounts"), ROOT + volume + " " + typeAndOptions + " 0 0\n");

        final String message = assertThrows(FileSystemException.class, () -> put(store(below), 2))
                .getMessage();

        assertTrue(message.contains("cannot shut out a stale holder"), message);
        assertEquals(1, store(below).versions("report").get(0).token());
    }

    @Test
    void aVolumeInFstabMustBeMountedAtOrAboveANewStore() throws IOException {
        Files.writeString(host.resolve("fstab"), "# volumes\n\n  " + volume + "/\tnfs nofail 0 0\n");
        assertRefused(store(point));
        assertRefused(store(Files.createSymbolicLink(host.resolve("link"), point)));
        final Path below = Files.createDirectory(point.resolve("store"));
        assertRefused(store(below));

        mount();

        assertEquals(1, put(store(below), 1));
        assertFalse(Files.exists(host.resolve("records")));
    }

    @Test
    void anOrdinaryDirectoryCanBeEmptiedAndUsedAgain() throws IOException {
        Files.writeString(host.resolve("fstab"), "#" + volume + " nfs defaults 0 0\n");
        final FencedFileStore store = store(point);
        put(store, 2);
        unmount();

        assertEquals(1, put(store, 1));
    }

    @Test
    void aStoreThatWasCopiedOffItsVolumeStillOpens() throws IOException {
        mount();
        put(store(point), 2);
        Files.writeString(host.resolve("mounts"), ROOT);

        assertEquals(2, put(store(point), 2));
        assertEquals(List.of(), store(point).versions("other"));
    }

    @Test
    void anExistingStoreNeedsNoEvidence() throws IOException {
        Files.createDirectory(point.resolve("lost+found"));
        assertRefused(FencedFileStore.existing(point));

        store(point).open("other", 1).close();

        assertEquals(1, put(FencedFileStore.existing(point), 1));
    }

    private String assertRefused(final FencedFileStore store) throws IOException {
        final List<Path> before = ResourceDirectory.children(point);
        assertThrows(FileSystemException.class, () -> store.read("report"));
        assertThrows(FileSystemException.class, () -> store.versions("report"));
        final String message =
                assertThrows(FileSystemException.class, () -> put(store, 1)).getMessage();
        assertTrue(message.contains("mounted"), message);
        assertEquals(before, ResourceDirectory.children(point));
        return message;
    }

    private void mount() throws IOException {
        Files.writeString(host.resolve("mounts"), ROOT + volume + " nfs rw,noac,lookupcache=none 0 0\n");
    }

    private void unmount() throws IOException {
        Files.writeString(host.resolve("mounts"), ROOT);
        Files.move(point, host.resolve("elsewhere"));
        Files.createDirectory(point);
    }

    private FencedFileStore store(final Path directory) {
        return new FencedFileStore(
                directory,
                false,
                new MountCheck(host.resolve("mounts"), host.resolve("fstab"), host.resolve("records")));
    }

    private static long put(final FencedFileStore store, final long token) throws IOException {
        try (FencedFile file = store.open("report", token)) {
            return file.put(new byte[1]);
        }
    }
}
