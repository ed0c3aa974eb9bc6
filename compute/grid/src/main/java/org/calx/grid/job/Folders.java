package org.calx.grid.job;

import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Running;
import org.calx.grid.api.Running.Upload;
import org.calx.grid.api.Running.Uploaded;
import org.calx.grid.protocol.Work;
import org.calx.grid.protocol.Work.Chunk;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.service.method.ApiException;

/** The zip archives of jobs' working folders, by account and digest. */
public final class Folders {
    /** 256 MiB in whole pieces. Counting pieces needs only the index, so every piece can be checked. */
    private static final long MAX_PIECES_PER_ACCOUNT = (256L << 20) / Work.CHUNK_BYTES;

    private static final long KEPT_S = Duration.ofDays(1).toSeconds();

    private final Grid grid;

    /** Keeps the folders of this grid. */
    public Folders(Grid grid) {
        this.grid = grid;
    }

    /** Appends a piece if it starts where the archive ends, so a repeat changes nothing. */
    public Uploaded upload(int accountId, Upload upload) {
        byte[] data = decode("data", upload.data());
        long size = size(accountId, upload.sha256());
        if (upload.offset() != size || data.length == 0) {
            return new Uploaded(size);
        }
        if (size + data.length > Running.MAX_FOLDER_BYTES
                || grid.sql().number("SELECT COUNT(*) FROM folder WHERE account = ?", accountId)
                        >= MAX_PIECES_PER_ACCOUNT) {
            throw GridErrors.LIMIT_REACHED.because("a folder has at most 32 MiB zipped, and an account uploads "
                    + MAX_PIECES_PER_ACCOUNT + " pieces (256 MiB) a day");
        }
        grid.sql()
                .update(
                        "INSERT INTO folder VALUES (?, ?, ?, ?, ?)",
                        accountId,
                        upload.sha256(),
                        size,
                        data,
                        grid.nowS());
        return new Uploaded(size + data.length);
    }

    static byte[] decode(String param, String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(param, "must be base64");
        }
    }

    private long size(int accountId, String sha256) {
        return grid.sql()
                .number(
                        "SELECT start + LENGTH(data) FROM folder WHERE account = ? AND sha256 = ? ORDER BY start DESC LIMIT 1",
                        accountId,
                        sha256);
    }

    /** The size of a complete archive. @throws ApiException if what was uploaded does not have this digest */
    long verifiedSize(int accountId, String sha256) {
        MessageDigest digest = Digests.sha256();
        grid.sql()
                .query(
                        "SELECT data FROM folder WHERE account = ? AND sha256 = ? ORDER BY start",
                        row -> {
                            digest.update(row.getBytes(1));
                            return null;
                        },
                        accountId,
                        sha256);
        if (!HexFormat.of().formatHex(digest.digest()).equals(sha256)) {
            throw ApiException.invalid("folder_sha256", "is not the digest of a complete upload");
        }
        return size(accountId, sha256);
    }

    /** The rest of the stored piece that contains an offset. */
    Chunk read(Job job, long offset) {
        return new Chunk(grid.sql()
                .first(
                        "SELECT start, data FROM folder WHERE account = ? AND sha256 = ? AND start <= ? ORDER BY start DESC LIMIT 1",
                        row -> {
                            byte[] data = row.getBytes(2);
                            return Base64.getEncoder()
                                    .encodeToString(Arrays.copyOfRange(
                                            data, (int) Math.min(data.length, offset - row.getLong(1)), data.length));
                        },
                        job.accountId,
                        job.folderSha256,
                        offset)
                .orElse(""));
    }

    /** What an account's archives take. */
    long bytes(int accountId) {
        return grid.sql().number("SELECT SUM(LENGTH(data)) FROM folder WHERE account = ?", accountId);
    }

    /** Deletes an account's archives, unless a job still needs them. */
    void deleteUnused(int accountId) {
        deleteUnused("account = ?", accountId);
    }

    /** Deletes the archives that are a day old, unless a job still needs them. */
    void prune() {
        deleteUnused("time_s < ?", grid.outages().startS(grid.nowS(), KEPT_S));
    }

    private void deleteUnused(String condition, Object argument) {
        Set<List<Object>> needed = grid.jobs.open().stream()
                .map(job -> List.<Object>of(job.accountId, job.folderSha256))
                .collect(Collectors.toSet());
        grid
                .sql()
                .query(
                        "SELECT account, sha256 FROM folder WHERE start = 0 AND " + condition,
                        row -> List.<Object>of(row.getInt(1), row.getString(2)),
                        argument)
                .stream()
                .filter(folder -> !needed.contains(folder))
                .forEach(folder ->
                        grid.sql().update("DELETE FROM folder WHERE account = ? AND sha256 = ?", folder.toArray()));
    }
}
