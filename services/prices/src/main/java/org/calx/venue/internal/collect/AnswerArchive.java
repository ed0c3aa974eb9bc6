package org.calx.venue.internal.collect;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.calx.api.internal.hash.Hashes;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.support.AtomicFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A collector's raw answers, each stored once under its SHA-256, and a receipt for each collection. The receipts name the settings of the
 * time too, so the archive alone gives the price files again.
 */
public final class AnswerArchive {
    /** The archives of all collectors, in the index's folder. */
    public static final String FOLDER = "collected";

    private static final String RECEIPTS = "receipts.jsonl";

    /** Rises when an answer would give other rows than before. */
    static final int READER_VERSION = 4;

    static final int CATALOGUE_VERSION = 3;

    /** @param sha256 of the body as it arrived; null if none did @param fault why none did */
    record Entry(String url, int status, String sha256, String fault) {}

    /**
     * One collection.
     *
     * @param time the venue's, in the zone whose clock makes a day final
     * @param day that was asked for
     * @param problem null if the rows were stored
     * @param reader the version of the readers; null for the first
     * @param keptThrough the last day that an earlier version stored, which this one leaves alone; null if there is none
     */
    record Receipt(
            String time,
            String day,
            String settings,
            String licence,
            List<Entry> answers,
            int rows,
            String problem,
            Integer reader,
            LocalDate keptThrough) {
        int readerVersion() {
            return reader == null ? 1 : reader;
        }
    }

    private final Path folder;
    private int reader;
    private LocalDate keptThrough;

    AnswerArchive(Path folder) {
        this.folder = folder;
    }

    /**
     * Chooses the version of the readers. An archive of GPU prices keeps its own until the settings name another, because other rows would move a running index.
     *
     * @param newestDay the last day that has prices; null if none has
     * @return the last day that another version has stored; null if there is none
     */
    LocalDate open(CollectorSettings settings, LocalDate newestDay) throws IOException {
        if (reader == 0) {
            List<Receipt> all = Files.exists(folder.resolve(RECEIPTS)) ? receipts(_ -> {}) : List.of();
            int last = all.isEmpty() ? READER_VERSION : all.getLast().readerVersion();
            // Version 4 differs from 3 only where that took one currency for another, so nobody keeps 3.
            boolean keepsOwn = settings.prices == Source.Prices.GPU && newestDay != null && last < CATALOGUE_VERSION;
            reader = settings.readerVersion(keepsOwn ? last : READER_VERSION);
            keptThrough =
                    all.isEmpty() || reader != last ? newestDay : all.getLast().keptThrough();
        }
        return keptThrough;
    }

    /** Collects a day, and keeps its answers and its receipt whatever the outcome. */
    Batch collect(CollectorSettings settings, Fetcher source, LocalDate day, ZonedDateTime now) throws IOException {
        List<Entry> entries = new ArrayList<>();
        byte[] config = settings.configText().getBytes(StandardCharsets.UTF_8);
        String settingsName = Hashes.sha256Hex(config) + ".conf";
        if (!Files.exists(folder.resolve(settingsName))) {
            AtomicFile.writePrivate(folder.resolve(settingsName), config, AtomicFile.Sync.FULL);
        }
        Batch batch;
        try {
            batch = Batch.collect(settings, url -> keep(source, url, entries), day, reader);
        } catch (SourceException e) {
            append(new Receipt(
                    now.toString(),
                    day.toString(),
                    settingsName,
                    settings.licence(),
                    entries,
                    0,
                    e.getMessage(),
                    reader,
                    keptThrough));
            throw e;
        }
        int rows = batch.lines().size();
        append(new Receipt(
                now.toString(),
                day.toString(),
                settingsName,
                settings.licence(),
                entries,
                rows,
                null,
                reader,
                keptThrough));
        return batch;
    }

