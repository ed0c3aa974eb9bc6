package org.calx.supervision.internal.chat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.calx.api.internal.hash.Hashes;
import org.calx.table.TableFault;
import org.calx.table.TextFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The messages of an export or a transcript, whose format is known from its content.
 *
 * @param sha256 of the file, in hexadecimal; that of a gzipped file is of its content, and that of a recording is of its audio
 * @param messages in the order of the file; not empty
 */
public record ChatFile(Format format, String sha256, List<ChatMessage> messages) {
    /** The max size of a file, and of all that it unpacks to. */
    public static final int MAX_BYTES = 32 << 20;

    /** The max number of messages in a file. */
    public static final int MAX_MESSAGES = 100_000;

    static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** JSON is read as a stream, but the other formats are held several times over. */
    private static final int MAX_PLAIN_CHARS = 16_000_000;

    private static final int MAX_ZIP_ENTRIES = 50_000;
    private static final String GZIP = "\u001f\u008b";
    private static final String ZIP = "PK\3\4";
    private static final String ZIP_END = "PK\5\6";
    private static final int MAX_ZIP_END_BYTES = 22 + 65_535;

    /** What wrote a file. */
    public enum Format {
        SLACK,
        WHATSAPP,
        TELEGRAM,
        TABLE,
        TRANSCRIPT,
        RECORDING
    }

    /**
     * Reads a file, which may be gzipped.
     *
     * @param name the file's name without its folder
     * @throws TableFault with the cause, if the file is damaged, too large, or needs an option
     */
    public static ChatFile read(String name, byte[] sent, ChatOptions options) {
        ChatSource source = new ChatSource(name, options);
        try {
            InputStream in = new ByteArrayInputStream(sent);
            byte[] bytes = bounded(source, starts(sent, GZIP) ? new GZIPInputStream(in) : in, MAX_BYTES);
            Format format = starts(bytes, ZIP) ? readZip(source, bytes) : readText(source, plain(source, bytes));
            if (format != Format.TRANSCRIPT && options.start().isPresent()) {
                throw source.fault(0, "is not a transcript and has its own times; leave the start out");
            } else if (source.messages.isEmpty()) {
                throw source.fault(0, "has no messages");
            }
            return new ChatFile(format, Hashes.sha256Hex(bytes), source.messages);
        } catch (CharacterCodingException _) {
            throw source.fault(0, "is not text in UTF-8, UTF-16 or GB18030; save it as UTF-8");
        } catch (IOException _) {
            throw source.fault(0, "is an archive that is damaged, encrypted or cut short; export it again");
        } catch (JacksonException e) {
            throw source.fault(
                    e.getLocation() == null ? 0 : e.getLocation().getLineNr(),
                    "is not valid JSON: " + e.getOriginalMessage());
        }
    }

    /**
     * Reads the transcript that stands for a recording. Its messages come in the order of their times.
     *
     * @param audioSha256 the recording's hash, in hexadecimal
     * @throws TableFault as {@link #read} does, and if the file is not a transcript
     */
    public static ChatFile readRecording(String name, byte[] transcript, ChatOptions options, String audioSha256) {
        ChatFile file = read(name, transcript, options);
        if (file.format != Format.TRANSCRIPT) {
            throw new TableFault(name, 0, "is not a transcript; leave audio_sha256 out");
        }
        return new ChatFile(
                Format.RECORDING,
                audioSha256,
                file.messages.stream()
                        .sorted(Comparator.comparingLong(ChatMessage::timeMs))
                        .toList());
    }

    /**
     * Checks a call's start and name, before the slow work of transcribing it.
     *
     * @throws TableFault if one is missing or wrong
     */
    public static void checkCall(String name, ChatOptions options) {
        new Transcript(new ChatSource(name, options)).read("");
    }

