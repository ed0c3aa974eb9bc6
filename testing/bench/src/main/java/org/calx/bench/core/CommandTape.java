package org.calx.bench.core;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.calx.core.book.Orders;
import org.calx.model.Side;

/**
 * What a new {@link CoreVenue} is told for a workload, written for a peer: the number of commands, then seven numbers each, which are kind
 * (0 enters, 1 moves, 2 cancels), order, account, instrument, side, price and lots.
 */
public final class CommandTape {
    private static final int ENTER = 0;
    private static final int MOVE = 1;
    private static final int CANCEL = 2;
    private static final int NUMBERS = 7;

    private final CoreWorkload workload;
    private int[] numbers;
    private int count;

    private CommandTape(CoreWorkload workload) {
        this.workload = workload;
        numbers = new int[2 * NUMBERS * workload.size()];
    }

    /** Writes the file. @return how many commands are in it */
    public static int write(CoreWorkload workload, Path file) throws IOException {
        CommandTape tape = new CommandTape(workload);
        CoreVenue venue = new CoreVenue();
        for (int i = 0; i < workload.size(); i++) {
            tape.add(venue, i);
        }
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            out.writeInt(tape.count / NUMBERS);
            for (int i = 0; i < tape.count; i++) {
                out.writeInt(tape.numbers[i]);
            }
        }
        return tape.count / NUMBERS;
    }

    private void add(CoreVenue venue, int index) {
        long command = workload.commands()[index];
        int place = CoreWorkload.place(command);
        long before = venue.orderAt(place);
        boolean isEntry = before == 0 || CoreWorkload.kind(command) == CoreWorkload.SUBMIT;
        venue.give(workload, index);
        if (isEntry) {
            put(ENTER, venue.orderAt(place), command);
        }
        if (before != 0) {
            put(!isEntry && CoreWorkload.kind(command) == CoreWorkload.AMEND ? MOVE : CANCEL, before, command);
        }
    }

    private void put(int kind, long orderId, long command) {
        int place = CoreWorkload.place(command);
        numbers[count++] = kind;
        numbers[count++] = (int) Orders.sequenceOf(orderId);
        numbers[count++] = CoreVenue.accountAt(place);
        numbers[count++] = CoreVenue.instrumentAt(place);
        numbers[count++] = CoreWorkload.sideAt(place) == Side.BUY ? 0 : 1;
        numbers[count++] = CoreWorkload.priceTicks(command);
        numbers[count++] = CoreWorkload.lots(command);
    }
}
