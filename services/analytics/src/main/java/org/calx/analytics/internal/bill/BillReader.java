package org.calx.analytics.internal.bill;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.calx.analytics.internal.bill.BillDays.Written;
import org.calx.analytics.internal.bill.BillFormat.Role;
import org.calx.analytics.internal.bill.BillSums.Line;
import org.calx.analytics.internal.bill.BillSums.Sum;
import org.calx.analytics.internal.bill.CloudBill.GpuUsage;
import org.calx.analytics.internal.bill.GpuNames.Item;
import org.calx.analytics.internal.bill.GpuNames.Named;
import org.calx.index.input.UserTable;
import org.calx.table.internal.Accelerators;

/** Sums an export's GPU charges in one pass. Memory grows with its days and models, not with its rows. */
public final class BillReader {
    private static final int MAX_GROUPS = 200_000;
    private static final int MAX_NOTES = 20;

    private final Path file;
    private final UserTable table;
    private final BillRow row;
    private final GpuNames names = new GpuNames();
    private final Fingerprints fingerprints = new Fingerprints();
    private final BillCurrency currencies;
    private final BillDays days;
    private final BillSums sums;

    /** By the currency, which may be empty, and the rest of the note. */
    private final Map<String, BigDecimal> leftOut = new TreeMap<>();

    private String payer = "";
    private boolean hasGpuOnly;
    private boolean hasFreeHours;
    private boolean hasUntypedCredits;
    private boolean hasCommitmentCredit;
    private boolean hasCommitmentFee;

    private BillReader(Path file, UserTable table) {
        this.file = file;
        this.table = table;
        row = new BillRow(table, file.getFileName().toString());
        currencies = new BillCurrency(table, row.places(Role.COST)[0]);
        days = new BillDays(table, row);
        sums = new BillSums(days, currencies);
    }

    /**
     * Reads CSV, which may be gzipped or zipped, or Parquet.
     *
     * @throws org.calx.index.input.InputException with the file, row and cause
     */
    public static CloudBill read(Path file) {
        return UserTable.readColumns(file, BillFormat::isNeeded, _ -> {}, table -> new BillReader(file, table).read());
    }

    /**
     * Adds up the parts of an export.
     *
     * @throws IOException if a part is given twice, also as a copy, or if two exports overlap
     */
    public static CloudBill read(List<Path> files) throws IOException {
        return read(files, Optional.empty());
    }

    /** As {@link #read(List)}, with the currency of the files that state none. */
    public static CloudBill read(List<Path> files, Optional<String> currency) throws IOException {
        return sum(files, parts(files, currency));
    }

