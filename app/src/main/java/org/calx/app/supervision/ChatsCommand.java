package org.calx.app.supervision;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.internal.address.VenueUrl;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.DataHandler;
import org.calx.supervision.internal.chat.ChatFile;
import org.calx.supervision.internal.chat.ChatOptions;
import org.calx.supervision.internal.chat.Recording;
import org.calx.table.TableFault;
import org.calx.table.TextFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code calx surveil chats}. */
@Command(
        name = "chats",
        description =
                "Import chat exports and call transcripts. All but read need an officer's key in CLIENT_ID and CLIENT_SECRET.")
final class ChatsCommand {
    private static final Duration POLL = Duration.ofMillis(250);

    /** What an import sends: a file as it is, or a recording's transcript with the hash of its audio. */
    private record Upload(byte[] bytes, Optional<String> audioSha256) {}

    /** A file, and what it may not say itself. */
    static final class Source {
        @Parameters(
                paramLabel = "FILE",
                description = "An export of Slack, WhatsApp or Telegram, a table, a transcript, or a recorded call.")
        private Path file;

        @Option(
                names = "--time-zone",
                paramLabel = "ZONE",
                description = "Of times without an offset, such as Asia/Shanghai.")
        private Optional<String> timeZone = Optional.empty();

        @Option(
                names = "--date-order",
                paramLabel = "ORDER",
                description = "For dates such as 7/5/26: dmy, mdy or ymd.")
        private Optional<ChatOptions.DateOrder> dateOrder = Optional.empty();

        @Option(
                names = "--repeated-hour",
                paramLabel = "WHICH",
                description = "For a time that occurs twice when the clocks go back: first or second.")
        private Optional<ChatOptions.RepeatedHour> repeatedHour = Optional.empty();

        @Option(
                names = "--start",
                paramLabel = "TIME",
                description = "When the call of a transcript or recording began.")
        private Optional<String> start = Optional.empty();

        @Option(
                names = "--conversation",
                paramLabel = "NAME",
                description = "A name for a conversation that the file does not name.")
        private Optional<String> conversation = Optional.empty();

        @Mixin
        private SpeechOptions speech;

        /** Reads the file. A recording takes minutes, so the given check runs before it is transcribed. */
        private Upload upload(Runnable check) throws IOException, InterruptedException {
            if (!Files.isRegularFile(file)) {
                throw new UserError(ExitCode.NOT_FOUND, "there is no file " + file);
            }
            Optional<Recording> recording = Recording.of(file);
            if (recording.isEmpty()) {
                speech.requireUnused();
                return new Upload(bytes(), Optional.empty());
            } else if (start.isEmpty() || conversation.isEmpty()) {
                throw new UserError(ExitCode.USAGE, "a recording needs --start and --conversation");
            }
            try {
                ChatFile.checkCall(file.getFileName().toString(), options());
                check.run();
                String sha256 = recording.get().sha256();
                byte[] transcript = speech.transcribe(recording.get());
                if (!sha256.equals(recording.get().sha256())) {
                    throw new UserError(
                            ExitCode.FAILED, file + " has changed meanwhile; wait until the call has ended");
                }
                return new Upload(transcript, Optional.of(sha256));
            } catch (TableFault e) {
                throw new UserError(ExitCode.USAGE, e.getMessage(), e);
            }
        }

        ChatOptions options() {
            return new ChatOptions(
                    Output.checked(() -> timeZone.map(ChatOptions::zone)),
                    dateOrder,
                    repeatedHour,
                    start,
                    conversation);
        }

        private byte[] bytes() throws IOException {
            if (Files.size(file) > ChatFile.MAX_BYTES) {
                throw new UserError(
                        ExitCode.USAGE,
                        file + " has over " + (ChatFile.MAX_BYTES >> 20)
                                + " MiB; export a shorter period, without media");
            }
            return Files.readAllBytes(file);
        }

