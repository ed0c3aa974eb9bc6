package org.calx.app.contract;

import java.nio.file.Path;
import java.util.Arrays;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.contracts.terms.Templates;
import org.calx.contracts.terms.Templates.Language;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx contract new}. */
@Command(name = "new", description = "Create a contract folder from an example, with its source and compiled module.")
final class NewCommand implements Runnable {
    @Parameters(paramLabel = "FOLDER", description = "A new or empty folder.")
    private Path folder;

    @Option(
            names = "--example",
            paramLabel = "NAME",
            defaultValue = "call-spread",
            description =
                    "digital, call-spread, barrier, compute-power, revenue-share or sla-cover (default: call-spread).")
    private String example;

    @Option(
            names = "--language",
            paramLabel = "LANGUAGE",
            defaultValue = "assemblyscript",
            description = "assemblyscript (default) or rust.")
    private String language;

    @Override
    public void run() {
        Language chosen = Arrays.stream(Language.values())
                .filter(each -> each.name().equalsIgnoreCase(language))
                .findFirst()
                .orElseThrow(() ->
                        new UserError(ExitCode.USAGE, "--language must be assemblyscript or rust, not " + language));
        System.out.println("created " + folder + ": " + String.join(", ", Templates.create(folder, example, chosen)));
        System.out.println("after a change, rebuild it there with: " + chosen.buildCommand());
    }
}
