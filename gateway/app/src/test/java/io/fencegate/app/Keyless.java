package io.fencegate.app;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lets the tests start a separate sequencer or gateway without a seal key, so that they can make up tickets. */
final class Keyless {
    private Keyless() {}

    /** Returns the environment for a command line. */
    static Map<String, String> environmentOf(final List<String> args, final Map<String, String> variables) {
        final Map<String, String> all = new HashMap<>(variables);
        if (!args.isEmpty() && List.of("sequencer", "gateway").contains(args.getFirst())) {
            all.put("FENCEGATE_SEAL_REQUIRED", "false");
        }
        return all;
    }
}
