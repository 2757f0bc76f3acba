package io.fencegate.proxy.command;

import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.semaphore.FreeSlots;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.WaiterInfo;
import io.fencegate.client.session.lease.WaiterPage;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Page;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.proxy.resp.ReplyEncoder;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/** The replies of the {@code FG} commands. Map keys are the field names of the CLI's JSON. */
final class Replies {
    private Replies() {}

    static void ok(final ReplyEncoder out, final Void none) {
        out.ok();
    }

    static void offset(final ReplyEncoder out, final Long offset) {
        out.integer(offset);
    }

    static void acquired(final ReplyEncoder out, final Acquired lease) {
        if (lease == null) {
            out.nil();
        } else {
            out.array(3).text(lease.ticket()).token(lease.token()).integer(lease.nextOffset());
        }
    }

    static void status(final ReplyEncoder out, final AcquireStatus status) {
        if (status.queuePosition() > 0) {
            out.integer(status.queuePosition());
        } else {
            acquired(out, status.lease());
        }
    }

    static void renewed(final ReplyEncoder out, final Renewed lease) {
        out.array(2).integer(lease.remainingMs()).text(lease.ticket());
    }

    static void lastEnd(final ReplyEncoder out, final LastEnd end) {
        if (end == null) {
            out.nil();
        } else {
            out.array(2).integer(end.agoMs()).integer(end.isExact() ? 1 : 0);
        }
    }

    static void storedRecord(final ReplyEncoder out, final StoredRecord stored) {
        if (stored == null) {
            out.nil();
        } else {
            out.array(3).integer(stored.offset()).token(stored.token()).bytes(stored.payload());
        }
    }

    static void storedRecords(final ReplyEncoder out, final List<StoredRecord> records) {
        out.array(records.size());
        for (final StoredRecord stored : records) {
            storedRecord(out, stored);
        }
    }

    static void records(final ReplyEncoder out, final Page page) {
        out.array(3).text(page.bookmark()).integer(page.nextOffset());
        out.array(page.entries().size());
        for (final Page.Entry entry : page.entries()) {
            final StoredRecord stored = entry.stored();
            out.array(5).integer(stored.offset()).token(stored.token()).bytes(stored.payload());
            out.text(entry.bookmark()).integer(entry.isLastOfBatch() ? 1 : 0);
        }
    }

    static void page(final ReplyEncoder out, final List<ResourceInfo> resources, final int pageSize) {
        beginPage(out, resources.size() < pageSize ? null : resources.getLast().name(), resources.size());
        resources.forEach(resource -> resource(out, resource));
    }

    static void leases(final ReplyEncoder out, final List<InspectedLease> leases, final int pageSize) {
        beginPage(
                out, leases.size() < pageSize ? null : leases.getLast().state().resource(), leases.size());
        leases.forEach(lease -> holder(out, lease));
    }

    /** {@code next} is where the next page starts, or null on the last. */
    private static void beginPage(final ReplyEncoder out, final String next, final int size) {
        out.array(2);
        if (next == null) {
            out.nil();
        } else {
            out.text(next);
        }
        out.array(size);
    }

    static void holder(final ReplyEncoder out, final InspectedLease inspected) {
        if (inspected == null) {
            out.nil();
            return;
        }
        final LeaseState lease = inspected.state();
        final boolean isAgeKnown = inspected.ageMs() != InspectedLease.AGE_UNKNOWN;
        out.map(isAgeKnown ? 9 : 8);
        out.text("resource").text(lease.resource());
        out.text("token").token(lease.token());
        out.text("clientId").text(HexFormat.of().toHexDigits(lease.holder()));
        out.text("ttlMs").integer(lease.ttlMs());
        out.text("remainingMs").integer(lease.remainingMs());
        out.text("waiters").integer(lease.waiters());
        identity(out, lease.identity());
        if (isAgeKnown) {
            out.text("ageMs").integer(inspected.ageMs());
        }
    }

    static void waiters(final ReplyEncoder out, final WaiterPage page) {
        beginPage(
                out,
                page.cursor() == 0 ? null : Long.toString(page.cursor()),
                page.waiters().size());
        for (final WaiterInfo waiter : page.waiters()) {
            out.map(5);
            out.text("clientId").text(HexFormat.of().toHexDigits(waiter.clientId()));
            identity(out, waiter.identity());
            out.text("waitedMs").integer(waiter.waitedMs());
            out.text("connected").integer(waiter.isConnected() ? 1 : 0);
        }
    }

    static void freeSlots(final ReplyEncoder out, final FreeSlots free) {
        out.array(2).integer(free.queued());
        integers(out, free.slots());
    }

    static void integers(final ReplyEncoder out, final List<Integer> values) {
        out.array(values.size());
        values.forEach(out::integer);
    }

    private static void identity(final ReplyEncoder out, final HolderIdentity identity) {
        out.text("label").text(identity.label());
        out.text("principal").text(identity.principal().name());
    }

    private static void resource(final ReplyEncoder out, final ResourceInfo resource) {
        final boolean isTimeKnown = resource.lastWriteNs() != 0;
        out.map(isTimeKnown ? 7 : 6);
        out.text("resource").text(resource.name());
        out.text("firstOffset").integer(resource.firstOffset());
        out.text("nextOffset").integer(resource.nextOffset());
        out.text("bytes").integer(resource.bytes());
        out.text("kept").integer(resource.isKept() ? 1 : 0);
        out.text("fenceToken").token(resource.fenceToken());
        if (isTimeKnown) {
            final Instant lastWrite = Instant.ofEpochSecond(0, resource.lastWriteNs());
            out.text("lastWrite").text(lastWrite.toString());
        }
    }
}
