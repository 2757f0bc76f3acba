package io.fencegate.assembly.secret;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.core.access.AuditLog;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The credentials file of a running sequencer or gateway. If the file becomes unusable, the last valid credentials
 * stay in effect. Each change and each failure is logged once.
 *
 * <p>Thread-safe, because the nodes of one process share it.
 */
final class CredentialFile implements Credentials {
    /** A file that is being overwritten can be valid and incomplete, and the removal of a principal ends sessions. */
    static final long REMOVAL_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(1500);

    private final String role;
    private final Path file;
    private final ReloadedFile text;
    private final Principal operator;
    private final AssemblyListener listener;
    private volatile CredentialBook table;
    private Version version;
    private Version versionSeen;
    private long seenSinceNs;
    private String failureLast = "";

    /**
     * Reads the file for the first time.
     *
     * @param role "sequencer" or "gateway", for messages
     * @param operator a principal that the file must contain, or anonymous
     * @throws AssemblyException INVALID if the file is missing, empty or accessible to others, or lacks the operator
     */
    CredentialFile(final String role, final Path file, final Principal operator, final AssemblyListener listener) {
        this.role = role;
        this.file = file;
        this.operator = operator;
        this.listener = listener;
        text = new ReloadedFile(file, PrivateFile::read);
        table = read();
    }

    @Override
    public CredentialBook book() {
        return table;
    }

    @Override
    public void look() {
        look(System.nanoTime());
    }

    synchronized void look(final long nowNs) {
        final Version now = Version.of(file);
        if (now == null || !now.equals(versionSeen)) {
            versionSeen = now;
            seenSinceNs = nowNs;
        }
        try {
            if (now == null || !now.equals(version)) {
                final CredentialBook read = read();
                if (nowNs - seenSinceNs < REMOVAL_DELAY_NS && !read.names().containsAll(table.names())) {
                    return;
                }
                update(read);
                version = now; // Taken before the read, so a concurrent change is found next time.
            }
            failureLast = "";
        } catch (final AssemblyException unusable) {
            if (!failureLast.equals(unusable.getMessage())) {
                failureLast = unusable.getMessage();
                listener.onBackgroundEvent(Event.notice(
                        "the " + role + " cannot reload its credentials and keeps the current ones: " + failureLast));
            }
        }
    }

    private void update(final CredentialBook read) {
        if (!read.format().equals(table.format())) {
            final String changed = changedNames(table, read);
            table = read;
            listener.onBackgroundEvent(
                    Event.info(AuditLog.change("changeLogins", AuditLog.SECRET_FILE, role + ": " + changed)));
            listener.onBackgroundEvent(Event.notice(
                    "the {} reloaded its credentials: principals={}",
                    role,
                    read.names().size()));
        }
    }

    private static String changedNames(final CredentialBook before, final CredentialBook after) {
        final Stream<String> addedOrChanged = after.names().stream()
                .flatMap(name -> before.names().contains(name)
                        ? changesOf(new Principal(name), before, after).stream()
                        : Stream.of("added " + name));
        final Stream<String> removed = before.names().stream()
                .filter(name -> !after.names().contains(name))
                .map(name -> "removed " + name);
        return Stream.concat(addedOrChanged, removed).collect(Collectors.joining(", "));
    }

    private static List<String> changesOf(
            final Principal principal, final CredentialBook before, final CredentialBook after) {
        final List<String> changes = new ArrayList<>();
        if (hasOtherSecret(principal, after, before)) {
            changes.add("added a secret of " + principal.name());
        }
        if (hasOtherSecret(principal, before, after)) {
            changes.add("retired a secret of " + principal.name());
        }
        if (!before.prefix(principal).text().equals(after.prefix(principal).text())) {
            changes.add("changed the prefix of " + principal.name());
        }
        return changes;
    }

    private static boolean hasOtherSecret(
            final Principal principal, final CredentialBook book, final CredentialBook other) {
        return LongStream.of(book.verifier(principal).secretIds()).anyMatch(id -> !other.accepts(principal, id));
    }

    private CredentialBook read() {
        final CredentialBook read = Admissions.parse(file, text.read());
        if (operator.isNamed() && !read.knows(operator)) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the operator has no credentials: sequencer.operator=" + operator.name()
                            + "; add it with: fencegate credentials " + file + " add " + operator.name());
        }
        return read;
    }

    /** The attributes that change when a file is replaced or overwritten. */
    private record Version(FileTime modified, long length, Object key) {
        /** Returns the current attributes, or null if they are unavailable; reading the file then reports why. */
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
