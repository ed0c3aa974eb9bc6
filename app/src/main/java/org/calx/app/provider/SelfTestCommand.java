package org.calx.app.provider;

import java.util.List;
import java.util.concurrent.Callable;
import org.calx.provider.Check;
import org.calx.provider.agent.Provider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx provider selftest}. */
@Command(
        name = "selftest",
        description = "Scan, run a trial job on each idle node, try the GPUs, and write a report. Needs no account.")
public final class SelfTestCommand implements Callable<Integer> {
    @Mixin
    private ProviderOptions options;

    @Mixin
    private GpuOption gpus;

    @Mixin
    private SiteOptions site;

    @Mixin
    private GradeImageOption gradeImage;

    @Option(
            names = "--in-image",
            paramLabel = "IMAGE",
            description = "Run the job in this image, as a buyer's would. With PyTorch in it, the job computes.")
    private String image;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        return options.with(all -> {
            Provider provider = gradeImage.applyTo(gpus.applyTo(all));
            List<Check> checks = provider.selfTest(site.site(), image);
            int exitCode = ScanCommand.print(checks, json);
            System.err.println("The report to send in is " + SelfTestReport.write(provider, checks));
            return exitCode;
        });
    }
}
