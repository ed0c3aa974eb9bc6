package org.calx.app.provider;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.internal.address.VenueUrl;
import org.calx.grid.protocol.Enrolment.NodeSpec;
import org.calx.provider.agent.Provider;
import org.calx.provider.agent.Site;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.internal.cluster.ClusterSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx provider join}. */
@Command(name = "join", description = "Register your machines at a venue. Its buyers' commands will run on them.")
public final class JoinCommand implements Callable<Integer> {
    @Mixin
    private ProviderOptions options;

    @Mixin
    private GpuOption gpus;

    @Mixin
    private SiteOptions site;

    @Mixin
    private PriceOptions price;

    @Mixin
    private GradeImageOption gradeImage;

    @Mixin
    private OutboundOption outbound;

    @Option(
            names = "--url",
            required = true,
            description =
                    "The venue's gateway, or several separated by commas. Use https unless it is on this machine.")
    private String url;

    @Option(
            names = "--token",
            required = true,
            description = "From calx provider token create, or from the page. It works once.")
    private String token;

    @Option(
            names = "--name",
            defaultValue = "cluster",
            description = "The name that buyers see. Default: ${DEFAULT-VALUE}.")
    private String name;

    @Option(
            names = "--region",
            defaultValue = "unknown",
            description = "The power grid's zone, such as DE or US-TEX. Default: ${DEFAULT-VALUE}.")
    private String region;

    @Option(
            names = "--interconnect",
            defaultValue = "none",
            description = "Such as infiniband or ethernet. With none, the default, a lease stays on one node.")
    private String interconnect;

    @Option(names = "--simulated", description = "Label the machines as simulated for buyers.")
    private boolean simulated;

    @Option(
            names = "--servers",
            split = ",",
            paramLabel = "ADDRESS:PORT",
            description = "Join as one cluster the machines on which calx provider serve runs.")
    private List<String> servers;

    @Option(names = "--key", paramLabel = "FILE", description = "With --servers: the key that they share.")
    private Path key;

    @Override
    public Integer call() {
        boolean priced = price.isGiven();
        boolean isHead = options.with(provider -> Files.exists(ClusterSettings.file(provider.folder())));
        if (isHead || servers != null || key != null) {
            connectServers();
        }
        boolean hasOutbound = options.with(provider -> outbound.choose(provider, site.site()));
        if (hasOutbound) {
            options.with(provider -> site.site().outboundProblem(provider.tools(), provider.folder()))
                    .ifPresent(problem -> {
                        throw new UserError(ExitCode.UNAVAILABLE, problem + ", or pass --no-outbound");
                    });
        }
        Provider.Registration done = options.with(provider -> gradeImage
                .applyTo(gpus.applyTo(provider))
                .join(
                        VenueUrl.of(url),
                        token,
                        site.site(),
                        new Provider.Listing(name, region, interconnect, simulated)));
        System.out.println("joined as cluster " + done.joined().clusterId() + " of account "
                + done.joined().accountId());
        done.nodes()
                .forEach(node -> System.out.println(node.name() + ": " + node.units() + " x " + node.model()
                        + ", class " + node.grade().gradeClass()));
        done.rejected().forEach(node -> System.err.println("not offered: " + node.name() + ": " + node.reason()));
        options.with(Provider::unprovenFeatures)
                .forEach((feature, reason) -> System.err.println("not offered: " + feature + ": " + reason));
        String network = options.with(provider -> OutboundOption.save(provider, hasOutbound));
        System.out.println(network);
        if (priced) {
            done.nodes().stream()
                    .map(NodeSpec::model)
                    .distinct()
                    .forEach(model -> System.out.println(
                            PriceOptions.describe(options.with(provider -> provider.setPrice(price.of(model))))));
        }
        if (done.nodes().stream()
                .anyMatch(node ->
                        LocalEngine.NODE.equals(node.name()) && !node.uuids().isEmpty())) {
            options.with(provider -> provider.attest(LocalEngine.NODE))
                    .forEach(check -> System.out.println(check.toText()));
        }
        System.out.println("next: " + (priced ? "" : "calx provider price, then ") + "calx provider run");
        return done.nodes().isEmpty() ? ExitCode.FAILED : ExitCode.OK;
    }

    private void connectServers() {
        if (servers == null || key == null) {
            throw new UserError(ExitCode.USAGE, "a cluster of servers needs both --servers and --key");
        }
        if (!"none".equals(interconnect) || !site.site().equals(Site.local(0))) {
            throw new UserError(
                    ExitCode.USAGE,
                    "--servers measures the machines; leave out --interconnect, --engine, --cores and --telemetry");
        }
        interconnect = options.with(provider -> provider.connectServers(servers, key.toAbsolutePath()));
        System.out.println("measured between the servers: " + interconnect);
    }
}
