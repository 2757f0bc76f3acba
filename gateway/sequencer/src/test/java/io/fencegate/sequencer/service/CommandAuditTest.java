package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.ResourceName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The refusals that the sequencer logs for an auditor. */
class CommandAuditTest {
    private final CommandAudit audit = new CommandAudit();
    private final List<String> lines = new ArrayList<>();

    @Test
    void onlyTheProbeOfAConnectIsRefusedWithoutALine() {
        audit.listen(lines::add, lines::add);
        refuse("describe", ResourceName.PROBE);
        refuse("describe", "fencegatf");
        refuse("acquire", ResourceName.PROBE);

        assertEquals(
                List.of(
                        "audit: request=describe result=NOT_ALLOWED principal= omitted=0 subject=fencegatf",
                        "audit: request=acquire result=NOT_ALLOWED principal= omitted=0 subject=fencegate"),
                lines);
    }

    private void refuse(final String request, final String name) {
        audit.onMessage(Principal.ANONYMOUS, 0, 0);
        audit.onRequest(request);
        audit.onName(new UnsafeBuffer(("-" + name).getBytes(StandardCharsets.UTF_8)), 1, name.length());
        audit.onRefused(LeaseVerdict.NOT_ALLOWED);
    }
}
