package io.fencegate.app.output;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.app.cli.Formats;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One JSON object is one line, whatever is in it. */
class JsonTest {
    @Test
    void fieldsKeepTheirOrderAndTypes() {
        final String json = Json.text(Json.object()
                .put("resource", "orders")
                .put("token", Long.MAX_VALUE)
                .put("held", true)
                .put("none", (String) null)
                .set("list", Json.strings(List.of("a", "b")))
                .set("inner", Json.object().put("x", 1)));

        assertEquals(
                "{\"resource\":\"orders\",\"token\":9223372036854775807,\"held\":true,\"none\":null,"
                        + "\"list\":[\"a\",\"b\"],\"inner\":{\"x\":1}}",
                json);
    }

    @Test
    void quotesControlCharactersAndHalfSurrogatesAreEscaped() {
        assertEquals(
                "{\"t\":\"a\\\"b\\\\c\\nd\\re\\tf\\u0000gé\\ud800x\"}",
                Json.text(Json.object().put("t", "a\"b\\c\nd\re\tf\0gé\ud800x")));
    }

    @Test
    void pairedSurrogatesStand() {
        assertEquals("{\"t\":\"\ud83d\ude00\"}", Json.text(Json.object().put("t", "\ud83d\ude00")));
    }

    @Test
    void aTokenIsAlsoAnExactString() {
        assertEquals(
                "{\"token\":72057594037927937,\"tokenText\":\"72057594037927937\",\"term\":65536,\"serial\":1}",
                Json.text(Formats.putToken(Json.object(), (1L << 56) + 1)));
    }
}
