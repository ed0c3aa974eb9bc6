package org.calx.app.provider;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.provider.Check;
import org.calx.service.method.ApiJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx provider scan}. */
@Command(
        name = "scan",
        description = "Check that machines can be rented out, and name a remedy for each failure. Needs no account.")
public final class ScanCommand implements Callable<Integer> {
    @Mixin
    private ProviderOptions options;

    @Mixin
    private GpuOption gpus;

    @Mixin
    private SiteOptions site;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        return print(options.with(provider -> gpus.applyTo(provider).scan(site.site())), json);
    }

    /** @return the exit code */
    static int print(List<Check> checks, boolean json) {
        if (json) {
            System.out.println(
                    ApiJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(Map.of("checks", checks)));
        } else {
            checks.forEach(check -> System.out.println(check.toText()));
        }
        return checks.stream().anyMatch(check -> check.status() == Check.Status.FAIL)
                ? ExitCode.UNAVAILABLE
                : ExitCode.OK;
    }
}
