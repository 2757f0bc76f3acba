package io.fencegate.core.login;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A book of credentials is read whole or refused with the number of its line, and never tells what it holds. */
class CredentialParsingTest {
    private static final Principal ALICE = new Principal("alice");
    private static final Principal BOB = new Principal("bob");
    private static final LoginVerifier VERIFIER = verifier("secret");

    @Test
    void aBookIsReadAsItIsWritten() {
        final CredentialBook book = CredentialBook.NONE.with(BOB, VERIFIER).with(ALICE, verifier("other"));

        final CredentialBook read = CredentialBook.parse("# whom we let in\n\n  " + book.format() + "\r\n");

        assertEquals(Set.of("alice", "bob"), read.names());
        assertEquals(book.format(), read.format());
        assertTrue(read.knows(ALICE));
        assertFalse(read.without(ALICE).knows(ALICE));
        assertTrue(read.without(ALICE).without(BOB).isEmpty());
        assertEquals(VERIFIER.format(), read.verifier(BOB).format());
        assertFalse(read.toString().contains("scram"), read.toString());
    }

    @Test
    void whoIsAddedOrRemovedLeavesTheRestOfTheFileAsItIs() {
        final CredentialBook two = CredentialBook.NONE.with(ALICE, VERIFIER).with(BOB, VERIFIER);
        final String[] lines = two.format().split("\n");
        final String byHand = "# of the night shift\n" + lines[1] + "\n\n#" + lines[0] + "\n" + lines[0] + "\n";
        final CredentialBook book = CredentialBook.parse(byHand);

        assertEquals(byHand, book.format(byHand));
        assertEquals(byHand.replace("\n" + lines[1], ""), book.without(BOB).format(byHand));
        final CredentialBook three = book.with(new Principal("carol"), VERIFIER);
        assertEquals(byHand + "carol" + lines[0].substring(lines[0].indexOf(':')) + "\n", three.format(byHand));
    }

    @Test
    void aPrefixStaysWithItsPrincipalUntilAnotherIsGiven() {
        final CredentialBook book = CredentialBook.NONE
                .with(ALICE, VERIFIER)
                .with(BOB, VERIFIER)
                .limited(BOB, new NamePrefix("größe: $1/"));

        final CredentialBook read = CredentialBook.parse(book.format());

        assertEquals("größe: $1/", read.prefix(BOB).text());
        assertEquals(VERIFIER.format(), read.verifier(BOB).format());
        assertTrue(read.prefix(ALICE).isEmpty());
        assertEquals("größe: $1/", read.with(BOB, verifier("new")).prefix(BOB).text(), "with another secret");
        assertEquals(
                CredentialBook.NONE.with(ALICE, VERIFIER).with(BOB, VERIFIER).format(),
                read.limited(BOB, NamePrefix.NONE).format());
        assertThrows(IllegalArgumentException.class, () -> book.limited(BOB, new NamePrefix("orders ")));
        assertRefused("line=1 name=bob: invalid prefix", "bob:" + VERIFIER.format() + ":or\tders");
    }

    @Test
    void whoIsUnknownGetsAnAnswerThatIsAlwaysTheSame() {
        final CredentialBook book = CredentialBook.NONE.with(BOB, VERIFIER);
        final LoginVerifier nobody = book.verifier(ALICE);

        assertArrayEquals(
                nobody.salt(),
                CredentialBook.parse(book.format()).verifier(ALICE).salt());
        assertEquals(VERIFIER.iterations(), nobody.iterations());
        assertFalse(Arrays.equals(
                nobody.salt(), book.with(BOB, verifier("x")).verifier(ALICE).salt()));
    }

    @Test
    void whatIsNoBookIsRefusedWithItsLine() {
        final String good = "bob:" + VERIFIER.format() + "\n";
        assertRefused("at least one principal is required", "");
        assertRefused("at least one principal is required", "# nobody\n");
        assertRefused("line=1 is not name:verifier", "bob\n");
        assertRefused("line=1 is not name:verifier", ":" + VERIFIER.format());
        assertRefused("line=2 is not name:verifier", good + "a b:" + VERIFIER.format());
        assertRefused("line=2 name=bob: duplicate principal name", good + good);
        assertRefused("line=3 name=alice: invalid verifier", good + "\nalice:pencil\n");
        assertRefused("line=1 is not name:verifier", "\0\1\2\3");
    }

    private static void assertRefused(final String why, final String text) {
        final String message = assertThrows(IllegalArgumentException.class, () -> CredentialBook.parse(text))
                .getMessage();
        assertTrue(message.contains(why), message);
        assertFalse(message.contains("pencil"), message);
    }

    private static LoginVerifier verifier(final String secret) {
        return LoginVerifier.of(
                secret.getBytes(StandardCharsets.UTF_8),
                new byte[LoginVerifier.SALT_LENGTH],
                LoginVerifier.ITERATIONS_MIN);
    }
}