    private Fetcher.Answer keep(Fetcher source, String url, List<Entry> entries) {
        try {
            Fetcher.Answer answer = source.get(url);
            String hash = Hashes.sha256Hex(answer.body());
            if (!Files.exists(answerFile(hash))) {
                AtomicFile.writePrivate(answerFile(hash), gzip(answer.body()), AtomicFile.Sync.FULL);
            }
            entries.add(new Entry(url, answer.status(), hash, null));
            return answer;
        } catch (SourceException e) {
            entries.add(new Entry(url, 0, null, e.getMessage()));
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each receipt begins a line, so that one that a crash has cut does not damage the next. */
    private void append(Receipt receipt) throws IOException {
        Files.writeString(
                folder.resolve(RECEIPTS),
                "\n" + JsonMapper.shared().writeValueAsString(receipt),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND,
                StandardOpenOption.DSYNC);
    }

    /**
     * Writes the price files of all collectors from their archived answers alone.
     *
     * @param archives the folder {@link #FOLDER}
     * @param log takes a line for each collector, and one for each receipt that is cut
     * @throws UserError if an archived file does not have its hash
     */
    public static void rebuild(Path archives, Path prices, Consumer<String> log) throws IOException {
        List<Path> folders;
        try (Stream<Path> entries = Files.list(archives)) {
            folders = entries.filter(entry -> Files.exists(entry.resolve(RECEIPTS)))
                    .sorted()
                    .toList();
        }
        for (Path folder : folders) {
            int count = new AnswerArchive(folder).replay(prices, log);
            log.accept(folder.getFileName() + ": " + count + " collections replayed");
        }
    }

    private int replay(Path prices, Consumer<String> log) throws IOException {
        int count = 0;
        for (Receipt receipt : receipts(log)) {
            if (receipt.problem() == null) {
                Path config = folder.resolve(receipt.settings());
                check(config, Files.readAllBytes(config));
                CollectorSettings settings = CollectorSettings.readAll(ConfigFile.readWithAnyKeys(config), "collectors")
                        .getFirst();
                Batch batch = Batch.collect(
                        settings,
                        url -> archived(receipt, url),
                        LocalDate.parse(receipt.day()),
                        receipt.readerVersion());
                new CollectedFiles(prices, settings)
                        .merge(batch.lines(), ZonedDateTime.parse(receipt.time()), receipt.keptThrough());
                count++;
            }
        }
        return count;
    }

    private List<Receipt> receipts(Consumer<String> log) throws IOException {
        List<Receipt> receipts = new ArrayList<>();
        List<String> lines = new String(Files.readAllBytes(folder.resolve(RECEIPTS)), StandardCharsets.UTF_8)
                .lines()
                .toList();
        for (int at = 0; at < lines.size(); at++) {
            try {
                if (!lines.get(at).isEmpty()) {
                    receipts.add(JsonMapper.shared().readValue(lines.get(at), Receipt.class));
                }
            } catch (JacksonException _) {
                log.accept(folder.resolve(RECEIPTS) + ":" + (at + 1) + " is cut and was left out");
            }
        }
        return receipts;
    }

    private Fetcher.Answer archived(Receipt receipt, String url) {
        Entry entry = receipt.answers().stream()
                .filter(answer -> answer.url().equals(url))
                .findFirst()
                .orElseThrow(() ->
                        new UserError(ExitCode.FAILED, folder + " has no answer of " + url + " at " + receipt.time()));
        if (entry.sha256() == null) {
            throw new SourceException(entry.fault());
        }
        Path file = answerFile(entry.sha256());
        try (InputStream body = new GZIPInputStream(Files.newInputStream(file))) {
            return new Fetcher.Answer(entry.status(), check(file, body.readAllBytes()));
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, file + " is missing or damaged", e);
        }
    }

    private static byte[] check(Path file, byte[] content) {
        if (!file.getFileName().toString().startsWith(Hashes.sha256Hex(content))) {
            throw new UserError(ExitCode.FAILED, file + " has been changed: it does not have its hash");
        }
        return content;
    }

    private Path answerFile(String sha256) {
        return folder.resolve("answers").resolve(sha256 + ".gz");
    }

    private static byte[] gzip(byte[] body) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(body);
        }
        return packed.toByteArray();
    }
}
