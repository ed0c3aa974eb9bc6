package org.calx.app.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Whether systemd deletes what a user has in {@code /dev/shm} when the user's last session ends ({@code RemoveIPC} in
 * logind.conf(5)): the message buffers of members that go on running are there.
 */
public final class Logout {
    private static final int FIRST_ORDINARY_USER = 1_000;

    private final Path root;

    /** @param root the machine's root folder */
    Logout(Path root) {
        this.root = root;
    }

    /** What is to be done about it on this machine, empty if nothing. */
    public static String mend() {
        try {
            int user = (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
            return new Logout(Path.of("/")).mend(user, System.getProperty("user.name"));
        } catch (IOException | RuntimeException e) {
            return "";
        }
    }

    static Finding finding() {
        String mend = mend();
        return mend.isEmpty()
                ? Finding.good("Logout", "ends no process's message buffers")
                : Finding.limited("Logout", "systemd deletes the message buffers of nodes that keep running", mend);
    }

    String mend(int userId, String user) throws IOException {
        boolean safe = userId < FIRST_ORDINARY_USER
                || !Files.isDirectory(root.resolve("run/systemd/system"))
                || Files.exists(root.resolve("var/lib/systemd/linger").resolve(user))
                || isSwitchedOff();
        return safe ? "" : "loginctl enable-linger " + user + ", or run the nodes as a system user";
    }

    private boolean isSwitchedOff() throws IOException {
        Path file = root.resolve("etc/systemd/logind.conf");
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (Stream<String> lines = Files.lines(file)) {
            return lines.anyMatch(line -> line.strip().matches("(?i)RemoveIPC *= *(no|false|off|0)"));
        }
    }
}
