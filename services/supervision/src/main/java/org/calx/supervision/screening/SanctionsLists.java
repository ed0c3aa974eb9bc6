package org.calx.supervision.screening;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import javax.xml.stream.XMLStreamException;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.supervision.audit.Sha256;
import org.calx.table.TextFile;

/**
 * Sanctions lists as their issuers publish them.
 *
 * @param sha256 of the files' bytes, in hex: the version that a screening refers to
 */
public record SanctionsLists(List<ListEntry> entries, String sha256) {
    /**
     * Reads XML and CSV files, plain or gzipped, and the files of that kind in folders.
     *
     * @throws UserError if a file is damaged or has no entry: a list cut short would silently clear everybody
     */
    public static SanctionsLists read(List<Path> paths) throws IOException {
        List<ListEntry> entries = new ArrayList<>();
        OfacCsv csv = new OfacCsv();
        MessageDigest digest = Sha256.digest();
        for (Path file : files(paths)) {
            if (!Files.isRegularFile(file)) {
                throw new UserError(ExitCode.NOT_FOUND, "there is no file " + file);
            }
            try (InputStream bytes = new DigestInputStream(Files.newInputStream(file), digest)) {
                bytes.transferTo(OutputStream.nullOutputStream());
            }
            try (InputStream in = open(file)) {
                in.mark(256);
                boolean xml = new String(in.readNBytes(256), UTF_8).matches("(?s)[^\\w<]*<.*");
                in.reset();
                if (xml) {
                    entries.addAll(nonEmpty(XmlLists.read(in), file));
                } else {
                    csv.add(file.toString(), TextFile.open(file.toString(), in).readAllAsString());
                }
            } catch (EOFException | ZipException e) {
                throw new UserError(ExitCode.USAGE, file + " is not a whole gzip file: " + e.getMessage(), e);
            } catch (XMLStreamException e) {
                throw new UserError(
                        ExitCode.USAGE,
                        file + " is not well-formed XML: " + e.getMessage().replace('\n', ' '),
                        e);
            }
        }
        entries.addAll(csv.entries());
        return new SanctionsLists(nonEmpty(entries, paths), HexFormat.of().formatHex(digest.digest()));
    }

    /** The files that {@link #read} reads. */
    public static List<Path> files(List<Path> paths) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : paths) {
            if (Files.isDirectory(path)) {
                try (Stream<Path> found = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
                    found.filter(file -> file.toString().matches("(?is).*\\.(xml|csv)(\\.gz)?"))
                            // Hidden files are unfinished downloads, or a mounted volume's copies.
                            .filter(file -> !("/" + path.relativize(file)).contains("/."))
                            .sorted()
                            .forEach(files::add);
                }
            } else {
                files.add(path);
            }
        }
        return files;
    }

    private static InputStream open(Path file) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(file));
        in.mark(2);
        boolean gzipped = (in.read() | in.read() << 8) == GZIPInputStream.GZIP_MAGIC;
        in.reset();
        return gzipped ? new BufferedInputStream(new GZIPInputStream(in)) : in;
    }

    private static List<ListEntry> nonEmpty(List<ListEntry> entries, Object source) {
        if (entries.isEmpty()) {
            throw new UserError(ExitCode.USAGE, source + " has no entry of an OFAC, UN or EU sanctions list");
        }
        return entries;
    }
}
