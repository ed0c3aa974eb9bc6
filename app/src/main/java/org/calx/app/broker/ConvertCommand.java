package org.calx.app.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.convert.Converter.Converted;
import org.calx.convert.FileConversion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx broker convert}. */
@Command(
        name = "convert",
        description = "Convert confirmations, payments and orders between FIX, ISO 20022, SWIFT MT and JSON.")
final class ConvertCommand implements Runnable {
    private static final int MAX_LISTED_LOSSES = 20;

    @Parameters(paramLabel = "FILE", description = "Messages in any of the formats, which is detected.")
    private Path file;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "FORMAT",
            description = "iso20022, mt, fix or json; or one message type, such as secl.001 or mt300.")
    private String format;

    @Option(
            names = "--out",
            paramLabel = "PATH",
            description = "A file, or an existing folder that gets a file for each message. Default: standard output.")
    private Path out;

    @Option(
            names = "--set",
            paramLabel = "FIELD=VALUE",
            description = "Add or replace a field in each message, such as sender=BANKUS33.")
    private Map<String, String> overrides = new LinkedHashMap<>();

    @Option(names = "--allow-loss", description = "Convert even if values are dropped, cut or rounded, and list them.")
    private boolean allowLoss;

    @Override
    public void run() {
        List<Converted> messages = FileConversion.convert(file, format, overrides);
        List<String> losses = FileConversion.losses(messages);
        if (!losses.isEmpty() && !allowLoss) {
            String listed = losses.stream().limit(MAX_LISTED_LOSSES).collect(Collectors.joining("; "));
            String more =
                    losses.size() > MAX_LISTED_LOSSES ? "; and " + (losses.size() - MAX_LISTED_LOSSES) + " more" : "";
            throw new UserError(
                    ExitCode.USAGE, file + " would lose data: " + listed + more + ". Pass --allow-loss to accept that");
        }
        if (out == null) {
            System.out.writeBytes(FileConversion.joined(messages).getBytes(UTF_8));
            System.out.flush();
        } else {
            FileConversion.write(messages, out);
        }
        losses.forEach(loss -> System.err.println("loss: " + loss));
    }
}
