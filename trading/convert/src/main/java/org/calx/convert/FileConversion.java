package org.calx.convert;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.convert.Converter.Converted;
import org.calx.table.TableFault;
import org.calx.table.TextFile;

/** Reads the input of {@code calx broker convert} and writes its output. */
public final class FileConversion {
    private static final int MAX_CHARS = 16 << 20;

    private FileConversion() {}

    /** Converts a file in memory. @throws UserError naming the file and the cause */
    public static List<Converted> convert(Path file, String format, Map<String, String> overrides) {
        if (!Files.isRegularFile(file)) {
            throw new UserError(ExitCode.NOT_FOUND, "there is no file " + file);
        }
        try {
            Map<Field, String> fields = new EnumMap<>(Field.class);
            overrides.forEach((key, value) -> fields.put(Field.named(key), value));
            return Converter.convert(read(file), format.toLowerCase(Locale.ROOT), fields, Instant.now());
        } catch (ConversionException e) {
            throw new UserError(ExitCode.USAGE, file + ": " + e.getMessage(), e);
        } catch (TableFault e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        } catch (CharacterCodingException e) {
            throw new UserError(ExitCode.USAGE, file + " is not UTF-8 or UTF-16; save it as UTF-8", e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static String read(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Reader reader = TextFile.open(file)) {
            char[] part = new char[1 << 16];
            for (int length = reader.read(part); length >= 0; length = reader.read(part)) {
                Type.require(
                        text.append(part, 0, length).length() <= MAX_CHARS, "the file is larger than 16 MiB; split it");
            }
        }
        return text.toString();
    }

    /** All losses, each with its message's number if there are several messages. */
    public static List<String> losses(List<Converted> messages) {
        return IntStream.range(0, messages.size())
                .boxed()
                .flatMap(i -> messages.get(i).losses().stream()
                        .map(loss -> messages.size() == 1 ? loss : "message " + (i + 1) + ": " + loss))
                .toList();
    }

    /** The messages as one text. @throws UserError for several XML documents, which no reader accepts in one file */
    public static String joined(List<Converted> messages) {
        List<String> texts =
                messages.stream().map(Converted::text).filter(Objects::nonNull).toList();
        if (texts.size() > 1 && texts.getFirst().startsWith("<")) {
            throw new UserError(
                    ExitCode.USAGE, "the result is " + texts.size() + " XML documents; give --out an existing folder");
        }
        return String.join("", texts);
    }

    /** Writes one file, or into an existing folder a file for each message, such as {@code 000001.pacs.009.xml}. */
    public static void write(List<Converted> messages, Path out) {
        try {
            if (!Files.isDirectory(out)) {
                Files.writeString(out, joined(messages));
                return;
            }
            Map<Path, String> files = new LinkedHashMap<>();
            for (int i = 0; i < messages.size(); i++) {
                Converted message = messages.get(i);
                if (message.text() != null) {
                    files.put(
                            out.resolve("%06d.%s.%s".formatted(i + 1, message.to(), extension(message.to()))),
                            message.text());
                }
            }
            files.keySet().stream().filter(Files::exists).findFirst().ifPresent(file -> {
                throw new UserError(ExitCode.CONFLICT, file + " exists already; give --out an empty folder");
            });
            for (Map.Entry<Path, String> file : files.entrySet()) {
                Files.writeString(file.getKey(), file.getValue());
            }
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, "cannot write " + out + ": " + e, e);
        }
    }

    private static String extension(String type) {
        return type.startsWith("mt") ? "fin" : type.contains("-") ? type.substring(0, type.indexOf('-')) : "xml";
    }
}
