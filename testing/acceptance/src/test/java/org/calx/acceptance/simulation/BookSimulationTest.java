package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.acceptance.simulator.book.Pieces;
import org.calx.acceptance.simulator.book.SimulateBook;
import org.calx.app.ExitCode;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BookSimulationTest {
    private static final Pattern SHORTER = Pattern.compile("or, shorter: \\./calx simulate book --stream '(.*)'");

    /** A book whose orders go to the back of the queue when they are reduced. */
    private static final class LosesPlace extends Pieces {
        @Override
        protected OrderBook book(Orders orders, int instrumentId) {
            OrderBook book = super.book(orders, instrumentId);
            return (OrderBook) Proxy.newProxyInstance(
                    OrderBook.class.getClassLoader(), new Class<?>[] {OrderBook.class}, (proxy, method, arguments) -> {
                        try {
                            Object answer = method.invoke(book, arguments);
                            if (method.getName().equals("reduce")) {
                                book.cancel((int) arguments[0]);
                                book.rest((int) arguments[0]);
                            }
                            return answer;
                        } catch (InvocationTargetException failure) {
                            throw failure.getCause();
                        }
                    });
        }
    }

    @Test
    void theBooksSayTheSameAndTheRunReachesEverything() {
        String report = run(Pieces::new, ExitCode.OK, "--commands", "20000", "--seed", "1");
        assertThat(report).startsWith("{\"commands\":20000,").doesNotContain("not reached");
        assertThat(run(Pieces::new, ExitCode.OK, "--commands", "20000").replaceAll("Second\":\\d+", ""))
                .isEqualTo(report.replaceAll("Second\":\\d+", ""));
    }

    @Test
    void aDefectIsShrunkToAFewCommandsThatRepeatIt() {
        String told = run(LosesPlace::new, ExitCode.FAILED, "--commands", "5000", "--seed", "3");
        assertThat(told).contains("calx: simulate book: seed 3: ", "repeat: ./calx simulate book --seed 3 --commands ");
        Matcher shorter = SHORTER.matcher(told);
        assertThat(shorter.find()).isTrue();
        String few = shorter.group(1);
        assertThat(few.split(";")).hasSizeLessThanOrEqualTo(4);
        assertThat(run(LosesPlace::new, ExitCode.FAILED, "--stream", few)).contains("the book looks different");
        assertThat(run(Pieces::new, ExitCode.OK, "--stream", few)).contains("\"digest\":");
    }

    @Test
    void wrongUseIsRefused() {
        assertThat(run(Pieces::new, ExitCode.USAGE, "--commands", "0")).contains("--commands must be from 1 to");
        assertThat(run(Pieces::new, ExitCode.USAGE, "--stream", "limit 1 buy 100 5 9; cancel x"))
                .contains("not a command of a book: cancel x");
        assertThat(run(Pieces::new, ExitCode.USAGE, "--stream", "limit 1 buy 100 0 9"))
                .contains("lots 0");
    }

    /** What a run prints, on both of its streams. */
    private static String run(Supplier<Pieces> pieces, int exitCode, String... arguments) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        System.setOut(new PrintStream(told, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
        try {
            assertThat(new CommandLine(new SimulateBook(pieces)).execute(arguments))
                    .isEqualTo(exitCode);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        return told.toString(StandardCharsets.UTF_8);
    }
}
