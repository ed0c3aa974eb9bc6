package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.provider.engine.Run;

/** How this machine's clock differs from the venue's. Leases and usage are in the venue's time, engines and files in the machine's. */
final class VenueClock {
    private static final System.Logger LOG = System.getLogger(VenueClock.class.getName());

    /** Both clocks are read in whole seconds. */
    private static final long TOLERANCE_S = 2;

    /** A rehearsal's fast clock differs anew at every poll. */
    private static final long WARNING_INTERVAL_S = 3_600;

    /** No machine's clock is this far from that of a venue on real time. */
    private static final long REHEARSAL_OFFSET_S = 3_600;

    /** The venue's time less the machine's. */
    public long offsetS;

    /** Of the last usage report. It must rise even when the machine's clock is set back. */
    public long sequence;

    /** In a rehearsal, the offset at which each run was last seen before its end, by the run's name. */
    public Map<String, Long> runOffsetsS = Map.of();

    private transient long nextWarningS;

    /**
     * Takes the venue's time, which it read between two times of this machine. A new offset is the lowest that fits, because usage that is
     * stated ahead of the venue's time falls after the end of its lease and is not paid.
     */
    void observe(Instant before, long venueS, Instant after) {
        long beforeS = before.getEpochSecond();
        long afterS = after.getEpochSecond() + Integer.signum(after.getNano());
        if (venueS < beforeS + offsetS - TOLERANCE_S || venueS > afterS + offsetS + TOLERANCE_S) {
            offsetS = venueS - afterS;
            if (afterS < nextWarningS) {
                return;
            }
            nextWarningS = afterS + WARNING_INTERVAL_S;
            LOG.log(
                    Level.WARNING,
                    "this machine's clock is " + Math.abs(offsetS) + " s " + (offsetS < 0 ? "ahead of" : "behind")
                            + " the venue's; leases and usage follow the venue's");
        }
    }

    /** Whether a jump of the venue's time is a skip of its clock. On real time it means that this machine was suspended. */
    boolean isRehearsal() {
        return Math.abs(offsetS) > REHEARSAL_OFFSET_S;
    }

    long localS(long venueS) {
        return venueS - offsetS;
    }

    Assignment local(Assignment lease) {
        return new Assignment(
                lease.leaseId(),
                lease.tenant(),
                lease.model(),
                lease.slots(),
                localS(lease.startS()),
                localS(lease.endS()),
                lease.preemptible(),
                lease.metering());
    }

    /** Converts all of an engine's runs. A skip does not move an ended one, which would be billed for the skipped time. */
    List<Run> venue(List<Run> runs) {
        Map<String, Long> offsetsS = new TreeMap<>();
        for (Run run : runs) {
            String name = run.job().name();
            offsetsS.put(name, run.hasEnded() ? Math.min(offsetS, runOffsetsS.getOrDefault(name, offsetS)) : offsetS);
        }
        runOffsetsS = isRehearsal() ? offsetsS : Map.of();
        return runs.stream()
                .map(run -> shift(run, offsetsS.get(run.job().name())))
                .toList();
    }

    private static Run shift(Run run, long offsetS) {
        return new Run(
                run.job(),
                run.state(),
                run.exitCode(),
                run.startS() == null ? null : run.startS() + offsetS,
                run.endS() == null ? null : run.endS() + offsetS,
                run.units());
    }
}
