package io.fencegate.app.timeline;

import io.fencegate.app.output.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes a timeline as one HTML page that loads nothing. The page's script draws it from JSON. */
final class HtmlTimeline {
    private static final int TENURES_MAX = 10_000;
    private static final int WRITES_MAX = 12_000;
    private static final int REFUSALS_MAX = 4000;

    private HtmlTimeline() {}

    /** Returns a timeline whose page stays below 5 MB. */
    static Timeline newTimeline() {
        return new Timeline(TENURES_MAX, WRITES_MAX, REFUSALS_MAX);
    }

    static String render(final Timeline timeline) throws IOException {
        final long originMs = TimeUnit.NANOSECONDS.toMillis(timeline.firstNs);
        final long originNs = TimeUnit.MILLISECONDS.toNanos(originMs);
        final ObjectNode json = Json.object()
                .put("originMs", originMs)
                .put("spanUs", TimeUnit.NANOSECONDS.toMicros(timeline.lastNs - originNs))
                .put("merged", timeline.isMerged());
        timeline.usedLanes().forEach(json.putArray("laneOrder")::add);
        json.set("lanes", Json.strings(timeline.lanes.all()));
        json.set("resources", Json.strings(timeline.resources.all()));
        addItems(json.putArray("tenures"), timeline.tenures, originNs);
        addItems(json.putArray("writes"), timeline.writes, originNs);
        addItems(json.putArray("refusals"), timeline.refusals, originNs);
        // Without a "<", no name can end the script element.
        final String data = Json.text(json).replace("<", "\\u003c");
        return resource("timeline.html")
                .replace("/*WARNING*/", timeline.warning())
                .replace("/*SCRIPT*/", resource("timeline.js"))
                .replace("/*DATA*/", data);
    }

    private static void addItems(final ArrayNode items, final Layer layer, final long originNs) {
        for (final Item item : layer.items()) {
            items.addArray()
                    .add(item.lane)
                    .add(item.resource)
                    .add(TimeUnit.NANOSECONDS.toMicros(item.startNs - originNs))
                    .add(TimeUnit.NANOSECONDS.toMicros(item.endNs - item.startNs))
                    .add(item.count)
                    .add(item.tokens())
                    .add(item.detail);
        }
    }

    private static String resource(final String name) throws IOException {
        try (InputStream in = HtmlTimeline.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