        Map<String, Object> params() {
            Map<String, Object> params =
                    new HashMap<>(Map.of("file_name", file.getFileName().toString()));
            timeZone.ifPresent(value -> params.put("time_zone", value));
            dateOrder.ifPresent(value -> params.put("date_order", value.name().toLowerCase(Locale.ROOT)));
            repeatedHour.ifPresent(
                    value -> params.put("repeated_hour", value.name().toLowerCase(Locale.ROOT)));
            start.ifPresent(value -> params.put("start", value));
            conversation.ifPresent(value -> params.put("conversation", value));
            return params;
        }
    }

    /** The venue, as an officer. */
    static final class Venue {
        @Option(
                names = "--url",
                paramLabel = "URL",
                defaultValue = "${env:CALX_URL:-http://127.0.0.1:8080}",
                description = "The venue's gateway (default: $CALX_URL, or http://127.0.0.1:8080).")
        private String url;

        <T> T with(Function<HttpRpc, T> work) {
            if (System.getenv("CLIENT_ID") == null) {
                throw new UserError(
                        ExitCode.USAGE, "set CLIENT_ID and CLIENT_SECRET to a key with the scope compliance");
            }
            try (HttpRpc rpc =
                    new HttpRpc(VenueUrl.of(url), System.getenv("CLIENT_ID"), System.getenv("CLIENT_SECRET"))) {
                return work.apply(rpc);
            } catch (RpcException e) {
                throw new UserError(e.isTransient() ? ExitCode.UNAVAILABLE : ExitCode.FAILED, e.getMessage(), e);
            }
        }

        JsonNode ask(String method, Map<String, ?> params) {
            return with(rpc -> call(rpc, method, params));
        }

        void each(String method, String list, Consumer<JsonNode> taker) {
            Map<String, String> params = Map.of();
            do {
                JsonNode page = ask(method, params);
                page.path(list).forEach(taker);
                params = page.hasNonNull("continuation")
                        ? Map.of("continuation", page.get("continuation").asString())
                        : null;
            } while (params != null);
        }
    }

    @Command(name = "read", description = "Print a file's messages as CSV, as an import would read them.")
    void read(@Mixin Source source) throws IOException, InterruptedException {
        Upload upload = source.upload(() -> {});
        String name = source.file.getFileName().toString();
        ChatFile file = fromFile(() -> upload.audioSha256
                .map(audio -> ChatFile.readRecording(name, upload.bytes, source.options(), audio))
                .orElseGet(() -> ChatFile.read(name, upload.bytes, source.options())));
        Output.row("time", "conversation", "speaker", "text");
        file.messages()
                .forEach(each -> row(
                        Instant.ofEpochMilli(each.timeMs()),
                        each.conversation().name(),
                        each.speaker().name(),
                        each.text()));
    }

    @Command(name = "import", description = "Import a file, and wait until it has been matched against the phrases.")
    void importFile(@Mixin Source source, @Mixin Venue venue) throws IOException, InterruptedException {
        Upload upload = source.upload(() -> venue.ask("get_phrases", Map.of()));
        Map<String, Object> params = source.params();
        upload.audioSha256.ifPresent(value -> params.put("audio_sha256", value));
        byte[] body = packed(upload.bytes);
        if (body.length > DataHandler.MAX_BODY_BYTES) {
            throw new UserError(
                    ExitCode.USAGE,
                    source.file + " has over 8 MiB when compressed; export a shorter period, without media");
        }
        JsonNode done = venue.with(rpc -> {
            String ticket = call(rpc, "get_chat_ticket", params).path("ticket").asString();
            DataLink.Answer answer = rpc.exchange("supervision", "chat", ticket, body);
            if (answer.status() != HttpURLConnection.HTTP_OK) {
                throw new UserError(
                        answer.status() < HttpURLConnection.HTTP_INTERNAL_ERROR ? ExitCode.USAGE : ExitCode.UNAVAILABLE,
                        printable(new String(answer.body(), UTF_8)));
            }
            return await(
                    rpc,
                    ApiJson.MAPPER.readTree(answer.body()).path("import_id").asLong());
        });
        if (!"complete".equals(done.path("state").asString())) {
            throw new UserError(
                    ExitCode.UNAVAILABLE, "the service stopped during the import; run it again to add the rest");
        }
        System.out.printf(
                "Import %s: %s messages, %s of them new. SHA-256 %s%n",
                done.get("import_id"),
                done.get("messages"),
                done.get("added"),
                done.get("sha256").asString());
    }

