package org.calx.lab.internal.market;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.support.AtomicFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The simulated moves that scenes have added to the replayed GPU prices. They are kept in a file, because a resumed demo writes its
 * price files again. Any thread may call it.
 */
public final class PriceShocks {
    /** The level of the replayed prices themselves. */
    static final long NORMAL_BPS = 10_000;

    /** From a date on, a model's prices stand at this share of the replayed ones. */
    record Shock(String model, LocalDate from, long levelBps) {}

    private final Path file;
    private final List<Shock> shocks = new ArrayList<>();
    private LocalDate changedFrom;

    /**
     * Reads the shocks of earlier runs, if the file exists.
     *
     * @throws IllegalStateException if the file is damaged
     */
    public PriceShocks(Path file) {
        this.file = file;
        if (Files.exists(file)) {
            try {
                shocks.addAll(List.of(JsonMapper.shared().readValue(file, Shock[].class)));
            } catch (JacksonException e) {
                throw new IllegalStateException(file + " is damaged; delete it to replay the prices unchanged", e);
            }
        }
    }

    /** Returns a replayed price after the shocks up to its day, rounded down. */
    public long shockedMicros(String model, LocalDate day, long replayedMicros) {
        return Math.multiplyExact(replayedMicros, levelBps(model, day)) / NORMAL_BPS;
    }

    /** Returns the first day whose prices have changed since the last call. */
    public synchronized Optional<LocalDate> takeChange() {
        Optional<LocalDate> change = Optional.ofNullable(changedFrom);
        changedFrom = null;
        return change;
    }

    synchronized long levelBps(String model, LocalDate day) {
        return shocks.reversed().stream()
                .filter(shock -> shock.model().equals(model) && !shock.from().isAfter(day))
                .mapToLong(Shock::levelBps)
                .findFirst()
                .orElse(NORMAL_BPS);
    }

    synchronized void setLevel(String model, LocalDate from, long levelBps) {
        shocks.add(new Shock(model, from, levelBps));
        if (changedFrom == null || from.isBefore(changedFrom)) {
            changedFrom = from;
        }
        try {
            AtomicFile.write(file, JsonMapper.shared().writeValueAsString(shocks), AtomicFile.Sync.NONE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
