package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/** {@code timeline}, with its page in a real browser. */
@Tag("system")
class TimelineTest {
    private static final Instant START = Instant.parse("2090-01-01T00:00:00Z");
    private static final Path CHROMIUM = Path.of("/usr/bin/chromium");
    private static final String MARKUP = "</script><img src=x>&/*DATA*/$1";

    /** Uses the page as a reader would, and leaves what it saw in the title. */
    private static final String READER = """
            <script>
            const seen = [byId("refusals").textContent, document.images.length];
            const x = xOf(view.lanes[0].refusals[0].start);
            const y = scroller.getBoundingClientRect().top + AXIS + view.laneHeight / 2;
            const pixel = context.getImageData(x, AXIS + view.laneHeight / 2, 1, 1).data;
            seen.push(pixel[0] > 180 && pixel[1] < 60 ? "red" : pixel.join());
            canvas.dispatchEvent(new PointerEvent("pointermove", { clientX: x, clientY: y }));
            seen.push(byId("tip").textContent.includes("STALE_TOKEN sequence=7 length=5"), byId("tip").textContent.startsWith(data.lanes[1]));
            const before = view.span;
            byId("zoomIn").click();
            seen.push(before / view.span);
            byId("resource").value = data.resources.indexOf("stock");
            byId("resource").dispatchEvent(new Event("change"));
            seen.push(byId("writes").textContent, view.lanes.length);
            document.title = seen.join("|");
            </script></body>""";

    @TempDir
    private Path directory;

    @Test
    void thePageDrawsZoomsFiltersAndKeepsNamesAsText() throws Exception {
        assumeTrue(Files.isExecutable(CHROMIUM), "SKIPPED: there is no chromium on this machine");
        writeIncident();
        final Path page = draw("page.html");
        Files.writeString(page, Files.readString(page).replace("</body>", READER));
        final Path dom = directory.resolve("dom.html");
        final ProcessBuilder builder = new ProcessBuilder(
                        CHROMIUM.toString(),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-background-networking",
                        "--host-resolver-rules=MAP * ~NOTFOUND",
                        "--window-size=1200,600",
                        "--user-data-dir=" + directory.resolve("profile"),
                        "--dump-dom",
                        page.toUri().toString())
                .redirectOutput(dom.toFile())
                .redirectError(directory.resolve("browser.log").toFile());
        builder.environment().put("HOME", directory.toString());
        final Process browser = builder.start();
        try {
            assertTrue(browser.waitFor(2, TimeUnit.MINUTES));
        } finally {
            browser.descendants().forEach(ProcessHandle::destroyForcibly);
            browser.destroyForcibly();
        }

        assertEquals(
                "1 refusal|0|red|true|true|2|4 accepted writes|1",
                Files.readString(dom).replaceAll("(?s).*?<title>(.*?)</title>.*", "$1"));
    }

    @Test
    void thePictureIsWellFormedAndKeepsNamesAsText() throws Exception {
        writeIncident();

        final Document svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(draw("picture.svg").toFile());

        assertEquals(0, svg.getElementsByTagName("img").getLength());
        for (final String text :
                List.of(MARKUP, "token 2, orders", "STALE_TOKEN", "accepted write (9)", "tenure (3)")) {
            assertTrue(svg.getDocumentElement().getTextContent().contains(text), text);
        }
    }

    @Test
    void aTenureThatBeganBeforeTheRangeHasItsHolder() throws IOException {
        writeIncident();

        final String svg =
                Files.readString(draw("late.svg", "--since", "2090-01-01T00:00:25Z", "--resource", "orders"));

        assertTrue(svg.contains("host-b") && svg.contains("tenure (1)") && svg.contains("refused (1)"), svg);
    }

    /** With {@code -Dtimeline.journal=DIR}, it leaves a journal of ten million records there, for measurements. */
    @Test
    void manyHoldersAndRecordsStayBelowTheSizeLimitAndAreAllCounted() throws IOException {
        final String kept = System.getProperty("timeline.journal");
        final int tenures = kept == null ? 30_000 : 100_000;
        final int writes = kept == null ? 2 : 99;
        final Path journalDirectory = kept == null ? directory.resolve("journal") : Path.of(kept);
        try (SampleJournal journal = new SampleJournal(journalDirectory, 64 << 20, 64 << 20)) {
            for (int token = 1; token <= tenures; token++) {
                final int handle = (token - 1) % (kept == null ? 2000 : 100);
                final String padding = kept == null ? "<".repeat(110) : "";
                journal.at(Instant.now().plusMillis(100L * token));
                journal.fence(handle, "orders-" + handle + padding, token, "host-" + token % 299 + padding);
                journal.write(handle, token, writes);
                if (token % (kept == null ? 3 : 2000) == 0) {
                    journal.refuse(handle, token - 1, token, "late" + padding);
                }
            }
        }
        for (final String name : List.of("many.html", "many.svg")) {
            final Path file = directory.resolve(name);
            final InProcess timeline = InProcess.run("timeline", journalDirectory.toString(), "--out", file.toString());
            assertTrue(
                    timeline.out().contains(" holders=300 refusals=" + tenures / (kept == null ? 3 : 2000)),
                    timeline.out() + timeline.err());
            assertTrue(Files.size(file) <= 5_000_000, name + " " + Files.size(file));
        }
        assertTrue(
                Files.readString(directory.resolve("many.svg")).contains("accepted write (" + tenures * writes + ")"));
    }

    @Test
    void badInputWritesNoFile() {
        writeIncident();
        final String out = directory.resolve("out.html").toString();
        final String journal = directory.resolve("journal").toString();

        assertRefused("nothing to draw", journal, "--out", out, "--until", "2001-01-01");
        assertRefused("must end in .html or .svg", journal, "--out", out + ".png");
        assertRefused("existing directory", journal, "--out", out + "/in.html");
        assertRefused("not a usable journal", journal + "/gen-000000000001", "--out", out);
        assertFalse(Files.exists(Path.of(out)));
    }

    private void writeIncident() {
        try (SampleJournal journal = new SampleJournal(directory.resolve("journal"), 1 << 20)) {
            journal.at(START);
            journal.fence(0, "orders", 1, MARKUP);
            journal.write(0, 1, 3);
            journal.at(START.plusSeconds(20));
            journal.fence(0, "orders", 2, "host-b");
            journal.write(0, 2, 2);
            journal.at(START.plusSeconds(30));
            journal.refuse(0, 1, 2, MARKUP);
            journal.at(START.plusSeconds(40));
            journal.fence(1, "stock", 3, "host-b");
            journal.write(1, 3, 4);
        }
    }

    private Path draw(final String name, final String... options) {
        final Path file = directory.resolve(name);
        final List<String> args = new ArrayList<>(List.of("timeline", directory.toString(), "--out", file.toString()));
        args.addAll(options.length == 0 ? List.of("--since", START.toString()) : List.of(options));
        final InProcess timeline = InProcess.run(args.toArray(String[]::new));
        assertEquals(0, timeline.exitCode(), timeline.err());
        return file;
    }

    private static void assertRefused(final String message, final String... args) {
        final InProcess refused = InProcess.run(
                Stream.concat(Stream.of("timeline"), Stream.of(args)).toArray(String[]::new));
        assertEquals(2, refused.exitCode(), refused.err());
        assertTrue(refused.err().contains(message), refused.err());
    }
}
