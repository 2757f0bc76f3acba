package io.fencegate.verification.combined.client;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.verification.checker.model.ResourceModel;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.deployment.Gateway;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A {@code fencegate read --follow} process, whose output is compared with the model. Not thread-safe. */
final class Follower implements AutoCloseable {
    private final List<StoredRecord> printed = new ArrayList<>();
    private final ResourceModel resource;
    private final Invocation invocation;
    private final long positionFrom;
    private String refusal = "";

    /** Starts to follow from a position. */
    public Follower(
            final PackagedDeployment deployment, final Gateway gateway, final ResourceModel resource, final long from) {
        this.resource = resource;
        positionFrom = from;
        invocation = deployment.start(
                "read",
                resource.name(),
                List.of("--follow", "--json", "--timeout", "3m"),
                List.of("--from", from),
                List.of("--gateway", gateway.channel()),
                List.of("--credentials", new Logins(deployment).operator()),
                List.of("--dir", deployment.root().resolve("client")));
    }

    /** Returns the resource that it follows. */
    public ResourceModel resource() {
        return resource;
    }

    /** Returns whether it has printed the last acknowledged record, or has exited. */
    public boolean isCaughtUp() {
        final boolean hasEnded = invocation.hasEnded();
        for (final String line : invocation.takeLines()) {
            if (line.contains("\"verdict\":\"FOUND\"")) {
                printed.add(parse(line));
            } else {
                refusal += line;
            }
        }
        return hasEnded || positionPrinted() >= resource.positionLast();
    }

    /** Checks that it has printed every record up to its last one, in order and once, and returns their number. */
    public int checkPrinted() {
        if (!printed.isEmpty() && printed.get(0).position() < positionFrom) {
            throw Checks.violation(this + " printed an earlier record: " + printed.get(0));
        }
        resource.checkHistory(toString(), printed, positionFrom, positionPrinted());
        return printed.size();
    }

    /** Returns whether its process has exited. */
    public boolean hasEnded() {
        return invocation.hasEnded();
    }

    /**
     * Checks that it has exited only because retention has overtaken it.
     *
     * @param positionFirst the first position that retention has kept
     */
    public void checkExit(final long positionFirst) {
        isCaughtUp();
        final int exitCode = invocation.process().exitCode();
        final String output = refusal + " " + invocation.err();
        if (exitCode != ExitCode.REFUSED.code() || !output.contains("TRIMMED") || positionPrinted() >= positionFirst) {
            throw Checks.violation(this + " exited with " + exitCode + " after position " + positionPrinted()
                    + ", and history starts at " + positionFirst + ": " + output);
        }
    }

    @Override
    public String toString() {
        return "the follower of " + resource.name() + " from position " + positionFrom;
    }

    @Override
    public void close() {
        invocation.process().kill();
    }

    private long positionPrinted() {
        return printed.isEmpty()
                ? positionFrom - 1
                : printed.get(printed.size() - 1).position();
    }

    private static StoredRecord parse(final String line) {
        return new StoredRecord(
                Long.parseLong(Invocation.field(line, "token")),
                Long.parseLong(Invocation.field(line, "position")),
                line.contains("\"deleted\":true")
                        ? StoredRecord.DELETION
                        : StoredRecord.contentOf(
                                Invocation.field(line, "payload").getBytes(StandardCharsets.US_ASCII)));
    }
}
