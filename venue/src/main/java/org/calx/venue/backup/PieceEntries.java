package org.calx.venue.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.crypto.Mac;
import org.calx.api.internal.hash.Hashes;
import org.calx.service.PrivateFiles;

/**
 * Puts an incremental backup's files into {@link BackupPieces}, and only their ids into the zip file.
 *
 * <p>A piece has parts of files: each a name, an offset and bytes. It is a part of one large file, or small files of one folder, so what has
 * not changed gives the same pieces again. Its id is a keyed hash, which shows nothing of the content.
 */
final class PieceEntries extends Entries {
    /** The zip file's entry with the name of the pieces' folder, and then their ids. */
    static final String ENTRY = "pieces.txt";

    private static final int PIECE_BYTES = 1 << 20;
    private static final int SMALL_BYTES = 1 << 16;
    private static final int ID_BYTES = 20;

    private final Path folder;
    private final BackupPieces pieces;
    private final List<String> recipients;
    private final Mac mac;
    private final List<String> ids = new ArrayList<>();
    private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
    private final byte[] buffer = new byte[PIECE_BYTES];
    private String lastParent = "";
    private boolean hasZstdPieces;

    /** @param secret of the venue; with other recipients, no piece is shared */
    PieceEntries(ZipOutputStream zip, Path folder, String secret, List<String> recipients) {
        super(zip);
        this.folder = folder;
        this.recipients = recipients;
        pieces = new BackupPieces(folder);
        mac = Hashes.newHmac(
                Hashes.HMAC_SHA256, (secret + recipients.stream().sorted().toList()).getBytes(UTF_8));
    }

    @Override
    void add(String name, InputStream content, long bytes) throws IOException {
        String parent = name.substring(0, name.lastIndexOf('/'));
        for (long offset = 0; ; offset += PIECE_BYTES) {
            int read = read(name, content, buffer, bytes - offset, bytes);
            boolean isAlone = offset > 0 || read > SMALL_BYTES;
            if (isAlone || !parent.equals(lastParent) || piece.size() + read > PIECE_BYTES) {
                endPiece();
            }
            lastParent = isAlone ? "" : parent;
            addPart(name, offset, read);
            if (read < PIECE_BYTES) {
                return;
            }
        }
    }

    /** A file that has its pieces already is not read again. Their ids stand for its name, so it must not be damaged. */
    @Override
    void addCold(String name, Path file) throws IOException {
        endPiece();
        long bytes = Files.size(file);
        for (long offset = 0; offset == 0 || offset < bytes; offset += PIECE_BYTES) {
            String id = id(("cold " + name + " " + bytes + " " + offset).getBytes(UTF_8));
            if (!pieces.has(id)) {
                try (InputStream content = Files.newInputStream(file)) {
                    content.skipNBytes(offset);
                    addPart(name, offset, read(name, content, buffer, bytes - offset, bytes));
                }
                pieces.write(id, piece.toByteArray(), recipients, false);
                piece.reset();
            }
            ids.add(id);
        }
    }

    private void addPart(String name, long offset, int length) throws IOException {
        DataOutputStream out = new DataOutputStream(piece);
        out.writeUTF(name);
        out.writeLong(offset);
        out.writeInt(length);
        out.write(buffer, 0, length);
    }

    private void endPiece() throws IOException {
        if (piece.size() > 0) {
            byte[] content = piece.toByteArray();
            piece.reset();
            boolean isZstd = content.length >= PIECE_BYTES;
            if (isZstd) {
                // Another id, so that an earlier release never shares a piece that it cannot read.
                mac.update(Manifest.ZSTD.getBytes(UTF_8));
                hasZstdPieces = true;
            }
            ids.add(id(content));
            if (!pieces.has(ids.getLast())) {
                pieces.write(ids.getLast(), content, recipients, isZstd);
            }
        }
    }

    private String id(byte[] content) {
        return HexFormat.of().formatHex(mac.doFinal(content), 0, ID_BYTES);
    }

    @Override
    int finish() throws IOException {
        endPiece();
        zip.putNextEntry(new ZipEntry(ENTRY));
        zip.write((folder.getFileName() + "\n" + String.join("\n", ids) + "\n").getBytes(UTF_8));
        return hasZstdPieces ? Manifest.FORMAT_WITH_ZSTD : Manifest.FORMAT_WITH_PARTS;
    }

    List<String> ids() {
        return ids;
    }

    /** Adds the files of the pieces to an unpacked backup, if it names any. Their folder is beside the backup. */
    static void unpack(BackupSource source, Path unpacked) throws IOException {
        if (!Files.exists(unpacked.resolve(ENTRY))) {
            return;
        }
        List<String> lines = Files.readAllLines(unpacked.resolve(ENTRY));
        BackupPieces pieces = new BackupPieces(
                BackupFile.inside(source.file().toAbsolutePath().normalize().getParent(), lines.getFirst()));
        for (String id : lines.subList(1, lines.size())) {
            DataInputStream parts = new DataInputStream(new ByteArrayInputStream(pieces.read(id, source)));
            while (parts.available() > 0) {
                Path path = BackupFile.inside(unpacked, parts.readUTF());
                BackupFile.createFolders(path.getParent());
                PrivateFiles.createFile(path);
                try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                    file.seek(parts.readLong());
                    file.write(parts.readNBytes(parts.readInt()));
                }
            }
        }
    }
}
