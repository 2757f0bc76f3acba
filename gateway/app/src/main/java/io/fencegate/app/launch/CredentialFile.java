package io.fencegate.app.launch;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Terminal;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/**
 * The file of credentials of a running sequencer or gateway. When it changes, the new ones count from the next login on;
 * where it cannot be used as it is, those that were read last go on to count. Both are told to the user, once each.
 *
 * <p>Any thread: the nodes of one process share it.
 */
final class CredentialFile implements Credentials {
    private final String role;
    private final Path file;
    private final ReloadedFile text;
    private final Principal operator;
    private final Terminal terminal;
    private volatile CredentialBook book;
    private Version version;
    private String failureLast = "";

    /**
     * Reads the file for the first time.
     *
     * @param role whose credentials they are, as people say
     * @param file that only its owner may use
     * @param operator who must be in it, or anonymous
     * @param terminal that hears of changes
     * @throws CommandException USAGE if it is missing or holds none, others may use it, or the operator is not in it
     */
    CredentialFile(final String role, final Path file, final Principal operator, final Terminal terminal) {
        this.role = role;
        this.file = file;
        this.operator = operator;
        this.terminal = terminal;
        text = new ReloadedFile(file, OwnerFile::read);
        book = read();
    }

    @Override
    public CredentialBook book() {
        return book;
    }

    @Override
    public synchronized void look() {
        final Version now = Version.of(file);
        try {
            if (now == null || !now.equals(version)) {
                take(read());
                version = now; // Of before it was read: a change meanwhile is found the next time.
            }
            failureLast = "";
        } catch (final CommandException unusable) {
            if (!failureLast.equals(unusable.getMessage())) {
                failureLast = unusable.getMessage();
                terminal.sayAside(
                        "the " + role + " cannot reload its credentials and keeps the current ones: " + failureLast);
            }
        }
    }

    private void take(final CredentialBook read) {
        if (!read.format().equals(book.format())) {
            book = read;
            terminal.sayAside("the " + role + " reloaded its credentials: principals="
                    + read.names().size());
        }
    }

    private CredentialBook read() {
        final CredentialBook read = Admissions.parse(file, text.read());
        if (operator.isNamed() && !read.knows(operator)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the operator has no credentials: sequencer.operator=" + operator.name()
                            + "; add it with: fencegate credentials " + file + " add " + operator.name());
        }
        return read;
    }

    /** What differs between a file and the one that takes its place, or is written over it. */
    private record Version(FileTime modified, long length, Object key) {
        /** The file as it is, or null where it cannot be looked at: who reads it hears why. */
        static Version of(final Path file) {
            try {
                final BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
                return new Version(now.lastModifiedTime(), now.size(), now.fileKey());
            } catch (final IOException unreadable) {
                return null;
            }
        }
    }
}
