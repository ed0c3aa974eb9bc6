package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Test;

/** Java's own lines and numbers are the judges. */
class RecordingLineTest {
    private final long seed = Seeds.get();
    private final Random random = new Random(seed);

    /** A file that comes in pieces of any size. */
    private RecordingLine open(String text) {
        InputStream file = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, 1 + random.nextInt(1 << random.nextInt(17))));
            }
        };
        return new RecordingLine(file);
    }

    @Test
    void linesAreThoseOfTheText() throws IOException {
        String[] pieces = {"\n", "\n", "\r\n", " ", "f REST 1", "价", "x".repeat(70_000)};
        for (int turn = 0; turn < 200; turn++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(12), 0, pieces.length).forEach(piece -> text.append(pieces[piece]));
            RecordingLine line = open(text.toString());
            List<String> lines = new ArrayList<>();
            while (line.next()) {
                lines.add(line.text());
            }
            assertThat(lines)
                    .as("seed %d", seed)
                    .isEqualTo(text.toString().lines().toList());
        }
    }

    @Test
    void aNumberIsReadExactlyOrRefused() throws IOException {
        String[] tails = {"", "", "", "", "x", ".5", "-"};
        for (int turn = 0; turn < 2_000; turn++) {
            BigInteger size = random.nextBoolean()
                    ? new BigInteger(random.nextInt(70), random)
                    : BigInteger.ONE.shiftLeft(63 + random.nextInt(2)).add(BigInteger.valueOf(random.nextInt(-2, 3)));
            BigInteger number = random.nextBoolean() ? size : size.negate();
            String tail = tails[random.nextInt(tails.length)];
            RecordingLine line = open(number + tail + " 7");
            line.next();
            if (number.bitLength() < Long.SIZE && tail.isEmpty()) {
                assertThat(List.of(line.whole(), line.whole()))
                        .as("seed %d", seed)
                        .containsExactly(number.longValueExact(), 7L);
            }
            assertThatIllegalArgumentException().as("seed %d", seed).isThrownBy(line::whole);
        }
    }

    @Test
    void onlyTheWholeWordIsAChoice() throws IOException {
        List<String> known = List.of("p", "REST", "REFUSED", "价");
        List<String> words =
                List.of("REFUSED", "REFUSEDX", "REFUSE", "REST\0", "", "价", "REFUSED".repeat(40), "REST", "p");
        RecordingLine line = open(String.join(" ", words) + "\r\nx y");
        line.next();
        for (String word : words) {
            assertThat(line.choice(RecordingLine.keys(known.stream()))).as(word).isEqualTo(known.indexOf(word));
        }
        assertThat(line.hasMore()).isFalse();
    }

    @Test
    void anotherEncodingIsRefused() throws IOException {
        RecordingLine line = new RecordingLine(new ByteArrayInputStream("rule".getBytes(StandardCharsets.UTF_16)));
        line.next();
        assertThatIllegalArgumentException().isThrownBy(line::text).withMessage("a recording is text in UTF-8");
    }

    @Test
    void aLineWithoutAnEndIsRefusedBeforeMemoryIsFull() {
        RecordingLine line = new RecordingLine(new ByteArrayInputStream(new byte[17 << 20]));
        assertThatIllegalArgumentException().isThrownBy(line::next).withMessageStartingWith("a line has fewer than");
    }
}
