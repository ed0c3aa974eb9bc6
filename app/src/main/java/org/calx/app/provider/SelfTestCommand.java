package org.calx.app.provider;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx provider selftest}. */
@Command(
        name = "selftest",
        description = "Scan, and run a trial job on each idle node through the real engine. Needs no account.")
public final class SelfTestCommand implements Callable<Integer> {
    @Mixin
    private ProviderOptions options;

    @Mixin
    private GpuOption gpus;

    @Mixin
    private SiteOptions site;

    @Option(
            names = "--in-image",
            paramLabel = "IMAGE",
            description = "Run the job in this image, as a buyer's would. With PyTorch in it, the job computes.")
    private String image;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        return ScanCommand.print(options.with(provider -> gpus.applyTo(provider).selfTest(site.site(), image)), json);
    }
}
