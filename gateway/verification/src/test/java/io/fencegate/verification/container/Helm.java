package io.fencegate.verification.container;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs helm and kubectl so that they see only the file {@code kubeconfig} of a test's directory, never the user's. */
record Helm(Path directory) {
    static final String CHART = Image.SOURCES.resolve("chart").toString();

    /** Starts a command whose words are separated by spaces. The word CHART stands for the chart's path. */
    Program start(final String words) throws IOException {
        final List<String> command = new ArrayList<>(List.of(words.split(" +")));
        command.replaceAll(word -> word.equals("CHART") ? CHART : word);
        final ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
        builder.environment().put("HOME", directory.toString());
        builder.environment().put("KUBECONFIG", directory.resolve("kubeconfig").toString());
        return Program.start(builder, directory);
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(final String words) throws IOException, InterruptedException {
        return start(words).succeed();
    }
}
