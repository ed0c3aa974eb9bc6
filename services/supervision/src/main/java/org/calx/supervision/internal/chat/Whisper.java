package org.calx.supervision.internal.chat;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.api.internal.file.StrictFiles;
import org.calx.api.internal.file.Unchecked;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.supervision.internal.chat.AudioChannel.Turn;

/** Transcribes a recording with whisper.cpp. It gets no prompt, because Whisper tends to hear what a prompt suggests. */
public final class Whisper {
    private static final Pattern CUE = Pattern.compile("([\\d:.]{12}) --> ([\\d:.]{12})\\R(.*)");
    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    /** Whisper's notes on sounds, such as {@code [BLANK_AUDIO]}. */
    private static final Pattern NO_SPEECH = Pattern.compile("(\\[[^]]*])?");

    private final String program;
    private final Path model;
    private final String language;
    private volatile Process running;

    /**
     * Chooses the recogniser.
     *
     * @param program the path of {@code whisper-cli}, or its name on the PATH
     * @param model a file of ggml weights
     * @param language a code such as {@code en}, or {@code auto} to detect it in each turn
     */
    public Whisper(String program, Path model, String language) {
        this.program = program.contains("/") ? Path.of(program).toAbsolutePath().toString() : program;
        this.model = model.toAbsolutePath();
        this.language = language;
    }

    /**
     * The call as WebVTT, one channel after the other, so that an interjection cuts no sentence.
     *
     * @param speakers a name for each channel; none to number them
     * @throws org.calx.table.TableFault if the recording cannot be read, has no speech, or has another number of channels
     * @throws UserError if whisper.cpp is missing or fails
     */
    public String transcribe(Recording recording, List<String> speakers) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("calx-call");
        // An officer who interrupts a long call must leave no copy of it behind.
        Thread cleanup = Thread.ofVirtual().unstarted(() -> clean(folder));
        Runtime.getRuntime().addShutdownHook(cleanup);
        try {
            List<AudioChannel> channels = recording.split(folder);
            if (!speakers.isEmpty() && speakers.size() != channels.size()) {
                throw recording.fault("needs one --speaker for each distinct channel, and has " + channels.size());
            }
            StringBuilder cues = new StringBuilder();
            for (int place = 0; place < channels.size(); place++) {
                cues.append(
                        cues(channels.get(place), speakers.isEmpty() ? "Channel " + (place + 1) : speakers.get(place)));
            }
            if (cues.isEmpty()) {
                throw recording.fault("has no speech");
            }
            return "WEBVTT\n\n" + cues;
        } finally {
            clean(folder);
        }
    }

    private String cues(AudioChannel channel, String speaker) throws IOException, InterruptedException {
        List<Turn> turns = channel.turns();
        if (turns.isEmpty()) {
            return "";
        }
        Path folder = channel.samples().getParent();
        List<String> names = new ArrayList<>();
        for (Turn turn : turns) {
            names.add(channel.samples().getFileName() + "-" + turn.fromMs() + ".wav");
            channel.write(turn, folder.resolve(names.getLast()));
        }
        run(folder, names);
        StringBuilder cues = new StringBuilder();
        for (int place = 0; place < turns.size(); place++) {
            // A segment can end within a character, so the decoding must be lenient.
            Matcher cue = CUE.matcher(new String(Files.readAllBytes(folder.resolve(names.get(place) + ".vtt")), UTF_8));
            Turn turn = turns.get(place);
            while (cue.find()) {
                String text = cue.group(3).strip();
                if (!NO_SPEECH.matcher(text).matches()) {
                    cues.append(inCall(turn, cue.group(1)) + " --> " + inCall(turn, cue.group(2)) + "\n<v "
                            + escaped(speaker) + ">" + escaped(text) + "\n\n");
                }
            }
        }
        return cues.toString();
    }

    private void run(Path folder, List<String> names) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program, "--model", model.toString(), "--language", language));
        // Without the previous text as context, one mistake is not repeated through a long turn.
        command.addAll(List.of("--max-context", "0", "--no-prints", "--output-vtt"));
        command.addAll(names);
        try {
            running = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.UNAVAILABLE,
                    "cannot start " + program + "; install whisper.cpp, or give its program with --whisper",
                    e);
        }
        String errors = new String(running.getErrorStream().readAllBytes(), UTF_8);
        int status = running.waitFor();
        // It also exits with 0 after an unknown language, or a file that it could not read.
        if (status != 0 || !names.stream().allMatch(name -> Files.exists(folder.resolve(name + ".vtt")))) {
            String cause = errors.lines()
                    .filter(line -> line.contains("error"))
                    .findFirst()
                    .orElse("exit code " + status);
            throw new UserError(ExitCode.FAILED, "whisper.cpp failed (" + cause + "); check --model and --language");
        }
    }

    private static String inCall(Turn turn, String offsetInTurn) {
        long offsetMs =
                Duration.between(LocalTime.MIN, LocalTime.parse(offsetInTurn)).toMillis();
        return OFFSET.format(LocalTime.MIN.plus(Duration.ofMillis(Math.min(turn.fromMs() + offsetMs, turn.toMs()))));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private synchronized void clean(Path folder) {
        if (running != null) {
            running.destroyForcibly().onExit().join();
        }
        if (Files.exists(folder)) {
            Unchecked.run(() -> StrictFiles.deleteTree(folder));
        }
    }
}