    @Command(name = "list", description = "Print the imports as CSV.")
    void list(@Mixin Venue venue) {
        table(
                venue,
                "get_chat_imports",
                "imports",
                "import_id",
                "file_name",
                "format",
                "state",
                "messages",
                "added",
                "officer",
                "sha256");
    }

    @Command(name = "speakers", description = "Print the speakers and their accounts as CSV.")
    void speakers(@Mixin Venue venue) {
        table(venue, "get_speakers", "speakers", "speaker_id", "name", "account_id", "hits");
    }

    @Command(name = "map", description = "Set a speaker's account.")
    void map(
            @Mixin Venue venue,
            @Option(names = "--speaker", required = true, paramLabel = "ID", description = "The speaker.")
                    long speakerId,
            @Option(names = "--account", required = true, paramLabel = "ID", description = "The account; 0 for none.")
                    int accountId) {
        Output.json(venue.ask("map_speaker", Map.of("speaker_id", speakerId, "account_id", accountId)));
    }

    @Command(name = "phrases", description = "Print the phrases, or replace them.")
    void phrases(
            @Mixin Venue venue,
            @Option(names = "--set", paramLabel = "FILE", description = "The new list, with one phrase in each line.")
                    Path file)
            throws IOException {
        JsonNode answer;
        try {
            answer = file == null
                    ? venue.ask("get_phrases", Map.of())
                    : venue.ask(
                            "set_phrases",
                            Map.of(
                                    "phrases",
                                    TextFile.read(file)
                                            .lines()
                                            .filter(line -> !line.isBlank())
                                            .toList()));
        } catch (TableFault e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        }
        answer.path("phrases").forEach(phrase -> System.out.println(printable(phrase.asString())));
    }

    @Command(name = "check", description = "Compare an import with the audit log, and print the receipt of its file.")
    void check(
            @Mixin Venue venue,
            @Parameters(paramLabel = "IMPORT", description = "The import's number.") long importId) {
        JsonNode receipt = venue.ask("check_chat_import", Map.of("import_id", importId));
        if (!receipt.path("altered_ids").isEmpty()) {
            throw new UserError(
                    ExitCode.FAILED, "these messages differ from the audit log: " + receipt.get("altered_ids"));
        }
        System.out.print(receipt.path("receipts").path(0).asString());
    }

    private static JsonNode await(HttpRpc rpc, long importId) {
        while (true) {
            JsonNode page = call(rpc, "get_chat_imports", Map.of("continuation", Long.toString(importId + 1)));
            JsonNode found = page.path("imports").path(0);
            if (!"storing".equals(found.path("state").asString())
                    && !page.path("is_scanning").asBoolean()) {
                return found;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private static void table(Venue venue, String method, String list, String... columns) {
        List<JsonNode> rows = new ArrayList<>();
        venue.each(method, list, rows::add);
        Output.row((Object[]) columns);
        rows.forEach(each -> row(
                Stream.of(columns).map(column -> each.path(column).asString()).toArray()));
    }

    private static void row(Object... cells) {
        Output.row(Stream.of(cells).map(cell -> printable(cell.toString())).toArray());
    }

    /** A message could otherwise send commands to the officer's terminal. */
    private static String printable(String text) {
        return text.replaceAll("[\\p{Cc}&&[^\\n\\t]]", "\ufffd");
    }

    private static byte[] packed(byte[] file) throws IOException {
        if (file.length <= DataHandler.MAX_BODY_BYTES) {
            return file;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(file);
        }
        return bytes.toByteArray();
    }

    private static JsonNode call(HttpRpc rpc, String method, Map<String, ?> params) {
        return rpc.call("private/supervision." + method, ApiJson.MAPPER.valueToTree(params));
    }

    private static <T> T fromFile(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (TableFault e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        }
    }
}
