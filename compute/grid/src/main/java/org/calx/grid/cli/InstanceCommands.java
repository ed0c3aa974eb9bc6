package org.calx.grid.cli;

import static org.calx.grid.cli.Terminal.provider;
import static org.calx.grid.cli.Terminal.table;
import static org.calx.grid.cli.Terminal.text;
import static org.calx.grid.cli.Terminal.time;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Instancing.InstanceAutostop;
import org.calx.grid.api.Instancing.InstanceName;
import org.calx.grid.api.Instancing.InstanceQuote;
import org.calx.grid.api.Instancing.InstanceSpec;
import org.calx.grid.api.Instancing.InstanceState;
import org.calx.grid.api.Instancing.InstanceView;
import org.calx.grid.api.Instancing.StartInstance;
import org.calx.grid.api.Instancing.StopInstance;
import org.calx.grid.api.Instancing.StoragePrice;
import org.calx.grid.api.Renewing.LeaseCost;
import org.calx.grid.api.Renewing.RenewalTerms;
import org.calx.grid.api.Renewing.SetRenewal;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.internal.AcceptPrice;
import org.calx.grid.api.internal.Disks;
import org.calx.grid.api.internal.HoldRejection;
import org.calx.grid.api.internal.HoldRejection.HoldSubject;
import org.calx.grid.api.internal.Needing;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.autostop.Idling;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.Rpc;
import org.calx.service.method.NoParams;

/** The commands that start, stop and list instances. */
public final class InstanceCommands {
    /** Another command may use up the allowance between this one's calls. */
    private static final int MAX_ALLOWANCE_ROUNDS = 8;

    private final Rpc rpc;
    private final Runnable pause;
    private final Terminal terminal;
    private final BuyerClient client;

    /** @param pause waits between two polls */
    public InstanceCommands(Rpc rpc, Runnable pause, Terminal terminal) {
        this.rpc = rpc;
        this.pause = pause;
        this.terminal = terminal;
        client = new BuyerClient(rpc, pause);
    }

    /**
     * Shows the price, asks, and starts an instance.
     *
     * @param maxPrice empty for the quoted price
     * @param isWaiting whether it waits for a node that cannot start it now
     * @param isDetached whether to return before it runs
     */
    public void start(InstanceSpec spec, Optional<BigDecimal> maxPrice, boolean isWaiting, boolean isDetached) {
        start(new Disks.InstanceSpec(spec), maxPrice, isWaiting, isDetached);
    }

    /** The same with volumes. */
    public void start(Disks.InstanceSpec wanted, Optional<BigDecimal> maxPrice, boolean isWaiting, boolean isDetached) {
        InstanceSpec spec = wanted.spec();
        Quoted.InstanceQuote quoted = client.call("get_instance_quote", wanted, Quoted.InstanceQuote.class);
        InstanceQuote quote = quoted.quote();
        if (quote.obstacle().isPresent() && !isWaiting) {
            throw new UserError(
                    ExitCode.UNAVAILABLE,
                    spec.name() + " cannot start now: " + text(quote.obstacle())
                            + ". Pass --wait to start it as soon as it can"
                            + (spec.filesOnly() ? "" : "; --files-only gets at the files of one that has run"));
        }
        terminal.confirm(
                describe(spec.name(), quote, client.info().currency())
                        + LeavingNotes.of(quoted)
                        + quoted.ownHours()
                                .map(own -> System.lineSeparator() + "Hours: " + own.describe())
                                .orElse("")
                        + CommissionNote.of(rpc),
                "Start?");
        if (!isDetached) {
            terminal.err().println("it goes on if you interrupt this, until calx instance stop " + spec.name());
        }
        InstanceView view;
        int round = 0;
        do {
            client.allow(quote.allowance());
            StartInstance request = new StartInstance(
                    UUID.randomUUID().toString(),
                    spec,
                    maxPrice.or(() -> Optional.of(quote.price())),
                    Optional.of(quote.diskPerDay()),
                    isWaiting);
            view = await(
                    client.call("start_instance", wanted.toStart(request), InstanceView.class),
                    each -> isDetached && !isPending(each));
        } while (!isUp(view) && lacksAllowance(view) && ++round < MAX_ALLOWANCE_ROUNDS);
        StartWait wait = new StartWait(client, pause, terminal);
        if (!isUp(view)) {
            throw wait.failure(view);
        }
        client.allow(BigDecimal.ZERO);
        show(isDetached ? view : wait.untilWorking(spec.name()));
    }

    private boolean lacksAllowance(InstanceView view) {
        HoldSubject subject = new HoldSubject(Optional.empty(), Optional.of(view.name()));
        return client.callIfKnown(HoldRejection.METHOD, subject, HoldRejection.class)
                .orElseGet(() -> HoldRejection.ofOlderVenue(view.message().orElse("")))
                .lacksAllowance();
    }

