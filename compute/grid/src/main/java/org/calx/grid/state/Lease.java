package org.calx.grid.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.grid.api.Billing.Dispute;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Note;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.internal.state.LeaseUse;
import org.calx.grid.internal.state.Shape;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Work.Slot;

/**
 * Machines that an account has rented, and the money for them. The account is the buyer.
 *
 * <p>Its state and its money each have one writer, in {@code org.calx.grid.internal}.
 */
public final class Lease extends Document {
    /** How often a buyer may swap nodes, beyond once for each unit. */
    public static final int MAX_PLACEMENTS = 100;

    /** The model of a disk's lease. Those of machines are in upper case. */
    public static final String DISK_MODEL = "disk";

    static final int MAX_NOTES = 20;

    public LeaseState state = LeaseState.PENDING;
    public Origin origin = Origin.RENT;
    public Tier tier;
    public String model;
    public int units;
    public long startS;
    public long endS;

    /** The lowest class among its first nodes, which replacements must reach. */
    public GradeClass grade;

    /** The region that the buyer asked for; null for any. */
    public String region;

    /** What must come with each of its GPUs or cores, also on a replacement. */
    public Shape minShare = Shape.ANY;

    /** The cluster that runs it now. */
    public long clusterId;

    /** Who answers for it: the first provider, or the account that resold it. */
    public int seller;

    /** The buyer's price from each time on; an extension adds an entry. */
    public TreeMap<Long, Long> pricesMicros = new TreeMap<>();

    public List<Placement> placements = new ArrayList<>();
    public List<Note> notes = new ArrayList<>();
    public LeaseUse use = new LeaseUse();

    /** What the exchange holds of the buyer's cash. */
    public long heldMicros;

    /** What the exchange has been asked to hold, and has not answered. */
    public long pendingMicros;

    /** The end that an extension will set once its money is held; 0 for none. */
    public long pendingEndS;

    /** What the exchange holds of the seller's cash for it: part of a bond, or a reseller's loss. */
    public long coverMicros;

    /** Time up to here is paid. */
    public long settledS;

    /** Time up to here is complete, and is paid at {@link #payableAtS} unless disputed. */
    public long payableS;

    public long payableAtS;

    /** Whether the buyer has waived the dispute window, so that complete time is paid at once. */
    public boolean isUsageAccepted;

    /** Totals so far, by payment flow. */
    public Map<String, Long> paidMicros = new TreeMap<>();

    /** Usage billed so far. */
    public long billedUnitS;

    /** All charges to the buyer so far, less credits. */
    public long billedMicros;

    /** The open dispute; null for none. */
    public Dispute dispute;

    /** Time up to here has been disputed, and cannot be again. */
    public long disputedS;

    /** When the open dispute ends by itself; 0 until that is set. */
    public long disputeDueS;

    /** Whether the provider has contested the open dispute. */
    public boolean isContested;

    /** Whether the open dispute covers the fee. */
    public boolean isFeeDisputed;

    /** The fee for its release, until a dispute of it is decided. */
    public long feeMicros;

    /** When that fee was paid. */
    public long feeS;

    /** It is released after this long without a job or an SSH connection; 0 for never. */
    public long idleLimitS;

    /** The hours of a workload's own lease that cost the release fee to leave; equal times for none. */
    public long committedFromS;

    public long committedToS;

    /** Null unless it is extended while it has a job. */
    public Renewal renewal;

    /** The instance whose machines or disk it pays for; 0 for none. */
    public long instanceId;

    /** Its ended jobs whose secrets still mask late output. They lose them when it is settled. */
    public List<Long> jobsWithSecrets = new ArrayList<>();

    /** When it was last in use, as far as this process knows. */
    public transient long usedS;

    /** The offer of its remaining time; null for none. */
    public Resale resale;

    /** The lease that it is bought from, the auction that it bids in, or the delivery that pays for it. */
    public long sourceId;

    /** The standing offer that it was rented from; 0 for none. */
    public long offerId;

    /** Whether a running offer has priced any of its hours, so that its price is not one at which it may renew. */
    public boolean hasOfferPrice;

