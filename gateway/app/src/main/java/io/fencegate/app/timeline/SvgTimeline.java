package io.fencegate.app.timeline;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Writes a timeline as a picture without a script. */
final class SvgTimeline {
    private static final int ITEMS_MAX = 1700;
    private static final int WIDTH = 960;
    private static final int LEFT = 190;
    private static final int PLOT_WIDTH = WIDTH - LEFT - 60;
    private static final int TOP = 70;
    private static final int TICKS = 5;
    private static final int LANES_TALL_MAX = 12;
    private static final int LANE_TALL = 56;
    private static final int LANE_SHORT = 22;
    private static final int NAME_LENGTH_MAX = 24;
    private static final double CHARACTER_WIDTH = 7.5;
    private static final String STYLE =
            "text{font:12px sans-serif;fill:#1c2430}.axis{fill:#566070;text-anchor:middle}.grid{stroke:#dde2e8}"
                    + ".tenure{fill:#cfe0f5;stroke:#5b8cc9}.write{fill:#14467f}.refusal{fill:#d01c1c;stroke:#fff}.reason{fill:#b01212;font-weight:bold}";

    private final StringBuilder svg = new StringBuilder();
    private final Map<Integer, Integer> tops = new HashMap<>();
    private final Timeline timeline;
    private final List<Integer> lanes;
    private final int laneHeight;
    private final long spanNs;

    private SvgTimeline(final Timeline timeline) {
        this.timeline = timeline;
        lanes = timeline.usedLanes();
        laneHeight = lanes.size() <= LANES_TALL_MAX ? LANE_TALL : LANE_SHORT;
        spanNs = Math.max(TimeUnit.MILLISECONDS.toNanos(TICKS), timeline.lastNs - timeline.firstNs);
    }

    /** Returns a timeline whose picture stays below 5 MB. */
    static Timeline newTimeline() {
        return new Timeline(ITEMS_MAX, 2 * ITEMS_MAX, ITEMS_MAX);
    }

    static String render(final Timeline timeline) {
        return new SvgTimeline(timeline).draw();
    }

