package io.fencegate.assembly.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.report.RecordingListener;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file of credentials that changes while a sequencer runs, for the better and for the worse. */
@Tag("system")
class CredentialFileTest {
    @TempDir
    private Path directory;

    private final RecordingListener listener = new RecordingListener();
    private long nowNs;

    @Test
    void whatChangesIsTakenOverAndToldOnceAndWhatCannotBeUsedChangesNothing() throws IOException {
        final Path path = directory.resolve("nodes");
        PrivateFile.create(path, book("root").format());
        final CredentialFile file = new CredentialFile("sequencer", path, new Principal("root"), listener);
        assertSaid(file, "");
        PrivateFile.replace(path, book("alice", "root").format());
        assertSaid(file, "the sequencer reloaded its credentials: principals=2");
        assertTrue(listener.messages().getFirst().endsWith("subject=sequencer: added alice"));
        final String good = Files.readString(path);

        Files.writeString(path, "alice:in-the-clear");
        assertSaid(file, "keeps the current ones: invalid credentials file");
        Files.delete(path);
        assertSaid(file, "keeps the current ones: no such credentials file");
        Files.writeString(path, good);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw----"));
        assertSaid(file, "keeps the current ones: the credentials file is accessible to other users");
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        assertSaid(file, "");
        PrivateFile.replace(path, book("alice").format());
        assertSaid(file, "keeps the current ones: the operator has no credentials");
        assertEquals(List.of("alice", "root"), List.copyOf(file.book().names()));

        PrivateFile.replace(path, book("root").format());
        assertSaid(file, "");
        assertEquals(List.of("alice", "root"), List.copyOf(file.book().names()), "the file may be half written");
        nowNs += CredentialFile.REMOVAL_DELAY_NS;
        assertSaid(file, "the sequencer reloaded its credentials: principals=1");
        assertTrue(listener.messages().getFirst().endsWith("subject=sequencer: removed alice"));
        assertEquals(List.of("root"), List.copyOf(file.book().names()));
    }

    @Test
    void eachChangeOfAPrincipalHasItsOwnAuditLine() throws IOException {
        final Principal alice = new Principal("alice");
        final CredentialBook first = book("alice", "root");
        final LoginVerifier both = first.verifier(alice).rotatingTo(new byte[] {1});
        final Path path = directory.resolve("nodes");
        PrivateFile.create(path, first.format());
        final CredentialFile file = new CredentialFile("gateway", path, Principal.ANONYMOUS, listener);

        PrivateFile.replace(path, first.with(alice, both).format());
        assertSaid(file, "subject=gateway: added a secret of alice\n");
        PrivateFile.replace(path, first.with(alice, both.newest()).format());
        assertSaid(file, "subject=gateway: retired a secret of alice\n");
        PrivateFile.replace(path, first.format());
        assertSaid(file, "subject=gateway: added a secret of alice, retired a secret of alice\n");
        PrivateFile.replace(path, first.limited(alice, new NamePrefix("a/")).format());
        assertSaid(file, "subject=gateway: changed the prefix of alice\n");
    }

    @Test
    void aHugeFileOrAPipeInPlaceOfTheFileIsRefusedWithoutBlocking() throws Exception {
        final Path path = directory.resolve("nodes");
        PrivateFile.create(path, book("root").format());
        final CredentialFile file = new CredentialFile("gateway", path, Principal.ANONYMOUS, listener);

        Files.writeString(path, "a\n".repeat(PrivateFile.LENGTH_MAX / 2));
        assertSaid(file, "keeps the current ones: the credentials file has too many lines");
        Files.writeString(path, "a".repeat(PrivateFile.LENGTH_MAX + 1));
        assertSaid(file, "keeps the current ones: the credentials file is too long");
        Files.delete(path);
        assertEquals(
                0,
                new ProcessBuilder("mkfifo", "-m600", path.toString()).start().waitFor());
        assertSaid(file, "keeps the current ones: the file was replaced by a pipe or a device");

        assertEquals(List.of("root"), List.copyOf(file.book().names()));
    }

    /** Looks twice: what is said is said the first time. */
    private void assertSaid(final CredentialFile file, final String expected) {
        listener.clear();
        final String once = saidBy(file);
        assertTrue(expected.isEmpty() ? once.isEmpty() : once.contains(expected), once);
        assertEquals(once, saidBy(file));
    }

    private String saidBy(final CredentialFile file) {
        file.look(nowNs);
        return String.join("\n", listener.messages());
    }

    private static CredentialBook book(final String... names) {
        CredentialBook book = CredentialBook.NONE;
        for (final String name : names) {
            final byte[] secret = name.getBytes(StandardCharsets.US_ASCII);
            book = book.with(
                    new Principal(name),
                    LoginVerifier.of(secret, new byte[LoginVerifier.SALT_LENGTH], LoginVerifier.ITERATIONS_MIN));
        }
        return book;
    }
}