    /** The price limit of its job or service, which a renewal keeps to after an offer; null for none. */
    public Long maxPriceMicros;

    /** The first lease of its hours, if it was resold or split off; otherwise 0. */
    public long contractId;

    /** Whether its provider answers for undelivered hours, to buyers and investors. Only the first lease of those hours says so. */
    public boolean isFirm;

    /** The curve's mean price of its hours from each time on, when they were agreed. Likewise. */
    public TreeMap<Long, Long> agreedCurveMicros = new TreeMap<>();

    /** The yearly decay of that curve, in millionths. */
    public long agreedDecayPpm;

    /** The provider's rent of the firm hours that were released because it did not deliver. */
    public long undeliveredMicros;

    /** What an hour of the open dispute earns above its price, on the curve of its opening; null unless the hours are firm. */
    public Long disputeRiseMicros;

    /** The firm hours of upheld disputes that are not settled yet, oldest first. */
    public List<Claim> upheld = new ArrayList<>();

    /** The firm hours that were released for a fee, until a dispute of it is decided; null for none. */
    public Claim released;

    /** Their rent. */
    public long releasedMicros;

    /** Those who resold it before its seller did, first to last. */
    public List<Reseller> resellers = new ArrayList<>();

    /** Whether its price comes from the lease book or a conversion, so that its bills do not feed the index. */
    public boolean isTraded;

    /** What an hour costs its buyer together with the futures that were converted into it; null without a hedge. */
    public Long allInMicros;

    /** Whether it may run although a part of its rent is still in its buyer's futures. Until then it cannot change hands. */
    public boolean awaitsRent;

    /** Whether its holder has been notified of the failure that goes on. */
    public boolean isFailureNotified;

    /** The forward for which it sets nodes aside; null for none. */
    public String forward;

    /** The standing offers of its nodes. */
    public final transient List<Order> offers = new ArrayList<>();

    /** Reported joules by region and hour since 1970-01-01. */
    public Map<String, TreeMap<Long, Long>> energyJ = new TreeMap<>();

    /** The energy for which certificates were retired. */
    public long greenWh;

    /** The last transfer of its use; null if there was none. The buyer still pays. */
    public Transfer transfer;

    /** The id of the last transfer request of each account that has held it. */
    public Map<Integer, String> transferRequests = new TreeMap<>();

    /** Why its provider cannot deliver it now; null if it can. */
    public String fault;

    /** When that began. */
    public long faultS;

    /** Since when it has no machines, because its job was preempted; 0 if it has them. */
    public long preemptedS;

    /** When the service must next look at it. */
    public transient long wakeS;

    /** Its jobs that are not over. */
    public final transient List<Job> jobs = new ArrayList<>();

    /** How a lease came about. */
    public enum Origin {
        RENT,
        /** Rented for one job, and billed only while that runs. */
        JOB,
        RESALE,
        /** A bid, which gets placements only if it wins. */
        BID,
        /** Keeps nodes off the market for an auction, a standing offer or a sold forward, and never runs. */
        AUCTION,
        /** The hours of a forward, for which the clearing house pays. */
        DELIVERY,

        /** Converted from futures, or a month of a firm contract. */
        HEDGE,

        /** Pays for an instance's disk, with a unit for each GB. It books no machines. */
        DISK
    }

    /** An earlier holder of resold hours. */
    public static final class Reseller {
        public int accountId;

        /** The price at which it sold. */
        public long priceMicros;

        /** What the exchange holds of its cash for its loss. */
        public long coverMicros;
    }

    /** Hours that earn this much above their price if they count as undelivered, however long a dispute of them takes. */
    public record Claim(long fromS, long toS, long riseMicros) {}

    /** @param buyerLeaseId the lease that is buying it and waits for its money; 0 for none */
    public record Resale(long fromS, long priceMicros, long buyerLeaseId) {}

    /** @param reference the sender's message to the recipient */
    public record Transfer(int fromAccountId, int toAccountId, String reference) {}

    /** The account that may use its machines. */
    public int holder() {
        return transfer == null ? accountId : transfer.toAccountId();
    }

