package org.calx.app.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.jspecify.annotations.NullMarked;

/**
 * Installs Calx on hosts that lack it, joins them, and starts their systemd units, with the system's {@code ssh}.
 *
 * @param options those of {@code join} on each host
 */
@NullMarked
record RemoteJoin(String venueUrl, List<String> options) {
    private static final String AS_ROOT = "if [ $(id -u) = 0 ]; then sh; else sudo -n sh; fi";

    /** The shell reads the whole group first, so that no program can take the rest of it as input. */
    private static final String SCRIPT = """
            {
              set -e
              PATH=$PATH:/usr/local/bin url=%s
              command -v calx >/dev/null || curl -fsSL "$url/download/install.sh" | sh -s "$url" agent
              calx provider join --dir /var/lib/calx-provider %s
              systemctl enable calx-provider
              systemctl restart calx-provider
            } </dev/null
            """;

    /** Tries every host, and fails if any has not joined. */
    void run(List<String> hosts) {
        List<String> failed = hosts.stream().filter(host -> !join(host)).toList();
        if (!failed.isEmpty()) {
            throw new UserError(ExitCode.FAILED, "not joined: " + String.join(",", failed) + "; repeat it for those");
        }
        System.out.println("the agent runs on " + String.join(", ", hosts));
    }

    private boolean join(String host) {
        System.out.println(host + ":");
        String words = options.stream().map(RemoteJoin::quote).collect(Collectors.joining(" "));
        Process ssh;
        try {
            ssh = new ProcessBuilder("ssh", "-T", "--", host, AS_ROOT)
                    .inheritIO()
                    .redirectInput(Redirect.PIPE)
                    .start();
        } catch (IOException e) {
            throw new UserError(ExitCode.UNAVAILABLE, "--hosts needs OpenSSH's ssh; install it", e);
        }
        try (OutputStream script = ssh.getOutputStream()) {
            script.write(SCRIPT.formatted(quote(venueUrl), words).getBytes(UTF_8));
        } catch (IOException hasEnded) {
            return false;
        }
        return ssh.onExit().join().exitValue() == 0;
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
