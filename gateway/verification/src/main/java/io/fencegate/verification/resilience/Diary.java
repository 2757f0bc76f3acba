package io.fencegate.verification.resilience;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LineMessage;
import io.fencegate.verification.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All that one of the clients of a process has reported, in order, and how it is told what to do.
 *
 * <p>One thread.
 */
final class Diary {
    private static final int LAST_TOLD = 3;

    /** The reports of one process, which several diaries share. */
    static final class Source {
        private final ChildProcess process;
        private final List<Report> reports = new ArrayList<>();

        Source(final ChildProcess process) {
            this.process = process;
        }

        private void read() {
            for (String line = process.poll(); line != null; line = process.poll()) {
                reports.add(Report.parse(line));
            }
        }

        /** The process reports in the order of time. */
        private List<Report> since(final long fromNs) {
            int low = 0;
            int high = reports.size();
            while (low < high) {
                final int middle = (low + high) >>> 1;
                if (reports.get(middle).atNs() - fromNs < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return List.copyOf(reports.subList(low, reports.size()));
        }
    }

    private final Source source;
    private final int client;
    private final String clientId;

    Diary(final Source source, final int client, final String clientId) {
        this.source = source;
        this.client = client;
        this.clientId = clientId;
    }

    /** As which client it holds leases. @return 16 hexadecimal digits */
    String clientId() {
        return clientId;
    }

    /** Orders something. @param order without the number of the client, which is added */
    void order(final LineMessage order) {
        source.process.send(order.with("client", client).toString());
    }

    /** What was reported from a moment on. @param fromNs by the monotonic clock @return a snapshot, in order */
    Stream<Report> since(final long fromNs) {
        source.read();
        return source.since(fromNs).stream().filter(report -> report.client() == client);
    }

    /**
     * Waits for a report.
     *
     * @param what is due, for whoever waits in vain
     * @param fromNs the report is not older
     * @param wanted tells it from others
     * @return the first one
     */
    Report await(final String what, final long fromNs, final Predicate<Report> wanted) {
        final Report[] found = new Report[1];
        try {
            Await.until(what, () -> {
                found[0] = since(fromNs).filter(wanted).findFirst().orElse(null);
                return found[0] != null;
            });
        } catch (final CommandException late) {
            throw new CommandException(late.exitCode(), late.getMessage() + ", last reports " + lastOf(fromNs));
        }
        return found[0];
    }

    private List<LineMessage> lastOf(final long fromNs) {
        final List<LineMessage> reports = since(fromNs)
                .filter(report -> !report.is("accepted"))
                .map(Report::facts)
                .toList();
        return reports.subList(Math.max(0, reports.size() - LAST_TOLD), reports.size());
    }
}
