package org.calx.app;

import picocli.CommandLine.Command;

/** Prints the same as {@code calx --version}. */
@Command(name = "version", description = "Print the release and its commit.")
final class VersionCommand implements Runnable {
    @Override
    public void run() {
        System.out.println(new Main.Version().getVersion()[0]);
    }
}
