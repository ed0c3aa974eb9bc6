package org.calx.app.records;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.StoppedNodes;
import org.calx.app.UserError;
import org.calx.cluster.DamagedFileException;
import org.calx.cluster.StoppedNode;
import org.calx.venue.Deployment;
import org.calx.venue.VenueFolder;
import org.calx.view.records.Statement;
import org.calx.view.records.StatementException;
import org.calx.view.records.StatementReader;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code calx statement}. */
@Command(
        name = "statement",
        description = "Print an account's statement of a business date, from a stopped exchange's data folder.")
public final class StatementCommand implements Callable<Integer> {
    @Option(names = "--dir", required = true, paramLabel = "FOLDER", description = "Data folder.")
    private Path folder;

    @Option(names = "--account", required = true, paramLabel = "ACCOUNT", description = "The account's number or name.")
    private String account;

    @Option(names = "--date", required = true, paramLabel = "YYYY-MM-DD", description = "The business date.")
    private String date;

    @ArgGroup(exclusive = true)
    private Form form = new Form();

    /** For programs; without it the statement is for people. */
    static final class Form {
        @Option(names = "--csv", description = "Print entries and positions as CSV.")
        private boolean csv;

        @Option(names = "--json", description = "Print a JSON object.")
        private boolean json;
    }

    @Override
    public Integer call() {
        if (VenueFolder.isVenue(folder)
                && Deployment.inForce(new VenueFolder(folder)).isRunning()) {
            System.out.print(written(new VenueFolder(folder)));
            return ExitCode.OK;
        }
        Statement statement = read();
        if (form.csv) {
            StatementCsv.lines(statement, System.out::println);
        } else if (form.json) {
            System.out.println(StatementJson.text(statement));
        } else {
            StatementText.lines(statement, System.out::println);
        }
        return ExitCode.OK;
    }

    /** A running node's data cannot be opened, but its day runner writes each statement after the close. */
    private String written(VenueFolder venue) {
        if (form.json || !account.matches("\\d{1,9}")) {
            throw new UserError(ExitCode.CONFLICT, "while the venue runs, give the account's number and no --json");
        }
        Path file = venue.statements()
                .resolve(LocalDate.ofEpochDay(day()).toString())
                .resolve(account + (form.csv ? ".csv" : ".txt"));
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.NOT_FOUND,
                    "cannot read " + file + "; statements are written after the close of their date",
                    e);
        }
    }

    private Statement read() {
        int day = day();
        try (StoppedNode node = StoppedNodes.open(folder)) {
            StatementReader reader = new StatementReader(account, day);
            node.tellHistory(reader.firstDay(), reader);
            return reader.finish();
        } catch (StatementException e) {
            throw new UserError(ExitCode.NOT_FOUND, e.getMessage(), e);
        } catch (DamagedFileException e) {
            throw new UserError(ExitCode.FAILED, "--dir: " + e.getMessage(), e);
        }
    }

    private int day() {
        try {
            return Math.toIntExact(LocalDate.parse(date).toEpochDay());
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new UserError(ExitCode.USAGE, "--date: " + date + " is not a date such as 2026-12-31", e);
        }
    }
}
