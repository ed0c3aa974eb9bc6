package org.calx.app.compute;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.cli.SshCommands;
import org.calx.service.PrivateFiles;
import org.calx.support.AtomicFile;

/** The files that OpenSSH needs on a buyer's machine. The Python client writes the same ones. */
final class SshFiles {
    private static final String INCLUDE = "Include calx/*.conf";

    private SshFiles() {}

    /** The given key or the user's usual one. A user without any gets one beside the login. */
    static Path identity(Optional<Path> given) {
        try {
            return SshCommands.identity(given);
        } catch (UserError none) {
            if (given.isPresent()) {
                throw none;
            }
            Path key = Logins.usersFile().resolveSibling("id_ed25519");
            if (!Files.exists(key)) {
                generate(key);
            }
            return SshCommands.identity(Optional.of(key));
        }
    }

    /** Asks OpenSSH, which knows the user's includes and patterns, whether a section other than ours and {@code Host *} applies. */
    static boolean isConfigured(String host) {
        try {
            Process ssh = new ProcessBuilder("ssh", "-vG", "--", host)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String log = new String(ssh.getErrorStream().readAllBytes(), UTF_8);
            // OpenSSH names the pattern that matched, so only its file shows that a section is ours.
            return log.lines()
                    .filter(line -> !line.contains("calx-" + host + ".conf line "))
                    .anyMatch(line -> line.matches(".*: Applying options for (?!\\*$|calx-).*"));
        } catch (IOException noOpenSsh) {
            return false;
        }
    }

    private static void generate(Path key) {
        try {
            PrivateFiles.createFolder(key.getParent());
            new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "calx", "-f", key.toString())
                    .inheritIO()
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.UNAVAILABLE,
                    "cannot create " + key + "; install OpenSSH's ssh-keygen, or pass --identity",
                    e);
        }
    }

    /**
     * Stores a host's section in a file of its own. The configuration includes it at the top, because OpenSSH takes an option's first value.
     *
     * @param folder the user's {@code .ssh}
     * @return the section's file
     */
    static Path write(Path folder, String host, String section) {
        Path file = folder.resolve("calx").resolve(host + ".conf");
        Path config = folder.resolve("config");
        try {
            PrivateFiles.createFolder(file.getParent());
            AtomicFile.writePrivate(file, (section + "\n").getBytes(UTF_8), AtomicFile.Sync.FULL);
            boolean exists = Files.exists(config);
            String old = exists ? withoutByteOrderMark(Files.readAllBytes(config)) : "";
            if (old.lines().noneMatch(INCLUDE::equals)) {
                AtomicFile.writePrivate(
                        exists ? config.toRealPath() : config,
                        (INCLUDE + "\n" + old).getBytes(ISO_8859_1),
                        AtomicFile.Sync.FULL);
            }
            return file;
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.FAILED,
                    "cannot update " + config + " (" + e.getMessage() + "); leave out --write to print the section",
                    e);
        }
    }

    /** One character for each byte, so that any encoding survives. UTF-16, which OpenSSH rejects, becomes UTF-8. */
    private static String withoutByteOrderMark(byte[] bytes) {
        String text = new String(bytes, ISO_8859_1);
        return text.matches("(?s)(\\xFF\\xFE|\\xFE\\xFF).*")
                ? new String(new String(bytes, UTF_16).getBytes(UTF_8), ISO_8859_1)
                : text.replaceFirst("^\\xEF\\xBB\\xBF", "");
    }
}
