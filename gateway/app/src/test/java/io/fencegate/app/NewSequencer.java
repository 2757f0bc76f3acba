package io.fencegate.app;

import io.fencegate.assembly.role.Creation;
import java.nio.file.Path;
import java.util.List;

/** Does the work of {@code server create} for the tests that start a sequencer on an empty {@code --dir}. */
final class NewSequencer {
    private static final String DIR = "--dir";

    private NewSequencer() {}

    /** Does nothing for other command lines, or if they have a grant delay. */
    static void declareFor(final List<String> args) {
        final boolean runsNodes = args.size() > 1
                && args.get(0).equals("sequencer")
                && args.get(1).startsWith("--");
        if (!runsNodes || args.stream().anyMatch(arg -> arg.contains("sequencer.grant.delay"))) {
            return;
        }
        for (int i = 0; i < args.size(); i++) {
            if (args.get(i).equals(DIR)) {
                declare(Path.of(args.get(i + 1)));
            } else if (args.get(i).startsWith(DIR + "=")) {
                declare(Path.of(args.get(i).substring(DIR.length() + 1)));
            }
        }
    }

    static void declare(final Path directory) {
        final Creation creation = new Creation(directory);
        if (!creation.hasLog()) {
            creation.request();
        }
    }
}
