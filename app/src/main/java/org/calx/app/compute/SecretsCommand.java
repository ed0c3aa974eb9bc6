package org.calx.app.compute;

import java.io.Console;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.calx.api.internal.file.Unchecked;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.internal.secrets.SecretApi;
import org.calx.grid.api.internal.secrets.SecretApi.SecretName;
import org.calx.grid.api.internal.secrets.SecretApi.SecretView;
import org.calx.grid.api.internal.secrets.SecretApi.SetSecret;
import org.calx.grid.cli.Terminal;
import org.calx.service.method.NoParams;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code calx secret}. A value is never an argument, which other users and the shell's history would see. */
@Command(name = "secrets", description = "List your stored secrets, after setting or deleting one.")
final class SecretsCommand extends GridCall {
    private static final int MAX_INPUT_BYTES = 4 * SecretApi.MAX_VALUE_CHARS;

    @Option(names = "--set", paramLabel = "NAME", description = "The variable to store.")
    private String stored;

    @Option(names = "--delete", paramLabel = "NAME", description = "The variable to delete.")
    private String deleted;

    @Option(names = "--share", description = "The whole account's secret, instead of your own.")
    private boolean isForAccount;

    @Override
    void run() {
        if (stored != null) {
            client().call(
                            "set_secret",
                            new SetSecret(new SecretName(stored, isForAccount), readValue()),
                            SecretView.class);
        }
        if (deleted != null) {
            client().call("delete_secret", new SecretName(deleted, isForAccount), SecretView.class);
        }
        List<SecretView> secrets = List.of(client().call("get_secrets", new NoParams(), SecretView[].class));
        terminal()
                .result(
                        Map.of("secrets", secrets),
                        () -> secrets.isEmpty()
                                ? "No secrets."
                                : Terminal.table("VARIABLE,SHARED,USER,TIME", secrets, SecretsCommand::row));
    }

    private static List<Object> row(SecretView secret) {
        return List.of(
                secret.variable(),
                secret.shared() ? "yes" : "no",
                secret.userId(),
                Instant.ofEpochSecond(secret.timeS()));
    }

    private String readValue() {
        if (stored.contains("=")) {
            throw new UserError(ExitCode.USAGE, "give only the name; type the value when asked, or pipe it in");
        }
        Console console = System.console();
        if (console != null && console.isTerminal()) {
            char[] typed = console.readPassword("Value of %s: ", stored);
            return typed == null ? "" : new String(typed);
        }
        return Unchecked.get(() -> new String(System.in.readNBytes(MAX_INPUT_BYTES), StandardCharsets.UTF_8)
                .replaceFirst("\\r?\\n\\z", ""));
    }
}
