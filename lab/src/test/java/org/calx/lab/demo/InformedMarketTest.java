package org.calx.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.calx.maker.DecisionLog;
import org.calx.maker.FlowExamples;
import org.calx.maker.MakerSettings;
import org.calx.maker.Recording;
import org.calx.maker.Replay;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InformedMarketTest {
    private static final DemoConfig INFORMED =
            new DemoConfig(FlowTrial.DAY_NS, 1, DemoConfig.DEFAULT.commandsPerSecond(), true);

    @Test
    void ordersThatAreCancelledUnfilledEarnExactlyNothingFromAnArmedMaker() {
        MakerSettings armed = FlowTrial.trained(FlowTrial.plain(), INFORMED);
        FlowTrial control = FlowTrial.run(1, 1, armed, DecisionLog.NONE, Spoofing.NOWHERE);
        assertThat(control.spoofer().tradedLots()).isPositive();
        assertThat(FlowTrial.run(1, 1, armed, DecisionLog.NONE, Spoofing.FLASHED))
                .isEqualTo(control);
    }

    @Test
    void anArmedMakerReplaysFromItsRecordingAloneAndOnlyWithItsFlow(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("day.txt");
        MakerSettings settings = FlowTrial.trained(FlowTrial.plain(), INFORMED);
        try (Recording recording = Recording.create(file, settings)) {
            FlowTrial.run(1, 3, settings, recording, Spoofing.ABSENT);
        }
        List<String> lines = Files.readAllLines(file);
        assertThat(lines.getFirst()).contains(settings.tactics().flow().model().sha256());
        assertThat(Replay.of(file).difference()).isEmpty();
        assertThat(FlowExamples.read(file, FlowTrial.DAY_NS / 4)).isNotEmpty();

        Files.write(
                file,
                lines.stream().filter(line -> !line.startsWith("f TRADED")).toList());
        assertThat(Replay.of(file).difference()).isNotEmpty();
    }
}
