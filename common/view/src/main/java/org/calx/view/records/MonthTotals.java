package org.calx.view.records;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.calx.view.Transaction;

/**
 * All accounts' results of a month up to a date, from which later statements go on without the month's earlier events. As text it is lines
 * of numbers: the first four components, then an account, a product's id and {@link Result#sums} in each line.
 *
 * @param day the last date that counts, days since 1970-01-01
 * @param monthFromDay the first
 * @param lastEvent the last event that counts
 * @param imageAfter the events after this one begin with a state image from before {@code day}, or with the venue's opening
 * @param sums by account and product
 */
record MonthTotals(
        int day, int monthFromDay, long lastEvent, long imageAfter, Map<Integer, Map<Integer, long[]>> sums) {
    private static final int HEAD_NUMBERS = 4;

    /** @throws IllegalArgumentException if the lines are not from {@link #lines} */
    static MonthTotals parse(List<String> lines) {
        long[] head = numbers(lines.isEmpty() ? "" : lines.getFirst(), HEAD_NUMBERS);
        Map<Integer, Map<Integer, long[]>> sums = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            long[] numbers = numbers(line, 2 + Result.SUMS);
            sums.computeIfAbsent((int) numbers[0], _ -> new HashMap<>())
                    .put((int) numbers[1], Arrays.copyOfRange(numbers, 2, numbers.length));
        }
        return new MonthTotals((int) head[0], (int) head[1], head[2], head[HEAD_NUMBERS - 1], sums);
    }

    private static long[] numbers(String line, int count) {
        long[] numbers =
                Arrays.stream(line.split(" ")).mapToLong(Long::parseLong).toArray();
        if (numbers.length != count) {
            throw new IllegalArgumentException("a line has " + numbers.length + " numbers instead of " + count);
        }
        return numbers;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(line(LongStream.of(day, monthFromDay, lastEvent, imageAfter))));
        sums.forEach((account, products) -> products.forEach((product, own) ->
                lines.add(line(LongStream.concat(LongStream.of(account, product), LongStream.of(own))))));
        return lines;
    }

    private static String line(LongStream numbers) {
        return numbers.mapToObj(Long::toString).collect(Collectors.joining(" "));
    }

    /** Whether a transaction of the month is in the sums. */
    boolean has(Transaction transaction) {
        return transaction.businessDay <= day && transaction.eventSequence <= lastEvent;
    }
}