    private static Format readZip(ChatSource source, byte[] bytes) throws IOException {
        Map<String, byte[]> files = unzip(source, bytes);
        if (files.containsKey("xl/workbook.xml") || files.containsKey("_rels/.rels")) {
            ChatTable.read(source, text(source, bytes));
            return Format.TABLE;
        } else if (files.keySet().stream().anyMatch(SlackExport::isDayFile)) {
            new SlackExport(source).read(files);
            return Format.SLACK;
        }
        List<String> texts = files.keySet().stream()
                .filter(path -> path.matches("(?is).*(\\.(txt|csv|tsv|vtt|srt)|result\\.json)"))
                .toList();
        if (texts.size() != 1) {
            throw source.fault(
                    0,
                    "is not Slack's export in JSON, and has " + texts.size()
                            + " chat files; unpack it and import each");
        }
        return readText(source, plain(source, files.get(texts.getFirst())));
    }

    private static Map<String, byte[]> unzip(ChatSource source, byte[] bytes) throws IOException {
        int tail = Math.min(bytes.length, MAX_ZIP_END_BYTES);
        // A stream of entries that was cut between two of them would look complete.
        if (!new String(bytes, bytes.length - tail, tail, ISO_8859_1).contains(ZIP_END)) {
            throw new IOException("no central directory");
        }
        Map<String, byte[]> files = new TreeMap<>();
        int leftBytes = MAX_BYTES;
        int count = 0;
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes), ISO_8859_1)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                byte[] content = bounded(source, zip, leftBytes);
                leftBytes -= content.length;
                String path = pathOf(entry);
                if (++count > MAX_ZIP_ENTRIES) {
                    throw source.fault(0, "has more than " + MAX_ZIP_ENTRIES + " files; export a shorter period");
                } else if (!entry.isDirectory() && !path.startsWith("__MACOSX/") && files.put(path, content) != null) {
                    throw source.fault(0, "has the file " + path + " twice");
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e);
        }
        return files;
    }

    /** Some archives have names in UTF-8 without the flag that says so. */
    private static String pathOf(ZipEntry entry) {
        String name = entry.getName().replace('\\', '/');
        String decoded = new String(name.getBytes(ISO_8859_1), UTF_8);
        return ISO_8859_1.newEncoder().canEncode(name) && decoded.indexOf('\ufffd') < 0 ? decoded : name;
    }

    private static Format readText(ChatSource source, String text) {
        List<String> first =
                text.lines().filter(line -> !line.isBlank()).limit(2).toList();
        if (first.isEmpty()) {
            throw source.fault(0, "is empty");
        } else if (first.getFirst().stripLeading().startsWith("{")) {
            new TelegramJson(source).read(text);
            return Format.TELEGRAM;
        } else if (text.length() > MAX_PLAIN_CHARS) {
            throw source.fault(0, "has more than " + MAX_PLAIN_CHARS + " characters; export a shorter period");
        } else if (WhatsAppText.isOne(first.getFirst())) {
            WhatsAppText.read(source, text);
            return Format.WHATSAPP;
        } else if (Transcript.isOne(first)) {
            new Transcript(source).read(text);
            return Format.TRANSCRIPT;
        }
        ChatTable.read(source, text);
        return Format.TABLE;
    }

    /** An archive within an archive would escape the limit on unpacked bytes. */
    private static String plain(ChatSource source, byte[] bytes) throws IOException {
        if (starts(bytes, GZIP) || starts(bytes, ZIP)) {
            throw source.fault(0, "has an archive within an archive; unpack it");
        } else if (Recording.isAudio(bytes)) {
            throw source.fault(
                    0, "is a recording; give the unpacked file to calx supervision chat import, which transcribes it");
        }
        return text(source, bytes);
    }

    private static String text(ChatSource source, byte[] bytes) throws IOException {
        try (Reader text = TextFile.open(source.name, new ByteArrayInputStream(bytes))) {
            return text.readAllAsString();
        }
    }

    private static byte[] bounded(ChatSource source, InputStream in, int maxBytes) throws IOException {
        byte[] bytes = in.readNBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw source.fault(
                    0,
                    "has or unpacks to more than " + (MAX_BYTES >> 20)
                            + " MiB; export a shorter period, without media");
        }
        return bytes;
    }

    private static boolean starts(byte[] bytes, String mark) {
        return new String(bytes, 0, Math.min(bytes.length, mark.length()), ISO_8859_1).equals(mark);
    }

    /** A property that is a text or a number; empty if it is anything else. */
    static String string(JsonNode object, String property) {
        JsonNode value = object.path(property);
        return value.isString() || value.isNumber() ? value.asString() : "";
    }
}
