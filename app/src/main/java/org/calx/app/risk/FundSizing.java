package org.calx.app.risk;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.Currency;
import org.calx.risk.fund.DefaultFund;
import org.calx.risk.stress.StressTest;
import org.calx.view.VenueMirror;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How a default fund is sized: the options of {@code calx fund} but for whose positions. */
public final class FundSizing {
    private static final long MICROS_PER_MINOR = 10_000;
    private static final double MINOR_PER_UNIT = 100;
    private static final double MOST = 1e15;

    @Mixin
    StressInputs inputs = new StressInputs();

    @Option(
            names = "--buffer",
            description = "Buffer on top of the largest loss, in thousandths (default: ${DEFAULT-VALUE}).")
    private int bufferPermille = 100;

    @Option(names = "--minimum", description = "Min contribution per group, in money (default: ${DEFAULT-VALUE}).")
    private double minimum;

    /** A fund, and the scenario that has sized it. */
    record Sized(StressTest.Result worst, DefaultFund fund) {}

    /**
     * By options as the command line takes them.
     *
     * @param folder beside which their files are
     * @throws IllegalArgumentException if one is unknown, missing or wrong
     */
    public static FundSizing of(List<String> options, Path folder) {
        FundSizing sizing = new FundSizing();
        try {
            new CommandLine(sizing)
                    .registerConverter(Path.class, folder::resolve)
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .parseArgs(options.toArray(String[]::new));
        } catch (CommandLine.ParameterException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return sizing;
    }

    /** The currency of the fund. */
    public Currency currency() {
        return inputs.currency();
    }

    /** Reads the files anew, and sizes the fund for a venue's positions: each member's part, by account. @throws UserError if a file is wrong */
    public Map<Integer, Long> contributionsMicros(VenueMirror venue) {
        if (venue.accounts().all().stream().noneMatch(account -> account.has(currency()))) {
            return Map.of();
        }
        List<Long> minor = size(PositionSource.of(venue)).fund().contributionsMinor();
        Map<Integer, Long> micros = new TreeMap<>();
        for (int group = 0; group < minor.size(); group++) {
            micros.put(
                    inputs.accountId(inputs.books().get(group).group()).orElseThrow(),
                    Math.multiplyExact(minor.get(group), MICROS_PER_MINOR));
        }
        return micros;
    }

    Sized size(PositionSource source) {
        if (bufferPermille < 0 || bufferPermille > 10_000) {
            throw new UserError(ExitCode.USAGE, "--buffer is from 0 to 10000");
        }
        if (!(minimum >= 0 && minimum <= MOST / 1_000)) {
            throw new UserError(ExitCode.USAGE, "--minimum is from 0 to " + MOST / 1_000);
        }
        StressTest.Result worst = inputs.read(source).run(inputs.scenarios()).getFirst();
        long[] weights = inputs.books().stream()
                .mapToLong(book -> minor(book.marginWithClients()))
                .toArray();
        return new Sized(worst, DefaultFund.of(minor(worst.uncovered()), bufferPermille, minor(minimum), weights));
    }

    private static long minor(double money) {
        if (!(money <= MOST)) {
            throw new UserError(ExitCode.USAGE, "an amount is above " + MOST);
        }
        return (long) Math.ceil(money * MINOR_PER_UNIT - 1e-6);
    }

    static double money(long minor) {
        return minor / MINOR_PER_UNIT;
    }
}
