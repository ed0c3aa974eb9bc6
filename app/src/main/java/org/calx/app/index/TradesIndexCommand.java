package org.calx.app.index;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.internal.file.Unchecked;
import org.calx.app.ExitCode;
import org.calx.app.StoppedNodes;
import org.calx.app.UserError;
import org.calx.cluster.DamagedFileException;
import org.calx.cluster.StoppedNode;
import org.calx.index.input.ObservationCsv;
import org.calx.index.market.OwnQuotes;
import org.calx.index.market.OwnTrades;
import org.calx.index.market.RowCorrection;
import org.calx.lab.demo.DemoRoster;
import org.calx.model.ErrorTrade;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code calx index trades}. */
@Command(name = "trades", description = "Write the executed trades of a stopped exchange as observations.")
public final class TradesIndexCommand implements Callable<Integer> {
    @Option(names = "--dir", required = true, paramLabel = "FOLDER", description = "Data folder of the exchange.")
    private Path folder;

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "CSV file to write.")
    private Path out;

    @Option(
            names = "--generated",
            description = "Treat all traders as simulated. The demo's own traders are recognised without this option.")
    private boolean generated;

    @Option(
            names = "--quotes",
            paramLabel = "FILE",
            description = "Also write the futures' last settlement prices to this file, as quotes for 'index curve'.")
    private Path quotes;

    private Start start = Start.UNKNOWN;

    private enum Start {
        UNKNOWN,
        IN_SNAPSHOT,
        KNOWN
    }

    @Override
    public Integer call() throws IOException {
        try (StoppedNode node = StoppedNodes.open(folder);
                BufferedWriter text = Files.newBufferedWriter(out)) {
            text.write(ObservationCsv.HEADER + "\n");
            List<String> held = new ArrayList<>();
            OwnTrades trades = new OwnTrades(
                    account -> generated || DemoRoster.isProgram(account), line -> hold(held, line, text));
            trades.onCorrection(correction -> correct(held, correction));
            OwnQuotes futures = new OwnQuotes();
            // No snapshot is older than this date, so it reads the whole log, or all that pruning has left.
            node.tellHistory(Integer.MIN_VALUE, (sequence, timestampNs, lastOfCommand, event) -> {
                noteStart(timestampNs, event);
                trades.onEvent(sequence, timestampNs, lastOfCommand, event);
                futures.onEvent(sequence, timestampNs, lastOfCommand, event);
            });
            held.forEach(line -> write(text, line));
            if (quotes != null) {
                Files.write(quotes, futures.lines());
            }
            System.out.println("{\"trades\":" + trades.trades() + "}");
            return ExitCode.OK;
        } catch (DamagedFileException e) {
            throw new UserError(ExitCode.FAILED, "--dir: " + e.getMessage(), e);
        }
    }

    private void noteStart(long timestampNs, ExchangeEvent event) {
        if (start == Start.UNKNOWN) {
            start = event instanceof ExchangeEvent.ImageBegin ? Start.IN_SNAPSHOT : Start.KNOWN;
        } else if (start == Start.IN_SNAPSHOT && event instanceof ExchangeEvent.CommandResult) {
            start = Start.KNOWN;
            System.err.println("calx: the log is pruned, so the trades before " + Instant.ofEpochSecond(0, timestampNs)
                    + " are missing; they are in the records' export and in older backups");
        }
    }

    /** A row is written once so many follow it that it can no longer be corrected. */
    private static void hold(List<String> held, String line, BufferedWriter text) {
        held.add(line);
        if (held.size() == 2 * ErrorTrade.REMEMBERED_TRADES) {
            List<String> oldest = held.subList(0, ErrorTrade.REMEMBERED_TRADES);
            oldest.forEach(each -> write(text, each));
            oldest.clear();
        }
    }

    private static void correct(List<String> held, RowCorrection correction) {
        int at = held.lastIndexOf(correction.row());
        correction.replacement().ifPresentOrElse(row -> held.set(at, row), () -> held.remove(at));
    }

    private static void write(BufferedWriter text, String line) {
        Unchecked.run(() -> text.append(line).append('\n'));
    }
}
