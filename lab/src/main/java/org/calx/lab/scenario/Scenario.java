package org.calx.lab.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.calx.table.TableFault;
import org.calx.table.TextFile;

/**
 * The text of a scenario, line by line.
 *
 * @param lines the lines that say something
 */
record Scenario(List<Line> lines) {
    /** Longest text that is read, in bytes. */
    static final long MAX_BYTES = 1 << 20;

    private static final String INCLUDE = "include ";

    /** What web pages and word processors put for a blank. */
    private static final char NO_BREAK_SPACE = '\u00a0';

    /** A quoted text, in which no comment begins; {@code #} at the begin of a line, unless it is an id; or {@code #} as a word. */
    private static final Pattern COMMENT = Pattern.compile("(?<=^|\\s)\"[^\"]*\"|^\\s*#(?![-+]?\\d)|\\s#(?=\\s|$)");

    /**
     * A line.
     *
     * @param source the file it stands in, for error texts
     * @param number its number in the file, from 1
     * @param text its words, without comment and without blanks around it
     */
    record Line(String source, int number, String text) {}

    /**
     * Reads a file and, where a line says {@code include}, the lines of another file beside it, which may not include.
     *
     * @throws IOException if a file cannot be read or is larger than {@value #MAX_BYTES} bytes
     */
    static Scenario read(Path file) throws IOException {
        List<Line> lines = new ArrayList<>();
        for (Line line : linesOf(file)) {
            if (line.text().startsWith(INCLUDE)) {
                lines.addAll(linesOf(file.resolveSibling(
                        line.text().substring(INCLUDE.length()).strip())));
            } else {
                lines.add(line);
            }
        }
        return new Scenario(List.copyOf(lines));
    }

    private static List<Line> linesOf(Path file) throws IOException {
        long bytes = Files.size(file);
        if (bytes > MAX_BYTES) {
            throw new IOException(file + " has " + bytes + " bytes; a scenario has at most " + MAX_BYTES);
        }
        String source = file.getFileName().toString();
        List<Line> lines = new ArrayList<>();
        int number = 0;
        for (String line : text(file).split("\r\n?|\n", -1)) {
            number++;
            String said = withoutComment(line.replace(NO_BREAK_SPACE, ' ')).strip();
            if (!said.isEmpty()) {
                lines.add(new Line(source, number, said));
            }
        }
        return lines;
    }

    private static String text(Path file) throws IOException {
        try {
            return TextFile.read(file);
        } catch (TableFault e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String withoutComment(String line) {
        return COMMENT.matcher(line)
                .results()
                .filter(found -> !found.group().startsWith("\""))
                .findFirst()
                .map(found -> line.substring(0, found.start()))
                .orElse(line);
    }
}
