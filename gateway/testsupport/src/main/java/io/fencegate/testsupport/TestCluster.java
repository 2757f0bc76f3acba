package io.fencegate.testsupport;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/**
 * The members of a cluster in this process, which a test stops and starts one by one. Not thread-safe.
 *
 * @param <M> a running member
 */
public abstract class TestCluster<M extends AutoCloseable> implements AutoCloseable {
    private final Path root;
    private final List<M> members;

    protected TestCluster(final int size, final Path root) {
        this.root = root;
        members = new ArrayList<>(Collections.nCopies(size, null));
    }

    protected abstract M launch(int memberId);

    /** Waits until a cluster that was just started can be used. */
    protected abstract void awaitStarted();

    public final void start(final int memberId) {
        adopt(memberId, launch(memberId));
    }

    public final void startAll() {
        IntStream.range(0, members.size()).forEach(this::start);
        awaitStarted();
    }

    public final void stop(final int memberId) {
        CloseHelper.close(members.set(memberId, null));
    }

    public final void stopAll() {
        final List<M> running = running().toList();
        Collections.fill(members, null);
        CloseHelper.closeAll(running);
    }

    /** Stops a member and deletes its data. */
    public final void wipe(final int memberId) {
        stop(memberId);
        IoUtil.delete(directory(memberId).toFile(), false);
    }

    /** Returns the member, or null if it is stopped. */
    public final M member(final int memberId) {
        return members.get(memberId);
    }

    /** Returns the ids of the running members, except for the given ones. */
    public final List<Integer> runningBut(final Integer... memberIds) {
        return IntStream.range(0, members.size())
                .boxed()
                .filter(id -> member(id) != null && !List.of(memberIds).contains(id))
                .toList();
    }

    public final Path directory(final int memberId) {
        return root.resolve("node" + memberId);
    }

    public final Path aeronDirectory(final int memberId) {
        return root.resolve("aeron" + memberId);
    }

    @Override
    public void close() {
        stopAll();
    }

    /** Takes over a member that a subclass has launched with other settings. */
    protected final void adopt(final int memberId, final M member) {
        members.set(memberId, member);
    }

    protected final Stream<M> running() {
        return runningBut().stream().map(this::member);
    }
}
