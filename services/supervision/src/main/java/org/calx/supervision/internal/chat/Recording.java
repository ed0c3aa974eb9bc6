package org.calx.supervision.internal.chat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.calx.api.internal.hash.Hashes;
import org.calx.table.TableFault;

/** The audio file of a call: WAV with PCM, mu-law or A-law samples, or a telephone system's G.711 without a header. */
public final class Recording {
    private static final int TELEPHONE_HZ = 8_000;
    private static final int MAX_HZ = 96_000;
    private static final int MAX_CHANNELS = 8;
    private static final Duration MAX_LENGTH = Duration.ofHours(6);
    private static final int MARK_BYTES = 12;
    private static final Pattern READABLE = Pattern.compile("(?s)RIFF....WAVE");

    /** Some programs append a tag or padding without counting it in the header. */
    private static final int MAX_TRAILER_BYTES = 4_096;

    /** Recognised only so that their rejection names the remedy. */
    private static final Pattern OTHER_AUDIO = Pattern.compile(
            "(?s)ID3[\\x02-\\x04]|\\xff[\\xe2\\xe3\\xf2\\xf3\\xfa\\xfb]|OggS|fLaC|#!AMR|\\x00...ftyp|\\.snd|FORM....AIF");

    private static final Map<String, SampleFormat> RAW_BY_EXTENSION = Map.of(
            "ul",
            SampleFormat.MU_LAW,
            "ulaw",
            SampleFormat.MU_LAW,
            "al",
            SampleFormat.A_LAW,
            "alaw",
            SampleFormat.A_LAW);

    private final Path file;

    Recording(Path file) {
        this.file = file;
    }

    /** The recording in a file; empty if the file is not audio. */
    public static Optional<Recording> of(Path file) throws IOException {
        Recording recording = new Recording(file);
        try (InputStream in = Files.newInputStream(file)) {
            boolean isAudio = isAudio(in.readNBytes(MARK_BYTES));
            return isAudio || recording.rawEncoding().isPresent() ? Optional.of(recording) : Optional.empty();
        }
    }

    static boolean isAudio(byte[] bytes) {
        String mark = new String(bytes, 0, Math.min(bytes.length, MARK_BYTES), ISO_8859_1);
        return READABLE.matcher(mark).lookingAt() || OTHER_AUDIO.matcher(mark).lookingAt();
    }

    /** The hash of the whole file, in hexadecimal. */
    public String sha256() throws IOException {
        return Hashes.sha256Hex(file);
    }

    /**
     * Decodes each channel into a file in an empty folder. Channels that are all equal count as one, since they separate no speakers.
     *
     * @throws TableFault if the format is unknown, or the file is cut short or beyond the limits
     */
    List<AudioChannel> split(Path folder) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            WavHeader header = checked(header(in));
            List<AudioChannel> channels = new ArrayList<>();
            for (int place = 0; place < header.channels(); place++) {
                channels.add(new AudioChannel(Files.createFile(folder.resolve(place + ".pcm")), header.rateHz()));
            }
            for (long left = header.frames(); left > 0; left -= header.rateHz()) {
                append(
                        channels,
                        header,
                        WavHeader.take(in, (int) Math.min(left, header.rateHz()) * header.frameBytes()));
            }
            if (in.read() >= 0 && Files.size(file) > header.statedBytes() + MAX_TRAILER_BYTES) {
                throw fault(
                        "is longer than its header states, as after a recorder's crash; repair it with: ffmpeg -ignore_length 1 -i FILE call.wav");
            }
            for (AudioChannel other : channels) {
                if (Files.mismatch(channels.getFirst().samples(), other.samples()) >= 0) {
                    return channels;
                }
            }
            return channels.subList(0, 1);
        } catch (EOFException _) {
            throw fault("has less audio than its header states; export it again, or repair it with ffmpeg");
        }
    }

    private static void append(List<AudioChannel> channels, WavHeader header, ByteBuffer frames) throws IOException {
        ByteBuffer samples = ByteBuffer.allocate(frames.limit() / header.frameBytes() * Short.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        for (int place = 0; place < channels.size(); place++) {
            samples.clear();
            for (int at = place * header.format().bytes; at < frames.limit(); at += header.frameBytes()) {
                samples.putShort(header.format().decode(frames, at));
            }
            Files.write(channels.get(place).samples(), samples.array(), StandardOpenOption.APPEND);
        }
    }

    private WavHeader header(InputStream in) throws IOException {
        in.mark(MARK_BYTES);
        boolean hasHeader = READABLE.matcher(new String(in.readNBytes(MARK_BYTES), ISO_8859_1))
                .lookingAt();
        in.reset();
        long sizeBytes = Files.size(file);
        Optional<WavHeader> header = hasHeader
                ? WavHeader.read(in, sizeBytes)
                : rawEncoding().map(format -> new WavHeader(format, 1, TELEPHONE_HZ, sizeBytes, sizeBytes));
        return header.orElseThrow(
                () -> fault("is not WAV with PCM, mu-law or A-law; convert it with: ffmpeg -i FILE call.wav"));
    }

    private WavHeader checked(WavHeader header) throws IOException {
        if (header.rateHz() < TELEPHONE_HZ || header.rateHz() > MAX_HZ || header.channels() > MAX_CHANNELS) {
            throw fault("must have 8 to 96 kHz and at most " + MAX_CHANNELS + " channels");
        } else if (header.dataBytes() > Files.size(file)) {
            throw new EOFException();
        } else if (header.frames() > MAX_LENGTH.toSeconds() * header.rateHz()) {
            throw fault("is longer than " + MAX_LENGTH.toHours() + " hours; split it");
        }
        return header;
    }

    private Optional<SampleFormat> rawEncoding() {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        return Optional.ofNullable(RAW_BY_EXTENSION.get(name.substring(name.lastIndexOf('.') + 1)))
                .filter(_ -> name.contains("."));
    }

    TableFault fault(String reason) {
        return new TableFault(file.getFileName().toString(), 0, reason);
    }
}
