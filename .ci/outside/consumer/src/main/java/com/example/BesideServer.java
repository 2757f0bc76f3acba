package com.example;

import io.fencegate.testkit.EmbeddedFencegate;

/** Runs a command with FENCEGATE_URL set to an embedded Fencegate, and exits with the command's code. */
public final class BesideServer {
    private BesideServer() {}

    public static void main(final String[] args) throws Exception {
        final int exitCode;
        try (var fencegate = EmbeddedFencegate.start()) {
            final ProcessBuilder command = new ProcessBuilder(args).inheritIO();
            command.environment().put("FENCEGATE_URL", fencegate.udpUrl());
            exitCode = command.start().waitFor();
        }
        System.exit(exitCode);
    }
}
