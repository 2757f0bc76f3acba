package io.fencegate.verification.network.resilience;

import io.fencegate.app.output.Json;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of one fault, as a row of a Markdown table or as JSON.
 *
 * @param fault the fault
 * @param outcome how it ended for the client
 * @param timeline what the client reported, in order
 * @param recoveryTime the time until it resumed or reported a failure
 * @param tookMs the duration of the whole scenario
 * @param checked the names of the properties that were checked
 * @param broken those that did not hold, with details
 */
record FaultResult(
        RecoveryFault fault,
        Outcome outcome,
        List<String> timeline,
        String recoveryTime,
        long tookMs,
        List<String> checked,
        List<String> broken) {
    /** The lines above the rows. */
    static final List<String> TABLE_HEAD = List.of(
            "| fault | what the client did, in order (seconds since the fault began) | time to resume or to report"
                    + " | properties |",
            "|---|---|---|---|");

    /** The text below the rows. */
    static final String LEGEND = "Times start when a pause, network outage or journal replacement ends. For a killed"
            + " process or a stopped leader they start with the fault and include any restart. Lease"
            + " times include the wait for the next renewal, which is due after a third of the TTL.";

    boolean held() {
        return !checked.isEmpty() && broken.isEmpty();
    }

    String row() {
        return "| " + fault + " | **" + outcome + "**: " + String.join("; ", timeline) + " | " + recoveryTime + " | "
                + (held() ? checked.size() + " held" : "BROKEN: " + String.join("; ", broken)) + " |";
    }

    ObjectNode json() {
        return Json.object()
                .put("fault", fault.number())
                .put("title", fault.title())
                .put("expected", fault.expected().name())
                .put("ending", outcome.name())
                .set("client", Json.strings(timeline))
                .put("time", recoveryTime)
                .put("tookMs", tookMs)
                .set("properties", Json.strings(checked))
                .set("broken", Json.strings(broken))
                .put("held", held());
    }
}
