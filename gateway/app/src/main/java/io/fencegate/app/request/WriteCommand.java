package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.Receipt;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Ticket;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate write}: writes records with a ticket or an external token. */
@Command(
        name = "write",
        description = {
            "Write records to a resource, using a ticket or an external token.",
            "Writes one record per line of standard input, or one per --file, of at most 64 KiB."
                    + " Lines are UTF-8 and end with LF or CRLF; other input is refused without --bytes."
                    + " From a pipe, a last line without a line feed is refused, because it may be cut off."
                    + " Lines are pipelined and receipts are printed in order;"
                    + " writing continues if the output is closed. Another call with the same ticket continues"
                    + " after its last accepted record.",
            "",
            "If the gateway refuses the token although the ticket still holds the lease (after a gateway"
                    + " restore, power loss, a sequencer rebuild or a reclaim of newer fences), the lease is released"
                    + " and acquired again, and the new ticket is printed on standard error."
        },
        footer = {
            "",
            "Example:",
            "  $ printf 'one\\ntwo\\n' | fencegate write orders --ticket \"$T\"",
            "  ACCEPTED resource=orders token=1 (0/1) sequence=1 generation=1 position=3 offset=0",
            "  ACCEPTED resource=orders token=1 (0/1) sequence=2 generation=1 position=4 offset=1",
            "",
            "Exit codes: 0 all records written; 1 refused, for example STALE_TOKEN, BAD_SEAL or"
                    + " OFFSET_MISMATCH;"
                    + " 2 invalid usage or ticket, or a line is cut off or not text; 3 gateway unreachable, or a write is in doubt;"
                    + " 4 the gateway lost acknowledged writes, or another writer used the ticket."
        })
public final class WriteCommand extends ClientCommand {

    @Parameters(paramLabel = "NAME", description = "Name of the resource; must match the ticket.")
    private String name;

    @Mixin
    private GrantOptions grantOptions;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Write the bytes of this file as one record;" + " may be repeated.")
    private List<Path> files = List.of();

    @Option(
            names = {"--bytes", "--keep-cr"},
            description = "Store all bytes before each line feed as they are, including carriage returns.")
    private boolean keepsBytes;

    @Option(
            names = "--if-next",
            paramLabel = "N",
            description = "Write only if the first record gets offset N; 0 means that the resource has no record."
                    + " Otherwise write nothing, and report the next offset. Without --atomic, a failure can still"
                    + " leave only the first records written.")
    private String ifNextText;

    @Option(
            names = "--atomic",
            description = "Write all records or none: up to 1,000 records and 1 MiB. Reads the whole input first.")
    private boolean isAtomic;

    private Grant grant;
    private long ifNext = WireLimits.NO_OFFSET;
    private List<byte[]> batch;
    private int payloadLengthMax;

    public WriteCommand(final Terminal terminal) {
        super(terminal, Target.GATEWAY);
    }

    @Override
    protected void prepare() {
        requireName(name);
        grant = grantOptions.read(this, name);
        for (final Path file : files) {
            if (!Files.isReadable(file) || Files.isDirectory(file)) {
                throw new CommandException(ExitCode.USAGE, "not a readable file: --file " + file);
            }
        }
        if (ifNextText != null) {
            ifNext = Formats.parseOffset("--if-next", ifNextText);
        }
        if (isAtomic) {
            // Before connecting, so that a refused input does not even raise the fence.
            final AtomicInput input = new AtomicInput(name, tooLargeFields());
            try {
                batch = files.isEmpty()
                        ? input.readLines(inputLines(WireLimits.PAYLOAD_LENGTH_MAX))
                        : input.readFiles(files);
            } catch (final IOException failure) {
                throw unreadable(failure);
            }
        }
    }

    @Override
    protected Optional<Long> clientId() {
        return Optional.of(grant.clientId());
    }

    @Override
    protected boolean hasExternalToken() {
        return Issuer.isMark(grant.seal());
    }