    private boolean isPending(InstanceView view) {
        return view.leaseId()
                .filter(id -> client.lease(id).state() == LeaseState.PENDING)
                .isPresent();
    }

    private static boolean isUp(InstanceView view) {
        return view.state().compareTo(InstanceState.RUNNING) <= 0;
    }

    private static String describe(String name, InstanceQuote quote, String currency) {
        List<String> lines = new ArrayList<>();
        lines.add(name + ": " + text(quote.image()) + " at " + provider(quote.provider(), quote.simulated()) + " in "
                + quote.region() + (quote.hasNetwork() ? "" : ", without internet access"));
        if (quote.gpus() == 0) {
            lines.add("Machines: none. It runs for an hour, free, to get at its files");
        } else {
            lines.add("Machines: %d x %s at %s %s each per hour%s while it runs; stopping is free"
                    .formatted(
                            quote.gpus(),
                            quote.model(),
                            text(quote.price()),
                            currency,
                            quote.renewalPrice().equals(quote.price())
                                    ? ""
                                    : " (then " + renewalPrice(quote.renewalPrice()) + ")"));
            lines.add(limit(new RenewalTerms(quote.renewalPrice(), quote.budget(), quote.hours()), currency));
        }
        lines.add("Disk: %d GB at %s %s a day, running or stopped; kept for %d days after a stop, then deleted"
                .formatted(quote.diskGb(), text(quote.diskPerDay()), currency, quote.keepDays()));
        quote.offerEndS()
                .ifPresent(endS -> lines.add("The provider's offer ends at " + time(endS)
                        + ": the machines stop by then, and the disk is kept until "
                        + time(quote.maxKeptUntilS().orElseThrow()) + " at most"));
        lines.add("Held now: " + text(quote.held()) + " " + currency);
        quote.obstacle().ifPresent(obstacle -> lines.add("It waits: " + text(obstacle)));
        return String.join(System.lineSeparator(), lines);
    }

    /** What a renewed hour costs. */
    static String renewalPrice(BigDecimal price) {
        return text(price) + ", or an offer's lower price while that lasts";
    }

    /** What ends a lease that renews. */
    static String limit(RenewalTerms terms, String currency) {
        return "Limit: it renews by the hour up to a budget of %s %s (%s hours; --budget changes it), while your cash lasts and the provider offers the node. Unless it is spot, a later sale of its node interrupts it only after %d days' notice"
                .formatted(
                        text(terms.budget()),
                        currency,
                        terms.hours().stripTrailingZeros().toPlainString(),
                        Quoted.NOTICE_DAYS);
    }

    /** Polls an instance while it waits or starts, and prints each new reason. */
    private InstanceView await(InstanceView first, Predicate<InstanceView> isEnough) {
        InstanceView view = first;
        Optional<String> shown = Optional.empty();
        while (isUp(view) && view.state() != InstanceState.RUNNING && !isEnough.test(view)) {
            if (view.message().isPresent() && !view.message().equals(shown)) {
                shown = view.message();
                terminal.err().println(view.name() + " is " + text(view.state()) + ": " + text(shown));
            }
            pause.run();
            view = get(view.name());
        }
        return view;
    }

    /** @throws RpcException if the account has no instance of this name */
    public InstanceView get(String name) {
        return client.call("get_instance", new InstanceName(name), InstanceView.class);
    }

    /** The lease of an instance, once it has started. @throws UserError if it is not running */
    public long runningLease(String name) {
        InstanceView view = await(get(name), each -> each.state() == InstanceState.WAITING);
        if (view.state() != InstanceState.RUNNING) {
            throw new UserError(
                    ExitCode.FAILED,
                    name + " is " + text(view.state())
                            + view.message().map(why -> ": " + text(why)).orElse("")
                            + (view.state() == InstanceState.STOPPED
                                    ? "; calx instance start " + name + " starts it"
                                    : ""));
        }
        return view.leaseId().orElseThrow();
    }

    /** Stops an instance, and asks first if its disk is to be kept for another time. */
    public void stop(String name, Optional<Integer> keepDays) {
        LeavingNotes.confirmStop(client, terminal, get(name));
        if (keepDays.isEmpty()) {
            show(client.call("stop_instance", new StopInstance(name, keepDays), InstanceView.class));
            return;
        }
        BigDecimal total = get(name).diskPerDay().multiply(BigDecimal.valueOf(keepDays.get()));
        terminal.confirm(
                "The disk of %s is kept for %d days from now, for at most %s %s, and then deleted"
                        .formatted(
                                name, keepDays.get(), text(total), client.info().currency()),
                "Go on?");
        client.allow(total);
        long diskLeaseId = client.call("stop_instance", new StopInstance(name, keepDays), InstanceView.class)
                .diskLeaseId();
        LeaseView asked = client.lease(diskLeaseId);
        LeaseView disk = client.await(asked, each -> !each.extending());
        long promisedS = client.info().nowS()
                + Duration.ofDays(keepDays.get()).minusHours(1).toSeconds();
        if (disk.endS() < promisedS) {
            throw new UserError(
                    ExitCode.FAILED,
                    name + " is stopped, and its disk is kept only until " + time(disk.endS()) + ": "
                            + text(disk.notes().getLast().text()));
        }
        show(get(name));
    }