    private String draw() {
        final int height = TOP + lanes.size() * laneHeight + 10;
        add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' viewBox='0 0 %1$d"
                        + " %2$d'><style>%s</style>",
                WIDTH, height, STYLE);
        add("<rect width='%d' height='%d' fill='#fff'/>", WIDTH, height);
        drawLegend();
        if (!timeline.warning().isEmpty()) {
            add("<text class='reason' x='10' y='40'>%s</text>", timeline.warning());
        }
        drawAxis(height);
        for (final int lane : lanes) {
            final int top = TOP + tops.size() * laneHeight;
            final String name = timeline.lanes.all().get(lane);
            tops.put(lane, top);
            add("<line class='grid' x1='10' x2='%d' y1='%d' y2='%2$d'/>", WIDTH - 10, top);
            add(
                    "<text x='10' y='%d'>%s<title>%s</title></text>",
                    top + laneHeight / 2 + 4, escape(shorten(name)), escape(name));
        }
        drawTenures();
        for (final Item write : timeline.writes.items()) {
            add(
                    "<rect class='write' x='%.1f' y='%d' width='%.1f' height='%d'>%s</rect>",
                    x(write.startNs) - 1,
                    tops.get(write.lane) + laneHeight * 5 / 8,
                    Math.max(2, width(write)),
                    laneHeight / 4,
                    title("write", write));
        }
        drawRefusals();
        return svg.append("</svg>\n").toString();
    }

    private void drawLegend() {
        add(
                "<rect class='tenure' x='10' y='12' width='24' height='12'/><text x='40' y='22'>tenure (%d)</text>",
                Timeline.count(timeline.tenures));
        add(
                "<rect class='write' x='190' y='12' width='3' height='12'/><text x='200' y='22'>accepted write"
                        + " (%d)</text>",
                Timeline.count(timeline.writes));
        add(
                "<path class='refusal' d='M400 10l8 8-8 8-8-8z'/><text x='414' y='22'>refused (%d)</text>",
                Timeline.count(timeline.refusals));
        add(
                "<text x='%d' y='22' text-anchor='end'>%sfrom %s UTC</text>",
                WIDTH - 10,
                timeline.isMerged() ? "close items are merged; " : "",
                format("uuuu-MM-dd", timeline.firstNs));
    }

    private void drawAxis(final int height) {
        final String pattern = spanNs > TimeUnit.DAYS.toNanos(1)
                ? "MM-dd HH:mm"
                : spanNs > TimeUnit.MINUTES.toNanos(1) ? "HH:mm:ss" : "HH:mm:ss.SSS";
        for (int tick = 0; tick <= TICKS; tick++) {
            final long timeNs = timeline.firstNs + spanNs / TICKS * tick;
            add("<line class='grid' x1='%.1f' x2='%1$.1f' y1='%d' y2='%d'/>", x(timeNs), TOP - 6, height - 10);
            add("<text class='axis' x='%.1f' y='%d'>%s</text>", x(timeNs), TOP - 12, format(pattern, timeNs));
        }
    }

    /** A caption is left out if it does not fit its bar, or would cover another. */
    private void drawTenures() {
        final StringBuilder captions = new StringBuilder();
        final Map<Integer, Double> captionEnds = new HashMap<>();
        for (final Item tenure : timeline.tenures.items()) {
            final double left = x(tenure.startNs);
            final int top = tops.get(tenure.lane);
            add(
                    "<rect class='tenure' x='%.1f' y='%d' width='%.1f' height='%d'>%s</rect>",
                    left,
                    top + laneHeight / 8,
                    Math.max(2, width(tenure)),
                    laneHeight * 3 / 4,
                    title("tenure", tenure));
            final String token = "token " + tenure.tokens();
            final String full = token + ", " + shorten(timeline.resources.all().get(tenure.resource));
            final String caption = full.length() * CHARACTER_WIDTH <= width(tenure) ? full : token;
            if (caption.length() * CHARACTER_WIDTH <= width(tenure)
                    && left >= captionEnds.getOrDefault(tenure.lane, 0.0)) {
                captionEnds.put(tenure.lane, left + caption.length() * CHARACTER_WIDTH);
                captions.append(String.format(
                        Locale.ROOT,
                        "<text x='%.1f' y='%d'>%s</text>\n",
                        left + 4,
                        top + laneHeight / 8 + (laneHeight == LANE_TALL ? 17 : 11),
                        escape(caption)));
            }
        }
        svg.append(captions);
    }

    private void drawRefusals() {
        final Map<Integer, Double> captionEnds = new HashMap<>();
        for (final Item refusal : timeline.refusals.items()) {
            final double center = x(refusal.startNs);
            final int middle = tops.get(refusal.lane) + laneHeight / 2;
            add(
                    "<path class='refusal' d='M%.1f %dl9 9-9 9-9-9z'>%s</path>",
                    center, middle - 9, title("refusal", refusal));
            final String caption = refusal.detail.split(" ")[0];
            if (laneHeight == LANE_TALL && center >= captionEnds.getOrDefault(refusal.lane, 0.0)) {
                captionEnds.put(refusal.lane, center + (caption.length() + 2) * CHARACTER_WIDTH);
                final boolean fits = center + (caption.length() + 2) * CHARACTER_WIDTH < WIDTH;
                add(
                        "<text class='reason' x='%.1f' y='%d' text-anchor='%s'>%s</text>",
                        center + (fits ? 13 : -13), middle + 4, fits ? "start" : "end", caption);
            }
        }
    }

    private String title(final String kind, final Item item) {
        return "<title>" + (item.count == 1 ? kind : item.count + " " + kind + "s") + ": "
                + escape(shorten(timeline.resources.all().get(item.resource))) + ", token " + item.tokens() + ", "
                + format("HH:mm:ss.SSS", item.startNs) + " " + item.detail + "</title>";
    }

    private double x(final long timeNs) {
        return LEFT + (double) (timeNs - timeline.firstNs) / spanNs * PLOT_WIDTH;
    }

    private double width(final Item item) {
        return x(item.endNs) - x(item.startNs);
    }

    private void add(final String format, final Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    private static String format(final String pattern, final long timeNs) {
        return DateTimeFormatter.ofPattern(pattern).withZone(ZoneOffset.UTC).format(Instant.ofEpochSecond(0, timeNs));
    }

    private static String shorten(final String name) {
        return name.codePointCount(0, name.length()) <= NAME_LENGTH_MAX
                ? name
                : name.substring(0, name.offsetByCodePoints(0, NAME_LENGTH_MAX - 1)) + "\u2026";
    }

    /** Escapes markup, and replaces the characters that XML cannot represent. */
    private static String escape(final String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replaceAll("[\\p{Cc}\\uFFFE\\uFFFF]", "?");
    }
}