    @Override
    protected int execute(final FencegateClient client) {
        try (FencedWriter writer =
                hasSequencer() && !hasExternalToken() ? client.openOrHeal(grant) : client.open(grant)) {
            progress().close();
            reportIfHealed(writer.grant());
            payloadLengthMax = writer.payloadLengthMax();
            final ReceiptPrinter receipts = new ReceiptPrinter(terminal().out(), grant, json());
            if (isAtomic) {
                writeBatch(writer, receipts);
            } else if (files.isEmpty()) {
                writeLines(writer, receipts);
            } else {
                for (final Path file : files) {
                    writeOne(writer, bytesOf(file), receipts);
                }
            }
            if (receipts.count() == 0 && isConditional()) {
                // Exit code 0 would pass for a condition that held.
                throw new CommandException(
                        ExitCode.USAGE, "--if-next needs a record to write, but the input was empty: resource=" + name);
            }
            if (receipts.count() == 0) {
                terminal()
                        .printNotice("opened resource=" + name + " token=" + Formats.token(grant)
                                + ", and wrote nothing: the input was empty");
            }
            return ExitCode.DONE.code();
        } catch (final IOException failure) {
            throw unreadable(failure);
        }
    }

    private static CommandException unreadable(final IOException failure) {
        return new CommandException(ExitCode.USAGE, "cannot read the input: reason=" + failure.getMessage());
    }

    private boolean isConditional() {
        return ifNext != WireLimits.NO_OFFSET;
    }

    /** Prints the new ticket if healing has replaced the one that was given. */
    private void reportIfHealed(final Grant opened) {
        if (opened.token() == grant.token()) {
            return;
        }
        grant = opened;
        final String ticket = Ticket.format(opened);
        terminal()
                .printNotice("the gateway no longer accepts the ticket's token, as happens after a gateway"
                        + " restore (--floor), power loss or a sequencer rebuild, or when newer fences were reclaimed;"
                        + " the lease was released and acquired again; use the new ticket: " + ticket);
        print(
                Formats.putToken(Json.object().put("healed", true).put("resource", name), opened.token())
                        .put("ticket", ticket),
                null);
    }

    private void writeBatch(final FencedWriter writer, final ReceiptPrinter receipts) {
        if (batch.isEmpty()) {
            return;
        }
        try {
            final List<Receipt> all =
                    isConditional() ? writer.writeAtomicIfNext(ifNext, batch) : writer.writeAtomic(batch);
            all.forEach(receipts);
            receipts.flush();
        } catch (final WriteUnansweredException noResponse) {
            throw ClientErrors.ofBatch(noResponse);
        }
    }

    /** Only the first record carries the condition: nobody else can write between it and the others. */
    private void writeOne(final FencedWriter writer, final byte[] record, final ReceiptPrinter receipts) {
        final boolean hasCondition = isConditional() && receipts.count() == 0;
        receipts.accept(hasCondition ? writer.writeIfNext(ifNext, record) : writer.write(record));
        receipts.flush();
    }

    private void writeLines(final FencedWriter writer, final ReceiptPrinter receipts) throws IOException {
        final LineBatches lines = inputLines(payloadLengthMax);
        if (isConditional() && lines.nextBatch()) {
            writeOne(writer, lines.nextCopy(), receipts);
        }
        while (lines.nextBatch()) {
            try {
                writer.writeAll(lines, receipts);
            } finally {
                receipts.flush();
            }
        }
        lines.checkEnd(name, receipts.count() + 1, "only the earlier lines were written");
        if (lines.isLineTooLong()) {
            throw tooLarge("line=" + (receipts.count() + 1));
        }
    }

    private LineBatches inputLines(final int lengthMax) {
        return new LineBatches(
                terminal().in(), lengthMax, !keepsBytes, terminal().isInputPiped());
    }

    private byte[] bytesOf(final Path file) throws IOException {
        // The file may be a pipe, whose length is unknown in advance.
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(payloadLengthMax + 1);
            if (bytes.length > payloadLengthMax) {
                throw tooLarge("file=" + file);
            }
            return bytes;
        }
    }

    private CommandException tooLarge(final String what) {
        return new CommandException(
                ExitCode.REFUSED,
                "TOO_LARGE: a record exceeds the gateway's limit: resource=" + name + " " + what + " payloadLengthMax="
                        + payloadLengthMax + "; earlier records were written; split this one and send the rest again",
                tooLargeFields().put("payloadLengthMax", payloadLengthMax));
    }

    private ObjectNode tooLargeFields() {
        return Formats.putToken(Json.object().put("verdict", "TOO_LARGE").put("resource", name), grant.token());
    }
}