    private static List<CloudBill> parts(List<Path> files, Optional<String> currency) throws IOException {
        try {
            return CloudBill.inCurrency(files.stream().map(BillReader::read).toList(), currency);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Adds up the files whose days overlap or follow each other, so that no bill claims the days of a gap.
     *
     * @return oldest first
     * @throws IOException if a part is given twice, also as a copy, or if two exports overlap
     */
    public static List<CloudBill> readPeriods(List<Path> files, Optional<String> currency) throws IOException {
        List<CloudBill> parts = parts(files, currency);
        List<List<Integer>> periods = new ArrayList<>();
        LocalDate lastDay = LocalDate.MIN;
        for (int at : IntStream.range(0, parts.size())
                .boxed()
                .sorted(Comparator.comparing(place -> parts.get(place).firstDay()))
                .toList()) {
            CloudBill part = parts.get(at);
            if (part.firstDay().isAfter(lastDay.plusDays(1))) {
                periods.add(new ArrayList<>());
            }
            periods.getLast().add(at);
            lastDay = part.lastDay().isAfter(lastDay) ? part.lastDay() : lastDay;
        }
        List<CloudBill> bills = new ArrayList<>();
        for (List<Integer> period : periods) {
            bills.add(sum(
                    period.stream().map(files::get).toList(),
                    period.stream().map(parts::get).toList()));
        }
        return bills;
    }

    private static CloudBill sum(List<Path> files, List<CloudBill> parts) throws IOException {
        for (int at = 0; at < parts.size(); at++) {
            for (int earlier = 0; earlier < at; earlier++) {
                if (parts.get(at).usage().equals(parts.get(earlier).usage())
                        && !parts.get(at).usage().isEmpty()
                        && Files.mismatch(files.get(at), files.get(earlier)) < 0) {
                    throw new IOException(
                            files.get(at) + " is the same as " + files.get(earlier) + ", and would count twice");
                }
            }
        }
        try {
            return CloudBill.sum(parts, at -> files.get(at).toString());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private CloudBill read() throws IOException {
        for (String[] cells = table.next(); cells != null; cells = table.next()) {
            int textPlace = row.places(Role.TEXT)[0];
            if (cells[textPlace].equals(table.writtenHeader().get(textPlace))) {
                // Files that were joined repeat their header.
                continue;
            }
            row.set(cells);
            Written period = days.add();
            if (row.isUsage()) {
                days.cover(period);
            }
            payer = payer.isEmpty() ? row.text(Role.PAYER) : payer;
            Named named = named(cells);
            if (named != null) {
                add(named, period);
            }
            if (days.size() + sums.size() > MAX_GROUPS) {
                throw table.fault("more than " + MAX_GROUPS + " different dates and models; split the file");
            }
        }
        return result();
    }

    private Named named(String[] cells) {
        if (row.format == BillFormat.TABLE) {
            String model = Accelerators.builtIn().standardName(row.text(Role.TEXT));
            if (model.isEmpty()) {
                throw table.fault("the model is missing");
            }
            return new Named(model, 1, Item.INSTANCE);
        }
        Named found = null;
        boolean countsGpus = row.countsGpus();
        for (int place : row.places(Role.TEXT)) {
            Named named = names.of(countsGpus ? "GPU " + cells[place] : cells[place]);
            if (named.model().isEmpty()) {
                continue;
            }
            // The first column has the instance that ran. A later one may name a reservation of another size.
            if (found == null || found.gpus() == 0 && named.gpus() > 0) {
                found = named;
            } else if (found.hasHours() && !named.hasHours()) {
                found = new Named(found.model(), found.gpus(), found.sharedBy(), named.item());
            }
        }
        return found;
    }

    private void add(Named named, Written period) {
        BillRow.Kind kind = row.kind();
        if (kind == BillRow.Kind.NONE
                || named.gpus() == 0 && row.text(Role.COST).isEmpty()) {
            return;
        }
        if (period.start().isEmpty()) {
            throw table.fault("the date is missing in a charge for GPUs");
        }
        String currency = currencies.of(row.text(Role.CURRENCY));
        BigDecimal cost = row.cost();
        if (named.gpus() == 0) {
            leaveOut(currency + " for " + named.model() + ", whose GPUs are unknown", cost);
            return;
        }
        if (named.item() == Item.BLOCK) {
            leaveOut(currency + " for Capacity Blocks of " + named.model() + ", which AWS does not amortise", cost);
            return;
        }
        if (kind == BillRow.Kind.PREPAYMENT) {
            leaveOut(
                    currency + " prepaid for " + named.model() + ", which counts only where the export amortises it",
                    cost);
            return;
        }
        BigDecimal seconds = kind == BillRow.Kind.USAGE && named.hasHours() ? row.gpuSeconds(named) : BigDecimal.ZERO;
        if (seconds == null) {
            leaveOut(currency + " for " + named.model() + " in units that are no time", cost);
            return;
        }
        count(named, period, currency, new Sum(seconds, cost, row.isOneOff() ? cost : row.promotions()));
    }

    private void count(Named named, Written period, String currency, Sum sum) {
        boolean isPrepaid = false;
        if (sum.gpuSeconds().signum() > 0) {
            fingerprints.add(period.start(), row);
            hasGpuOnly = hasGpuOnly || named.lacksHost();
            isPrepaid = sum.cost().signum() == 0 && named.item() == Item.INSTANCE && row.format != BillFormat.GOOGLE;
        }
        hasFreeHours |= isPrepaid;
        hasUntypedCredits = hasUntypedCredits || row.hasUntypedCredits();
        hasCommitmentCredit = hasCommitmentCredit || row.hasCommitmentCredit();
        Line line = new Line(named.model(), currency, isPrepaid || row.isCommitted(), row.committedUntil());
        sums.add(period, line, sum);
        boolean commitsGpus = row.isCommitmentFee()
                && row.kind() == BillRow.Kind.USAGE
                && row.text(Role.TEXT).matches("(?i).*(gpu|rtx).*");
        BigDecimal committed = commitsGpus ? row.gpuSeconds(named) : null;
        if (committed != null) {
            hasCommitmentFee = true;
            sums.add(period, line, new Sum(committed, BigDecimal.ZERO, BigDecimal.ZERO));
            sums.add(
                    period,
                    new Line(named.model(), currency, false, ""),
                    new Sum(committed.negate(), BigDecimal.ZERO, BigDecimal.ZERO));
        }
    }

    private void leaveOut(String what, BigDecimal cost) {
        if (cost.signum() != 0) {
            boolean hasRoom = leftOut.size() < MAX_NOTES || leftOut.containsKey(what);
            leftOut.merge(hasRoom ? what : "for other such charges", cost, BigDecimal::add);
        }
    }

    private CloudBill result() {
        String source =
                (row.format + " " + payer.substring(payer.lastIndexOf('/') + 1).replaceAll("\\p{Cc}", " ")).strip();
        BillExport export = sums.export(source.substring(0, Math.min(source.length(), BillExport.MAX_SOURCE_CHARS)));
        List<GpuUsage> usage = CloudBill.merge(export.uses().stream().map(use -> {
            GpuUsage regular = use.regular();
            return new GpuUsage(
                    regular.model(),
                    regular.month(),
                    regular.currency(),
                    regular.hours(),
                    regular.cost().add(use.oneOff()));
        }));
        return new CloudBill(
                export.firstDay(),
                export.lastDay(),
                usage,
                notes(),
                Optional.of(fingerprints.list()),
                Optional.of(List.of(export)));
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        leftOut.forEach((what, cost) -> notes.add("Left out: " + cost.setScale(2, RoundingMode.HALF_EVEN) + " "
                + (what.startsWith(" ") ? currencies.orDefault("") : "") + what + "."));
        if (hasFreeHours) {
            notes.add(
                    "Some GPU-hours cost nothing, which lowers the price. If they were prepaid, export amortised costs.");
        }
        if (hasGpuOnly) {
            notes.add("The prices of Google's A100 and older GPUs are without their machines' cores and memory.");
        }
        if (hasUntypedCredits) {
            notes.add(
                    "The file does not say which credits are promotions, so all lower the price. Google's cost table says it.");
        }
        if (hasCommitmentCredit && !hasCommitmentFee) {
            notes.add(
                    "The file has a commitment's discount but not its fee, so the price is too low and its hours are hedged. Export the whole billing account.");
        }
        if (currencies.isAssumed() && sums.size() + leftOut.size() > 0) {
            notes.add(BillCurrency.assumption(currencies.orDefault("")));
        }
        table.leftOut().stream().filter(line -> !line.isTitle()).forEach(line -> notes.add(file + ": " + line));
        return notes;
    }
}
