package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.verification.SharedClassData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/**
 * The proxy gives the replies and relay frames that each release's {@code record-proxy} recorded. It may add commands,
 * optional arguments, keys of maps and lines of INFO, and may change the text after an error's verdict.
 */
@Tag("system")
@ExtendWith(SharedClassData.class)
class ReleasedProxyTest {
    private static final List<String> FIRST_KEYS_OF_MAPS = List.of("$server", "$resource");
    private static final String LISTEN = "--set=proxy.listen=127.0.0.1:0";
    private static final String TIMEOUT = "--set=client.timeout=50s";

    @Test
    void everyRecordedRequestGetsItsReply(@TempDir final Path directory) throws Exception {
        try (LocalDeployment stage = LocalDeployment.open(directory, "unused");
                ProxyDialogue dialogue = new ProxyDialogue(startProxies(stage))) {
            assertReplies(dialogue, Path.of("released/e52a50a0/proxy.txt"));
            assertReplies(dialogue, Path.of("released/1da1b4e5/proxy.txt"));
        }
    }

    private static void assertReplies(final ProxyDialogue dialogue, final Path file) throws IOException {
        final List<String> transcript = Files.readAllLines(file);
        final int[] requests = IntStream.range(0, transcript.size())
                .filter(line -> transcript.get(line).startsWith("> "))
                .toArray();
        final List<String> changes = new ArrayList<>();
        for (final int line : requests) {
            final String request = transcript.get(line).substring(2);
            final String recorded = transcript.get(line + 1).substring(2);
            final String reply = dialogue.reply(request);
            if (!isCompatible(request, recorded, reply)) {
                changes.add("%nline %d: %s%n  was %s%n  now %s".formatted(line + 1, request, recorded, reply));
            }
        }

        assertNotEquals(0, requests.length);
        assertEquals(List.of(), changes, file.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | FG.RENEW      | "-LEASE_LOST a"          | "-LEASE_LOST b"
            false | FG.RENEW      | "-LEASE_LOST a"          | "-DENIED a"
            false | FG.GET        | [":0", "$1"]             | [":0", ":1"]
            false | FG.GET        | [":0", "$1"]             | [":0", "$1", "$new"]
            true  | FG.HOLDER     | {"$a": ":1"}             | {"$new": ":2", "$a": ":1"}
            false | FG.HOLDER     | {"$a": ":1", "$b": ":2"} | {"$a": ":1"}
            true  | FG.HOLDER     | ["$resource", "$a"]      | ["$resource", "$a", "$new", ":2"]
            false | FG.HOLDER     | ["$resource", "$a"]      | {"$resource": "$a"}
            true  | COMMAND       | [["$a", ":2"]]           | [["$new", ":1"], ["$a", ":-2"]]
            false | COMMAND       | [["$a", ":2"]]           | [["$a", ":3"]]
            false | COMMAND LIST  | ["$a", "$b"]             | ["$a", "$new"]
            true  | COMMAND COUNT | ":19"                    | ":20"
            false | COMMAND COUNT | ":19"                    | ":18"
            true  | INFO          | "$a:1\\nb:2"             | "$a:1\\nnew:3\\nb:2"
            false | INFO          | "$a:1\\nb:2"             | "$a:1"
            """)
    void onlyAdditionsAreCompatible(
            final boolean expected, final String request, final String recorded, final String reply) {
        assertEquals(expected, isCompatible(request, recorded, reply));
    }

    private static List<Integer> startProxies(final LocalDeployment stage) {
        final String users = stage.directory().resolve("users").toString();
        Programs.fencegate("secret-of-root", "credentials", users, "add", "root", "--stdin");
        Programs.fencegate("secret-of-guest", "credentials", users, "add", "guest", "--stdin", "--prefix=guest/");
        final ServerProcess up = stage.startServer(
                "up",
                "up",
                "--nodes=1",
                "--set=sequencer.credentials.file=" + users,
                "--set=gateway.credentials.file=" + users,
                "--set=sequencer.operator=root",
                "--set=client.label=recorder",
                "--set=proxy.login.required=true",
                LISTEN,
                TIMEOUT);
        return List.of(
                port(up), port(stage.startServer("proxy", "proxy", "--set=proxy.connections=1", LISTEN, TIMEOUT)));
    }

    private static int port(final ServerProcess server) {
        return Integer.parseInt(server.endpoint(Settings.PROXY_LISTEN).replaceFirst(".*:", ""));
    }

    private static boolean isCompatible(final String request, final String recorded, final String reply) {
        final Object old = new Yaml().load(recorded);
        final Object now = new Yaml().load(reply);
        if (request.equals("COMMAND COUNT")) {
            return now.toString().matches(":\\d+") && count(now) >= count(old);
        }
        if (request.startsWith("INFO")) {
            return now.toString()
                    .lines()
                    .toList()
                    .containsAll(old.toString().lines().toList());
        }
        if (request.startsWith("COMMAND") && old instanceof List<?> commands && now instanceof List<?> found) {
            return commands.stream().allMatch(command -> found.stream().anyMatch(next -> isSameCommand(command, next)));
        }
        return keeps(old, now);
    }

    private static int count(final Object integer) {
        return Integer.parseInt(integer.toString().substring(1));
    }

    /** A command's arity becomes negative when it gets an optional argument. */
    private static boolean isSameCommand(final Object old, final Object now) {
        return old.equals(now) || old.toString().replaceFirst(", :", ", :-").equals(now.toString());
    }

    /** Arrays keep their length, because clients unpack them by position. */
    private static boolean keeps(final Object old, final Object now) {
        if (old instanceof Map<?, ?> map && now instanceof Map<?, ?> found) {
            return map.keySet().stream().allMatch(key -> keeps(map.get(key), found.get(key)));
        }
        if (old instanceof List<?> array && now instanceof List<?> found) {
            if (!array.isEmpty() && FIRST_KEYS_OF_MAPS.contains(array.get(0))) {
                return found.size() % 2 == 0 && keeps(asMap(array), asMap(found));
            }
            return array.size() == found.size()
                    && IntStream.range(0, array.size()).allMatch(i -> keeps(array.get(i), found.get(i)));
        }
        if (old instanceof String error && error.startsWith("-") && now instanceof String found) {
            return error.split(" ")[0].equals(found.split(" ")[0]);
        }
        return old.equals(now);
    }

    /** RESP2 sends a map as a flat array. */
    private static Map<Object, Object> asMap(final List<?> array) {
        final Map<Object, Object> map = new HashMap<>();
        for (int i = 0; i < array.size(); i += 2) {
            map.put(array.get(i), array.get(i + 1));
        }
        return map;
    }
}
