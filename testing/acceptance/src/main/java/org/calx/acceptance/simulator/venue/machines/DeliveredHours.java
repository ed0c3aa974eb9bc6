package org.calx.acceptance.simulator.venue.machines;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Rows;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.service.method.ApiJson;

/** Compares the hours that were sold, those that the engines delivered, and those that the venue counts. */
record DeliveredHours(Scene scene) implements Check {
    static final String UNPAID = "delivered-hours-unpaid";

    /** A heartbeat and the lag of an engine's accounting. */
    private static final long LAG_S = 30;

    /** An agent whose calls time out is blind for some minutes. */
    private static final long FAULT_LAG_S = 600;

    /** An agent that is back within this time counts on, as after its own restart. */
    private static final long MAX_BRIEF_CUT_S = 120;

    @Override
    public void daily() {
        scene.deals
                .all()
                .filter(Deal::isOfMachines)
                .filter(deal -> deal.view.startS() < scene.nowS())
                .forEach(this::compare);
    }

    private void compare(Deal deal) {
        LeaseView lease = deal.view;
        long fromS = lease.startS();
        long toS = Math.min(lease.endS(), scene.nowS());
        long deliveredS = deliveredUnitS(deal, fromS, toS);
        long downtimes = scene.clusters
                .truths()
                .flatMap(truth -> truth.downtimes.stream())
                .filter(each -> each.fromS() <= toS && fromS <= each.toS())
                .count();
        long faults = scene.history.faults(fromS, toS).count();
        long slackS = lease.gpus() * (LAG_S * (1 + downtimes) + FAULT_LAG_S * faults);
        String counted = "got %s GPU-seconds, and the venue counts %s".formatted(deliveredS, lease.usedS());
        if (lease.usedS()
                > deliveredS + forgottenLoansUnitS(deal, fromS, toS) + slackS + lease.gpus() * briefCutsS(lease)) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "undelivered-hours-billed",
                    deal,
                    counted,
                    scene.history.circumstances(fromS, toS));
        }
        long soldS = lease.gpus() * (toS - fromS);
        // Without the venue, an agent keeps holding GPUs that the next part of the same hours no longer has.
        long unpaidS = (faults > 0 ? Math.min(deliveredS, soldS) : deliveredS)
                - concededUnitS(deal)
                - carriedUnitS(deal, fromS, toS)
                - preemptedUnitS(deal, toS)
                - slackS
                - lease.usedS();
        if (unpaidS > 0
                && !hasUnsentReports(lease)
                && scene.history.wasCalm(scene.nowS(), scene.nowS())
                && unpaidS > listedUnitS(deal, fromS, toS)) {
            String[] causes = scene.history.circumstances(fromS, toS);
            scene.violate(
                    causes.length == 0 ? Promise.HOURS_ARE_PAID_AND_USABLE : Promise.NOBODY_PAYS_FOR_ANOTHER,
                    UNPAID,
                    deal,
                    counted,
                    causes);
        }

        boolean couldDeliver = faults == 0
                && !deal.hasLostHistory
                && !deal.noted("bought in")
                && !deal.noted("preempted")
                && !scene.wasDown(lease.provider(), fromS, toS);
        if (couldDeliver && !scene.isOfJob(lease) && deliveredS < soldS - slackS) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "sold-hours-unusable",
                    deal,
                    "got %s of its %s GPU-seconds from working nodes".formatted(deliveredS, soldS));
        }
    }

    private long briefCutsS(LeaseView lease) {
        return powerCuts(lease)
                .filter(cut -> cut.start().getEpochSecond() < lease.endS())
                .mapToLong(cut -> scene.world.incidents().endOf(cut).getEpochSecond()
                        - cut.start().getEpochSecond())
                .filter(seconds -> seconds <= MAX_BRIEF_CUT_S)
                .sum();
    }

    private Stream<Incident> powerCuts(LeaseView lease) {
        return scene.world.incidents().since(Instant.ofEpochSecond(lease.startS()), Incident.Kind.PROVIDER).stream()
                .filter(cut -> cut.target().equals(Breakdowns.POWER + lease.provider()));
    }

    /** Jobs that outlast their lease run on their owner's other hours, which are billed. In a fault their agent learns that only later. */
    private long carriedUnitS(Deal deal, long fromS, long toS) {
        if (deal.continuedId == 0 || !deal.usesOwnHours()) {
            return 0;
        }
        return untilRepairUnitS(deal, fromS, toS);
    }

    /** Its buyer was told that billing has stopped, as after a release. */
    private long preemptedUnitS(Deal deal, long toS) {
        return deal.view.notes().stream()
                .filter(note -> note.text().startsWith("preempted"))
                .mapToLong(note -> untilRepairUnitS(deal, note.timeS(), toS))
                .sum();
    }

    /** What a lease got from a time on, while a fault kept the news of that time from its agent. */
    private long untilRepairUnitS(Deal deal, long fromS, long toS) {
        return deliveredUnitS(deal, fromS, scene.history.heardS(fromS, toS));
    }

    /** What a lease got in a lost time, if an item has listed its usage. */
    private long listedUnitS(Deal deal, long fromS, long toS) {
        SimulatedVenue venue = scene.world.venue();
        boolean isListed = Stream.of(
                        venue.calx("recover", venue.folder(), "--json"),
                        venue.calx("recover", venue.folder(), "--json", "--closed"))
                .flatMap(result -> ApiJson.MAPPER.readTree(result.out()).valueStream())
                .anyMatch(Rows.where("kind", "usage").and(Rows.where("deal", "lease " + deal.id())));
        return scene.history
                .faults(fromS, toS)
                .filter(fault -> isListed && History.isLoss(fault))
                .mapToLong(loss -> deliveredUnitS(
                        deal, loss.lostSince().getEpochSecond(), loss.start().getEpochSecond()))
                .sum();
    }

    /**
     * What other leases lent a workload in a lost time or a fault. It did use those GPUs. The venue may no longer know their leases, or
     * the agent has not heard that the loan has ended.
     */
    private long forgottenLoansUnitS(Deal deal, long fromS, long toS) {
        return scene.history
                .faults(fromS, toS)
                .filter(fault -> History.isLoss(fault) || deal.noted("goes on with on-demand hours"))
                .flatMapToLong(fault -> scene.clusters
                        .truths()
                        .mapToLong(truth -> truth.borrowedUnitS(
                                deal.place(),
                                fault.lostSince().getEpochSecond(),
                                scene.world.incidents().endOf(fault).getEpochSecond())))
                .sum();
    }

    /** Whether an agent went off for hours while the venue was away, so that its own fault delays its reports. */
    private boolean hasUnsentReports(LeaseView lease) {
        return powerCuts(lease)
                .filter(cut -> scene.history.lasted(cut, Duration.ofHours(1)))
                .anyMatch(cut -> !scene.history.wasCalm(
                        cut.start().getEpochSecond(), cut.start().getEpochSecond()));
    }

    private long concededUnitS(Deal deal) {
        return scene.history
                .callsOn(deal.id(), "dispute")
                .filter(_ -> deal.noted("upheld") || deal.hasLostHistory)
                .mapToLong(call -> deliveredUnitS(
                        deal,
                        call.params().get("from_s").asLong(),
                        call.params().get("to_s").asLong()))
                .sum();
    }

    private long deliveredUnitS(Deal deal, long fromS, long toS) {
        return scene.clusters
                .truths()
                .mapToLong(truth -> truth.deliveredUnitS(deal.place(), fromS, toS))
                .sum();
    }
}
