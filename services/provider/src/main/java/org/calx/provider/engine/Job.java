package org.calx.provider.engine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.calx.grid.protocol.Work.JobOrder;

/**
 * A job as files. The tenant's texts travel only as the contents of these files: no argument or environment of a
 * privileged program holds them, and the only script that reads them is {@link #RUNNER}, as the tenant.
 *
 * @param folder the zip archive of its working folder, or null
 * @param priority higher starts first among the jobs that wait
 */
public record Job(JobOrder order, Path folder, long priority) {
    /** Run as {@code sh run.sh FOLDER PART...} in the working folder, where a part is {@code setup} or {@code command}. */
    static final String RUNNER = """
            job=$1; shift; parts=$*
            export HOME="$PWD" CALX_NODE_RANK="${SLURM_NODEID:-${CALX_NODE_RANK:-0}}"
            shell=$(command -v bash || command -v sh)
            set --
            for file in "$job"/env.*; do
              [ -f "$file" ] || continue
              value=$(cat "$file"; echo .)
              set -- "$@" "${file##*/env.}=${value%.}"
            done
            for part in $parts; do
              if [ "$part" = folder ]; then
                [ ! -d "$job/folder" ] || cp -RL "$job/folder/." . || exit
              else
                env "$@" "$shell" -e "$job/$part" || exit
              fi
            done
            """;

    private static final int MAX_FILES = 20_000;

    public JobKey key() {
        return JobKey.of(order);
    }

    /**
     * Every file by relative path: the scripts, one file for each variable, and the working folder under {@code folder/}.
     *
     * @throws InvalidJobException for a bad name, a damaged archive, or more than {@code maxBytes} when unpacked
     */
    public Map<String, byte[]> files(int maxBytes) {
        Map<String, String> texts =
                new TreeMap<>(Map.of("run.sh", RUNNER, "setup", order.setup(), "command", order.command()));
        order.env().forEach((name, value) -> {
            if (!name.matches("[A-Za-z_][A-Za-z0-9_]{0,199}")) {
                throw new InvalidJobException("a variable's name must be letters, digits and underscores");
            }
            texts.put("env." + name, value);
        });
        Map<String, byte[]> files = new TreeMap<>();
        texts.forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
        if (folder != null) {
            unpack(maxBytes, files);
        }
        return files;
    }

    private void unpack(int maxBytes, Map<String, byte[]> files) {
        int leftBytes = maxBytes;
        try (ZipFile zip = new ZipFile(folder.toFile())) {
            if (zip.size() > MAX_FILES) {
                throw new InvalidJobException("the folder has more than " + MAX_FILES + " files");
            }
            for (ZipEntry entry :
                    zip.stream().filter(each -> !each.isDirectory()).toList()) {
                if (Arrays.stream(entry.getName().split("/", -1))
                        .anyMatch(part -> part.matches("(?s)\\.{0,2}|.*\0.*|.{256,}"))) {
                    throw new InvalidJobException("the folder's archive has a path that is not inside it");
                }
                try (InputStream content = zip.getInputStream(entry)) {
                    byte[] bytes = content.readNBytes(leftBytes + 1);
                    leftBytes -= bytes.length;
                    files.put("folder/" + entry.getName(), bytes);
                }
                if (leftBytes < 0) {
                    throw new InvalidJobException(
                            "the folder is larger than this engine's limit of " + maxBytes + " bytes");
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidJobException("the folder's archive is damaged");
        }
    }
}
