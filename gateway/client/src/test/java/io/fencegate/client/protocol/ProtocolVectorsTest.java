package io.fencegate.client.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.codecs.wire.AcquireEncoder;
import io.fencegate.codecs.wire.AppendEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.login.LoginChallenge;
import io.fencegate.core.login.LoginCheck;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.core.login.Scram;
import java.util.HexFormat;
import java.util.Locale;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The code computes the test vectors of the page on protocol encodings, from the inputs on that page. */
class ProtocolVectorsTest {
    private static final Page PAGE = Page.read("docs/spec/protocol-encodings.md");

    private final String resource = PAGE.string("resource");
    private final long token = PAGE.number("token");
    private final long clientId = PAGE.number("clientId");
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[256]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @Test
    void checksums() {
        final int first = PayloadCrc.fold(0, crcOf("payload1"));
        final int second = PayloadCrc.fold(first, crcOf("payload2"));

        assertCrc("payloadCrc1", crcOf("payload1"));
        assertCrc("payloadCrc2", crcOf("payload2"));
        assertCrc("runningCrc1", first);
        assertCrc("runningCrc2", second);
        assertCrc("afterDeletion", PayloadCrc.fold(second, PayloadCrc.DELETION));
    }

    @Test
    void seals() {
        final SealKey key = SealKey.parse(PAGE.hex("key"));
        final Sealer sealer = Sealer.of(key);
        final UnsafeBuffer name = new UnsafeBuffer(PAGE.utf8("resource"));

        assertEquals(PAGE.number("seal"), sealer.seal(token, clientId, name, 0, name.capacity()));
        assertEquals(PAGE.number("fenceProof"), sealer.proof(token, clientId, name, 0, name.capacity()));
        assertEquals(PAGE.number("fingerprint"), key.fingerprint());
        assertEquals(
                PAGE.number("retireMac"),
                sealer.change(SealKey.Action.RETIRE, key.fingerprint(), PAGE.number("revision")));
        assertEquals(PAGE.number("mark"), Issuer.parse(PAGE.string("issuer")).mark());

        sealer.bind((buffer, offset, length) -> PAGE.number("boundFloor"), false);
        assertEquals(PAGE.number("boundSeal"), sealer.seal(token, clientId, name, 0, name.capacity()));
        assertEquals(PAGE.number("fenceProof"), sealer.proof(token, clientId, name, 0, name.capacity()));
    }

    @Test
    void ticket() {
        final Grant grant = new Grant(resource, token, clientId, PAGE.number("ttlMs"), PAGE.number("seal"));

        assertEquals(PAGE.string("ticket"), Ticket.format(grant));
        assertEquals(grant, Ticket.parse(PAGE.string("ticket")));
    }

    @Test
    void partitions() {
        assertEquals(PAGE.number("partitionOf3"), Partition.indexOf(resource, 3));
        assertEquals(PAGE.number("partitionOf1000"), Partition.indexOf(resource, 1000));
    }

    @ParameterizedTest
    @EnumSource(LoginPlace.class)
    void login(final LoginPlace serverKind) {
        final String server = serverKind.name().toLowerCase(Locale.ROOT);
        final int iterations = (int) PAGE.number("iterations");
        final LoginVerifier verifier = LoginVerifier.of(PAGE.utf8("secret"), PAGE.bytes("salt"), iterations);
        final LoginHello hello = new LoginHello(new Principal(PAGE.string("principal")), PAGE.bytes("clientNonce"));
        final LoginChallenge challenge = LoginChallenge.of(verifier, PAGE.bytes("serverNonce"));
        final LoginCheck check = new LoginCheck(serverKind, hello, verifier, challenge);
        final byte[] clientKey = Scram.clientKey(PAGE.utf8("secret"), PAGE.bytes("salt"), iterations);

        assertBytes("hello", hello.encode());
        assertBytes("challenge", challenge.encode());
        assertBytes("clientKey", clientKey);
        assertBytes(server + "Proof", Scram.proof(clientKey, challenge.transcript(serverKind, hello)));
        assertTrue(check.accepts(PAGE.bytes(server + "Proof")));
        assertBytes(server + "Signature", check.signature());
    }

    @Test
    void loginRefusal() {
        assertBytes(
                "loginRequired",
                LoginChallenge.refused(LoginRefusal.LOGIN_REQUIRED).encode());
    }

    @Test
    void acquire() {
        final AcquireEncoder acquire = new AcquireEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .clientId(clientId)
                .requestId(PAGE.number("requestId"))
                .ttlMs(PAGE.number("ttlMs"))
                .waitMs(0)
                .resource(resource);

        assertMessage("Acquire", acquire.encodedLength());
    }

    @Test
    void open() {
        final OpenEncoder open = new OpenEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .correlationId(PAGE.number("correlationId"))
                .token(token)
                .clientId(clientId)
                .seal(PAGE.number("seal"))
                .resource(resource);

        assertMessage("Open", open.encodedLength());
    }

    @Test
    void write() {
        final byte[] payload = PAGE.utf8("payload1");
        final WriteEncoder write = new WriteEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .token(token)
                .sequence(1)
                .handle((int) PAGE.number("handle"))
                .payloadCrc(PAGE.number("payloadCrc1"))
                .putPayload(payload, 0, payload.length);

        assertMessage("Write", write.encodedLength());
    }

    @Test
    void append() {
        final UnsafeBuffer first = new UnsafeBuffer(PAGE.utf8("payload1"));
        final UnsafeBuffer second = new UnsafeBuffer(PAGE.utf8("payload2"));
        final UnsafeBuffer records = new UnsafeBuffer(new byte[64]);
        final int middle = AppendRecords.put(records, 0, crcOf("payload1"), first, 0, first.capacity());
        final int end = AppendRecords.put(records, middle, crcOf("payload2"), second, 0, second.capacity());
        final AppendEncoder append = new AppendEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .token(token)
                .sequence(1)
                .offsetExpected(0)
                .handle((int) PAGE.number("handle"))
                .length(first.capacity() + second.capacity())
                .count(2)
                .index(0)
                .flags((short) RecordFlags.NONE)
                .putRecords(records, 0, end);

        assertMessage("Append", append.encodedLength());
    }

    private static int crcOf(final String name) {
        final byte[] payload = PAGE.utf8(name);
        return new PayloadCrc().compute(new UnsafeBuffer(payload), 0, payload.length);
    }

    private static void assertCrc(final String name, final int crc) {
        assertEquals(PAGE.number(name), Integer.toUnsignedLong(crc), name);
    }

    private static void assertBytes(final String name, final byte[] bytes) {
        assertEquals(PAGE.hex(name), HexFormat.of().formatHex(bytes), name);
    }

    private void assertMessage(final String name, final int bodyLength) {
        final byte[] bytes = new byte[WireLimits.HEADER_LENGTH + bodyLength];
        message.getBytes(0, bytes);
        assertBytes(name, bytes);
    }
}
