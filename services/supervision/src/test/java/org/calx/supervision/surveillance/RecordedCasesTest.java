package org.calx.supervision.surveillance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.app.CsvTable;
import org.calx.supervision.SharedData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedCasesTest {
    @Test
    void theFcaEpisodeIsLayering() {
        assertThat(RecordedCases.spoofing(CsvTable.read(SharedData.path("spoofing_cases/orders.csv")))
                        .getFirst()
                        .alerts())
                .last()
                .asString()
                .startsWith("layering");
    }

    @Test
    void anIcebergCountsWithItsTipAndASymmetricMakerIsClean(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("orders.csv"), """
            case,order,action,side,price,quantity,shown
            iceberg,1,new,buy,50.01,100,2
            iceberg,2,new,sell,50.03,90,
            iceberg,1,fill,buy,50.01,2,
            iceberg,2,cancel,sell,,,
            maker,1,new,buy,50.01,100,
            maker,2,new,sell,50.03,90,
            maker,1,fill,buy,50.01,2,
            maker,2,cancel,sell,,,
            """);
        assertThat(RecordedCases.spoofing(CsvTable.read(file)))
                .extracting(RecordedCases.Episode::detected)
                .containsExactly(true, false);
    }

    /** The thresholds were chosen on every second event, from the first on. */
    @Test
    void mostAnnouncedPumpsAreFoundInTheHeldOutHalf() throws IOException {
        CsvTable events = CsvTable.read(SharedData.path("pump_and_dump/events.csv"));
        RecordedCases.Pumps pumps = RecordedCases.pumps(SharedData.path("pump_and_dump/bars_15s.csv.gz"), events);
        Set<String> heldOut = IntStream.range(0, 20)
                .mapToObj(i -> events.text(2 * i + 1, "event"))
                .collect(Collectors.toSet());
        long found = pumps.series().stream()
                .filter(series -> heldOut.contains(series.name()) && series.detected())
                .count();
        System.out.println(
                found + " of 20 held out; " + pumps.detected() + " of 40; " + pumps.otherAlarms() + " other alarms");
        assertThat(found).isGreaterThanOrEqualTo(14);
        assertThat(pumps.otherAlarms()).isLessThan(20);
    }

    @Test
    void anOddDayRanksFirst() {
        Random random = SharedData.random();
        Map<Integer, long[]> day = new TreeMap<>();
        IntStream.range(0, 60)
                .forEach(group -> day.put(
                        group, random.longs(Measure.values().length, 95, 105).toArray()));
        Stream.of(Measure.CANCELS, Measure.ORDERS, Measure.AMENDS, Measure.ORDERED_LOTS)
                .forEach(measure -> day.get(7)[measure.ordinal()] = 3_000);
        day.get(7)[Measure.CANCELS.ordinal()] = 9_000;
        assertThat(Anomalies.rank(day, List.of()).getFirst())
                .matches(first -> first.groupId() == 7 && first.reason().startsWith("cancels is 9000"));
    }
}
