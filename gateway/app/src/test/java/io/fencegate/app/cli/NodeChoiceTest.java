package io.fencegate.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --node hostname}. */
class NodeChoiceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            b             | a:1,b:1,c:1                            | 1 | false
            B.example.    | a.example:1,b.Example:1,c.example:1    | 1 | false
            c.example     | a:1,b:1,c:1                            | 2 | false
            gw-2          | gw-0.gw.ns:1,gw-1.gw.ns:1,gw-2.gw.ns:1 | 2 | false
            gw-1          | gw-1:1,gw-2:1,gw-3:1                   | 0 | false
            gw-1          | gw-10:1,gw-11:1,gw-1.x:1               | 2 | false
            gw.b          | gw:1,gw.b:1,gw.b.c:1                   | 1 | false
            my-gw-2       | 10.0.0.1:1,10.0.0.2:1,[::1]:1          | 2 | true
            gw-0.zone-1.x | a:1,b:1,c:1                            | 0 | true
            """)
    void theMatchingEntryComesBeforeTheOrdinal(
            final String host, final String members, final int index, final boolean isByNumber) {
        final List<String> notices = new ArrayList<>();

        assertEquals(index, NodeChoice.indexOfHost(host, "gateway.members", List.of(members.split(",")), notices::add));
        assertEquals(
                isByNumber, notices.toString().contains("chose node " + index + " by the number"), notices::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            d               | a:1,b:1,c:1           | matches no node
            gw-3            | a:1,b:1,c:1           | does not end in -0 to -2
            gw-99999999999  | a:1,b:1,c:1           | matches no node
            gw.zone-1       | a:1,b:1,c:1           | matches no node
            ip-10-0-0-1.ec2 | a:1,b:1,c:1           | matches no node
            gw-1            | gw-1:1,gw-1:11,c:1    | matches several nodes
            gw              | gw.a:1,gw.b:1,gw.c:1  | matches several nodes
            """)
    void aHostNameThatSelectsNoSingleNodeIsRefused(final String host, final String members, final String reason) {
        final CommandException refused = assertThrows(
                CommandException.class,
                () -> NodeChoice.indexOfHost(host, "gateway.members", List.of(members.split(",")), notice -> {}));

        assertEquals(ExitCode.USAGE, refused.exitCode());
        assertTrue(refused.getMessage().contains(reason), refused::getMessage);
        assertTrue(refused.getMessage().contains("hostname=" + host + " gateway.members=" + members));
    }
}
