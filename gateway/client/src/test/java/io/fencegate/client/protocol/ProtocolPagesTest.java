package io.fencegate.client.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.client.AeronCluster;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.DoorbellRinger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The codes, stream IDs and doorbells of the protocol's pages and schema are those of the code. */
class ProtocolPagesTest {
    private static final Page PROTOCOL = Page.read("docs/spec/protocol.md");
    private static final Page ENCODINGS = Page.read("docs/spec/protocol-encodings.md");
    private static final Page SCHEMA = Page.read("codecs/src/main/sbe/fencegate-wire.xml");

    @Test
    void verdictsAreThoseOfTheEnums() {
        assertCodes("Verdict", ENCODINGS.section("Gateway verdicts").text(), Verdict.values(), Verdict::code);
        assertCodes(
                "LeaseVerdict",
                ENCODINGS.section("Sequencer verdicts").text(),
                LeaseVerdict.values(),
                LeaseVerdict::code);
    }

    @Test
    void otherCodesAreThoseOfTheEnums() {
        assertRow("LeaseEnd", LeaseEnd.values(), LeaseEnd::code);
        assertRow("LeaseEventKind", LeaseEventKind.values(), LeaseEventKind::code);
        assertRow("KeyAction", SealKey.Action.values(), SealKey.Action::code);
        assertRow("Right", Right.values(), Right::bit);
        assertRow("LeaseLimit", LeaseLimit.values(), LeaseLimit::code);
        assertRow("RegistryAction", RegistryAction.values(), RegistryAction::code);
        assertRow("RegistryOutcome", RegistryOutcome.values(), RegistryOutcome::code);
        assertRow("CheckInKind", CheckIn.Kind.values(), CheckIn.Kind::code);
        assertRow("LoginRefusal", LoginRefusal.values(), LoginRefusal::code);
    }

    @Test
    void streamIdsAreThoseOfTheClient() {
        assertNumber(GatewayStreams.ANSWERS_ID, "^\\| 1\\. Subscribe[^|]*\\| (\\d+)");
        assertNumber(GatewayStreams.REQUESTS_ID, "^\\| 2\\. Add[^|]*\\| (\\d+)");
        assertNumber(GatewayStreams.REPLAYS_ID, "stream (\\d+) for the request");
        assertNumber(GatewayStreams.RECORDS_ID, "(\\d+) for responses");
        assertNumber(AeronCluster.Configuration.ingressStreamId(), "^\\| Ingress \\| `[^`]+` \\| (\\d+)");
        assertNumber(AeronCluster.Configuration.egressStreamId(), "^\\| Egress \\| `[^`]+` \\| (\\d+)");
    }

    @Test
    void doorbellsHaveTheListedNames() {
        assertEquals(
                Stream.of(
                                DoorbellAddress.ofGateway(""),
                                DoorbellAddress.ofConsensus(""),
                                DoorbellAddress.ofDriver(""),
                                DoorbellAddress.ofConductor(""),
                                DoorbellAddress.ofReader("", 0xFEDCBA98),
                                DoorbellAddress.ofWaiter("", 0xABCDEF))
                        .map(DoorbellAddress::name)
                        .toList(),
                Pattern.compile("(?m)^\\| `([^`]+)`")
                        .matcher(PROTOCOL.section("Wake-ups").text())
                        .results()
                        .map(row -> row.group(1)
                                .replace("reader-ID", "reader-fedcba98")
                                .replace("waiter-ID", "waiter-abcdef"))
                        .toList());
    }

    @Test
    void aDoorbellHasTheListedLayout(@TempDir final Path directory) throws IOException {
        final int sleepOffset = number("^\\| (\\d+) \\| 1 while the owner may sleep");
        final int ringerOffset = number("^\\| (\\d+) \\| 1 once a ringer");
        final Path state = directory.resolve("gateway.wake");
        final DoorbellAddress address = DoorbellAddress.ofGateway(directory.toString());
        try (Doorbell doorbell = new Doorbell();
                DoorbellRinger ringer = new DoorbellRinger(address)) {
            assertTrue(doorbell.listen(address));
            assertTrue(Files.exists(directory.resolve("gateway.sock")));
            assertEquals(number("`NAME.wake` has (\\d+) bytes"), Files.size(state));

            doorbell.arm();
            assertEquals(1, intAt(state, sleepOffset));
            assertEquals(0, intAt(state, ringerOffset));

            assertTrue(ringer.connect());
            ringer.ring();
            assertEquals(0, intAt(state, sleepOffset));
            assertEquals(1, intAt(state, ringerOffset));
        }
    }

    private static int intAt(final Path file, final int offset) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(file))
                .order(ByteOrder.nativeOrder())
                .getInt(offset);
    }

    private static int number(final String regex) {
        return Integer.parseInt(PROTOCOL.find(regex));
    }

    private static void assertNumber(final int expected, final String regex) {
        assertEquals(expected, number(regex), regex);
    }

    private static <E extends Enum<E>> void assertRow(
            final String name, final E[] values, final ToIntFunction<E> code) {
        assertCodes(name, ENCODINGS.find("^\\| `" + name + "` \\|[^|]*\\|(.*)"), values, code);
    }

    /** Compares an enum with its table on the page, and with the schema's enum of that name. */
    private static <E extends Enum<E>> void assertCodes(
            final String name, final String table, final E[] values, final ToIntFunction<E> code) {
        final Map<String, Integer> expected =
                Arrays.stream(values).collect(Collectors.toMap(Enum::name, code::applyAsInt));
        assertEquals(expected, codes(table, "(\\d+) (?:\\| )?`([A-Z_]+)`", 2, 1), name + " on the page");
        final String type = SCHEMA.find("(?s)<enum name=\"" + name + "\"(.*?)</enum>");
        assertEquals(expected, codes(type, "<validValue name=\"(\\w+)\">(\\d+)<", 1, 2), name + " in the schema");
    }

    private static Map<String, Integer> codes(
            final String text, final String regex, final int nameGroup, final int codeGroup) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .collect(Collectors.toMap(
                        match -> match.group(nameGroup), match -> Integer.parseInt(match.group(codeGroup))));
    }
}
