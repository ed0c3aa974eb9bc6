package org.calx.app.provider;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.ToolOutput;
import org.calx.provider.telemetry.UnreadableOutput;
import org.calx.service.method.ApiJson;
import org.calx.table.TableFault;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx provider inspect}. */
@Command(
        name = "inspect",
        description =
                "Read a saved output of nvidia-smi, dcgm-exporter, rocm-smi, amd-smi, npu-smi, nccl-tests, gpu-burn, sacct or dmesg.")
public final class InspectCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "The output; its kind is recognised.")
    private Path file;

    @Option(
            names = "--columns",
            split = ",",
            paramLabel = "NAME",
            description = "The queried fields of a table without a header.")
    private List<String> columns;

    @Option(names = "--json", description = "Print JSON. An unknown value is null.")
    private boolean json;

    @Override
    public Integer call() {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw new UserError(ExitCode.NOT_FOUND, "there is no file " + file);
        }
        try {
            Report report = ToolOutput.read(file, columns == null ? List.of() : columns);
            System.out.println(
                    json
                            ? ApiJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(report.toMap())
                            : report.toText());
            return ExitCode.OK;
        } catch (TableFault e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        } catch (UnreadableOutput | IOException e) {
            throw new UserError(ExitCode.USAGE, "cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
