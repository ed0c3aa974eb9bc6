package org.calx.gateway.internal.download;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.calx.api.internal.hash.Hashes;

/** A file that is put together while it is sent, so that an archive needs neither disk nor memory. */
record Download(List<Part> parts) {
    private static final int COPY_BYTES = 128 << 10;

    // The header of a file in POSIX's ustar format.
    private static final int BLOCK_BYTES = 512;
    private static final int MODE_OFFSET = 100;
    private static final int CHECKSUM_OFFSET = 148;
    private static final int MAGIC_OFFSET = 257;

    /** 2020-01-01. A fixed time gives all gateways of a venue the same checksum. */
    private static final long FILE_TIME_S = 1_577_836_800;

    interface Source {
        InputStream open() throws IOException;
    }

    record Part(long bytes, Source source) {
        static Part of(byte[] content) {
            return new Part(content.length, () -> new ByteArrayInputStream(content));
        }
    }

    static Download of(byte[] content) {
        return new Download(List.of(Part.of(content)));
    }

    /** An uncompressed tar archive of files, by their names in it. */
    static Download tar(SortedMap<String, Path> files) throws IOException {
        List<Part> parts = new ArrayList<>();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            long bytes = Files.size(file.getValue());
            parts.add(Part.of(header(file.getKey(), bytes, Files.isExecutable(file.getValue()))));
            parts.add(new Part(bytes, () -> Files.newInputStream(file.getValue())));
            parts.add(Part.of(new byte[Math.floorMod(-bytes, BLOCK_BYTES)]));
        }
        parts.add(Part.of(new byte[2 * BLOCK_BYTES]));
        return new Download(parts);
    }

    private static byte[] header(String name, long bytes, boolean isExecutable) throws IOException {
        if (name.getBytes(UTF_8).length > MODE_OFFSET) {
            throw new IOException(name + " is longer than the " + MODE_OFFSET + " bytes that an archive allows");
        }
        // Mode, owner, group, size, time, a blank checksum, and the type of a regular file.
        String fields = "0000%s\0%07o\0%07o\0%011o\0%011o\0%8s0"
                .formatted(isExecutable ? "755" : "644", 0, 0, bytes, FILE_TIME_S, "");
        ByteBuffer header = ByteBuffer.allocate(BLOCK_BYTES)
                .put(0, name.getBytes(UTF_8))
                .put(MODE_OFFSET, fields.getBytes(UTF_8))
                .put(MAGIC_OFFSET, String.join("\0", "ustar", "00").getBytes(UTF_8));
        int checksum = IntStream.range(0, BLOCK_BYTES)
                .map(at -> Byte.toUnsignedInt(header.get(at)))
                .sum();
        return header.put(CHECKSUM_OFFSET, "%06o\0".formatted(checksum).getBytes(UTF_8))
                .array();
    }

    long bytes() {
        return parts.stream().mapToLong(Part::bytes).sum();
    }

    String sha256() throws IOException {
        // Orders share the carrier of this virtual thread.
        return Hashes.sha256Hex(out -> writeTo(out, 0, _ -> Thread.yield()));
    }

    /**
     * Writes all bytes from an offset on.
     *
     * @param pace is given the size of each block that was written, and may wait
     */
    void writeTo(OutputStream out, long offset, IntConsumer pace) throws IOException {
        byte[] block = new byte[COPY_BYTES];
        long end = 0;
        for (Part part : parts) {
            end += part.bytes;
            long left = Math.clamp(end - offset, 0, part.bytes);
            try (InputStream in = part.source.open()) {
                in.skipNBytes(part.bytes - left);
                while (left > 0) {
                    int count = in.read(block, 0, (int) Math.min(left, block.length));
                    if (count < 0) {
                        throw new IOException("a file of the installation has changed");
                    }
                    out.write(block, 0, count);
                    left -= count;
                    pace.accept(count);
                }
            }
        }
    }
}