    /** Asks, and deletes an instance with its disk. */
    public void delete(String name) {
        LeavingNotes.confirmStop(client, terminal, get(name));
        if (get(name).state().compareTo(InstanceState.STOPPED) <= 0) {
            terminal.confirm("This deletes " + name + " with all files on its disk.", "Delete?");
        }
        // A repeat would find no such instance, or a new one.
        InstanceView view = rpc.call("private/grid.delete_instance", new InstanceName(name), InstanceView.class);
        terminal.result(view, () -> name + " is deleted");
    }

    /** Sets after how many idle minutes an instance stops; 0 for never. */
    public void autostop(String name, int minutes) {
        autostop(name, minutes, Optional.empty());
    }

    /** Sets after how many idle minutes an instance stops, and whether running work counts as use. */
    public void autostop(String name, int minutes, Optional<Boolean> waitsForWork) {
        InstanceView view = client.call(
                "set_instance_autostop",
                new Idling.InstanceAutostop(new InstanceAutostop(name, minutes), waitsForWork),
                InstanceView.class);
        terminal.result(
                view,
                () -> minutes == 0
                        ? name + " keeps running when idle"
                        : name + " stops after " + minutes + " idle minutes, and keeps its disk");
    }

    /** Sets the price of a unit-hour up to which a lease renews once its own is no longer fixed. */
    public void acceptPrice(long leaseId, BigDecimal maxPrice) {
        LeaseCost cost = client.call("accept_price", new AcceptPrice(leaseId, maxPrice), LeaseCost.class);
        terminal.result(
                cost, () -> cost.warning().orElse("lease " + leaseId + " accepts a price of up to " + text(maxPrice)));
    }

    /** Sets the budget within which a lease renews. */
    public void renew(long leaseId, BigDecimal budget) {
        LeaseCost cost = client.call("set_renewal", new SetRenewal(leaseId, budget), LeaseCost.class);
        client.allow(BigDecimal.ZERO);
        terminal.result(cost, () -> cost.renewal()
                .map(terms ->
                        "lease %d renews for at most %s each per hour while it has a job, up to %s in all (%s hours)"
                                .formatted(leaseId, text(terms.price()), text(terms.budget()), terms.hours()))
                .orElse("lease " + leaseId + " does not renew"));
    }

    /** Prints the account's instances, or one of them. */
    public void list(Optional<String> name) {
        if (name.isPresent()) {
            show(get(name.get()));
            return;
        }
        List<InstanceView> all = List.of(client.call("get_instances", new NoParams(), InstanceView[].class));
        terminal.result(Map.of("instances", all), () -> all.isEmpty() ? "No instances." : tabulate(all));
    }

    private void show(InstanceView view) {
        terminal.result(view, () -> tabulate(List.of(view)));
    }

    static String tabulate(List<InstanceView> instances) {
        return table(
                        "INSTANCE,STATE,MACHINES,PRICE,DISK,DISK A DAY,KEPT UNTIL,COST SO FAR,PROVIDER",
                        instances,
                        view -> List.of(
                                view.name(),
                                view.state(),
                                view.filesOnly() ? "files only" : view.gpus() + " x " + view.model(),
                                view.price(),
                                view.diskGb() + " GB",
                                view.diskPerDay(),
                                view.state().compareTo(InstanceState.STOPPED) > 0
                                                || view.leaseId().isPresent()
                                        ? "-"
                                        : time(view.keptUntilS()),
                                view.cost(),
                                provider(view.provider(), view.simulated())))
                + instances.stream()
                        .flatMap(view ->
                                view.message().map(message -> "\n" + view.name() + ": " + text(message)).stream())
                        .collect(Collectors.joining());
    }

    /** Prints the venue's templates. */
    public void templates() {
        List<Needing.Template> all = rpc.list("public/grid.get_templates", new NoParams(), Needing.Template.class);
        terminal.result(
                Map.of("templates", all),
                () -> table(
                        "TEMPLATE,IMAGE,DESCRIPTION,NEEDS",
                        all,
                        full -> List.of(
                                full.template().name(),
                                full.template().image(),
                                full.template().description(),
                                String.join(" ", full.needs().orElse(List.of())))));
    }

    /** Sets a cluster's price for disks. */
    public void setStoragePrice(StoragePrice price) {
        terminal.result(
                client.call("set_storage_price", price, StoragePrice.class),
                () -> "new disks at cluster " + price.clusterId() + " cost " + text(price.price()) + " a GB and month");
    }
}