    /** The number of the lease that the provider agreed to. */
    public long contract() {
        return contractId == 0 ? id : contractId;
    }

    /** The number by which its agent knows it. */
    public long place() {
        return use.placeId == 0 ? id : use.placeId;
    }

    /** Sets its start and its only price. */
    public void begin(long fromS, long priceMicros) {
        startS = fromS;
        settledS = fromS;
        payableS = fromS;
        pricesMicros = new TreeMap<>(Map.of(fromS, priceMicros));
    }

    /** Whether it will not run again. */
    public boolean isOver() {
        return state.compareTo(LeaseState.ENDED) >= 0;
    }

    /** Whether it does not renew because its GPUs are sold to another buyer. */
    public boolean isDisplaced() {
        return renewal != null && renewal.soldS == endS;
    }

    /** Whether it is paid for, and runs or will run. */
    public boolean isLive() {
        return state == LeaseState.RESERVED || state == LeaseState.RUNNING;
    }

    /** The placements at this time, or at its start if that is later. */
    public List<Placement> current(long nowS) {
        long atS = Math.max(startS, Math.min(nowS, endS - 1));
        return placements.stream().filter(placement -> placement.covers(atS)).toList();
    }

    /** The placements that overlap an interval. */
    public List<Placement> during(long fromS, long toS) {
        return placements.stream()
                .filter(placement -> Math.max(placement.fromS, fromS) < Math.min(placement.toS, toS))
                .toList();
    }

    /** The cluster that had the lease at a time; outside its time, the latest. */
    public long clusterAt(long atS) {
        return during(atS, atS + 1).stream()
                .map(placement -> placement.clusterId)
                .findFirst()
                .orElse(clusterId);
    }

    /** When the lease first moved to another cluster after a time; {@link Long#MAX_VALUE} if it has not. */
    public long movedAfterS(long atS) {
        long cluster = clusterAt(atS);
        return placements.stream()
                .filter(placement -> placement.fromS > atS && placement.clusterId != cluster)
                .mapToLong(placement -> placement.fromS)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The placements in the disputed time, which are of one cluster; without a dispute, all of them. */
    public List<Placement> disputed() {
        return dispute == null || dispute.fromS() == dispute.toS()
                ? placements
                : during(dispute.fromS(), dispute.toS());
    }

    /** The next start or end of upheld hours after a time; {@link Long#MAX_VALUE} if there is none. */
    public long upheldEdgeAfterS(long atS) {
        return upheld.stream()
                .mapToLong(claim -> claim.fromS > atS ? claim.fromS : claim.toS)
                .filter(edgeS -> edgeS > atS)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The nodes at this time, or at its start if that is later. */
    public List<Slot> slots(long nowS) {
        return current(nowS).stream()
                .map(placement -> new Slot(placement.nodeName, placement.units))
                .toList();
    }

    /** The buyer's price of its latest hours. */
    public long priceMicros() {
        return pricesMicros.lastEntry().getValue();
    }

    /** The most that an interval can cost the buyer, rounded up. */
    public long valueMicros(long fromS, long toS) {
        long value = 0;
        long untilS = toS;
        for (Map.Entry<Long, Long> price : pricesMicros.descendingMap().entrySet()) {
            long sinceS = Math.max(fromS, price.getKey());
            long unitS = units * Math.max(0, untilS - sinceS);
            for (Placement placement : placements) {
                unitS -= placement.drawnUnitS(sinceS, Math.min(untilS, placement.toS));
            }
            value += Amounts.valueMicros(price.getValue(), 1, unitS);
            untilS = Math.min(untilS, price.getKey());
        }
        return value;
    }

    /** Reported unit-seconds in an interval. */
    public long usedUnitS(long fromS, long toS) {
        return placements.stream()
                .mapToLong(placement -> placement.usage.sum(fromS, toS))
                .sum();
    }

    @Override
    public boolean isOpen() {
        return state != LeaseState.SETTLED && state != LeaseState.REJECTED;
    }

    @Override
    public int counterparty() {
        return origin == Origin.BID && placements.isEmpty() ? 0 : seller;
    }
}
