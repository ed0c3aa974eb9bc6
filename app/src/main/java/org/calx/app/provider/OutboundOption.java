package org.calx.app.provider;

import java.io.Console;
import java.nio.file.Path;
import java.util.Objects;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.provider.Disk;
import org.calx.provider.agent.Provider;
import org.calx.provider.agent.Site;
import picocli.CommandLine.Option;

/** Whether jobs may reach the internet. The answer at {@code join} stays in the agent's folder, and is the default of {@code run}. */
final class OutboundOption {
    private static final String FILE = "outbound";

    @Option(
            names = "--outbound",
            description =
                    "Let jobs connect to the internet, but not to private networks or yours. On Slurm, your firewall must see to that.")
    private boolean isOn;

    @Option(
            names = "--no-outbound",
            description = "Give jobs no network. Without either option, join asks in a terminal, and run follows join.")
    private boolean isOff;

    /** The option, or else the saved answer. */
    boolean isAllowed(Provider provider) {
        if (isOn && isOff) {
            throw new UserError(ExitCode.USAGE, "give either --outbound or --no-outbound");
        }
        return isOn || !isOff && Disk.exists(provider.folder().resolve(FILE));
    }

    /** Asks a person at a terminal who has given no option. On Slurm the agent cannot bar private networks, so it suggests no. */
    boolean choose(Provider provider, Site site) {
        Console console = System.console();
        if (isOn || isOff || console == null || !console.isTerminal()) {
            return isAllowed(provider);
        }
        boolean isSuggested = site.slurm() == null;
        console.printf(
                "Most buyers need the internet, for pip, notebooks and models. Their traffic comes from your address.%n%s%n",
                isSuggested
                        ? "Private networks and this machine's own stay barred."
                        : "On Slurm, your firewall must bar your private networks.");
        String answer;
        do {
            answer = Objects.requireNonNullElse(
                            console.readLine("Let jobs connect to the internet? %s ", isSuggested ? "[Y/n]" : "[y/N]"),
                            "n")
                    .strip();
        } while (!answer.matches("(?i)|y|yes|n|no"));
        return answer.isEmpty() ? isSuggested : answer.matches("(?i)y|yes");
    }

    /** Saves the answer, and returns the sentence that states it. */
    static String save(Provider provider, boolean isAllowed) {
        Path file = provider.folder().resolve(FILE);
        if (isAllowed) {
            Disk.write(file, "");
        } else {
            Disk.delete(file);
        }
        return describe(isAllowed);
    }

    static String describe(boolean isAllowed) {
        return isAllowed
                ? "jobs can connect to the internet"
                : "jobs have no internet access, so notebooks and most tasks go to other providers; --outbound allows it";
    }
}
