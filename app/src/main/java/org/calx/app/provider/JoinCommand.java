package org.calx.app.provider;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.internal.address.VenueUrl;
import org.calx.grid.protocol.Enrolment.NodeSpec;
import org.calx.provider.agent.Provider;
import org.calx.provider.agent.ServerSetup;
import org.calx.provider.agent.Site;
import org.calx.provider.internal.network.ServerAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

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
            description = "From calx provider token create, or from the page. It joins one cluster.")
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
            names = "--cluster",
            paramLabel = "NAME",
            description = "Join as one server of your cluster of this name, so that jobs can span its servers.")
    private String cluster;

    @Option(
            names = "--network",
            paramLabel = "CIDR",
            defaultValue = "0.0.0.0/0",
            description = "With --cluster: the servers' private network, if this machine is in several.")
    private String network;

    @Option(
            names = "--port",
            defaultValue = "7400",
            description = "With --cluster: the TCP and UDP port between the servers. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Mixin
    private RdmaOptions rdma;

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description = "With --cluster: install, join and start these machines over SSH instead of this one.")
    private List<String> hosts;

    @Spec
    private CommandSpec spec;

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
        checkClusterOptions();
        if (hosts != null) {
            joinHosts();
            return ExitCode.OK;
        }
        ServerSetup setup = options.with(provider -> new ServerSetup(provider.tools(), provider.folder()));
        if (cluster != null) {
            name = cluster;
            options.with(provider -> {
                setup.setAddress(ServerAddress.find(network) + ":" + port);
                rdma.save(provider);
                return null;
            });
        } else if (setup.isHead() || servers != null || key != null) {
            connectServers();
        } else {
            setup.clearAddress();
        }
        return join(priced, setup.isHead());
    }

    private void checkClusterOptions() {
        ParseResult given = spec.commandLine().getParseResult();
        List<String> wrong = cluster == null
                ? List.of("--hosts", "--network", "--port", "--rdma", "--roce")
                : List.of("--name", "--interconnect", "--servers", "--key", "--engine", "--telemetry");
        wrong.stream().filter(given::hasMatchedOption).findFirst().ifPresent(option -> {
            throw new UserError(
                    ExitCode.USAGE, option + (cluster == null ? " needs" : " does not go with") + " --cluster");
        });
        if (hosts != null && (hosts.isEmpty() || hosts.contains(""))) {
            throw new UserError(ExitCode.USAGE, "--hosts needs names, such as gpu1,gpu2");
        }
        if (hosts != null && given.hasMatchedOption("--dir")) {
            throw new UserError(ExitCode.USAGE, "--hosts joins in the folder of the systemd unit; leave out --dir");
        }
    }

    /** The hosts have no terminal, so the question about internet access is asked here. */
    private void joinHosts() {
        List<String> words = new ArrayList<>();
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptionsSet()) {
            String word = option.longestName();
            if (!word.matches("--(hosts|(no-)?outbound)")) {
                words.add(
                        option.arity().max() == 0
                                ? word
                                : word + "=" + String.join(",", option.originalStringValues()));
            }
        }
        words.add(options.with(provider -> outbound.choose(provider, site.site())) ? "--outbound" : "--no-outbound");
        new RemoteJoin(VenueUrl.of(url).split(",")[0], words).run(hosts);
    }

    private int join(boolean priced, boolean isHead) {
        boolean hasOutbound = options.with(provider -> outbound.choose(provider, site.site()));
        if (hasOutbound && !isHead) {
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
        String access = options.with(provider -> OutboundOption.save(provider, hasOutbound));
        System.out.println(access);
        if (priced) {
            done.nodes().stream()
                    .map(NodeSpec::model)
                    .distinct()
                    .forEach(model -> System.out.println(
                            PriceOptions.describe(options.with(provider -> provider.setPrice(price.of(model))))));
        }
        String own = options.with(provider -> new ServerAddress(provider.folder()).node());
        if (done.nodes().stream()
                .anyMatch(node -> own.equals(node.name()) && !node.uuids().isEmpty())) {
            options.with(provider -> provider.attest(own)).forEach(check -> System.out.println(check.toText()));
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
    }
}
