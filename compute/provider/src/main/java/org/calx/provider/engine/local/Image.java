package org.calx.provider.engine.local;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.protocol.internal.Saving;
import org.calx.provider.Disk;
import org.calx.provider.engine.InvalidJobException;
import tools.jackson.databind.JsonNode;

/**
 * A pulled image. All of it is the tenant's input.
 *
 * @param layers their folders, the top one first
 * @param user its {@code USER}, such as {@code app} or {@code 1000:100}
 * @param home empty if the image names none for that user
 * @param digest that of its manifest, if it has one
 * @param platform such as {@code linux/amd64}; a part that it does not state is empty
 */
record Image(
        List<Path> layers,
        Map<String, String> env,
        String user,
        int uid,
        int gid,
        String home,
        Optional<String> digest,
        String platform,
        EntryPoint entryPoint) {
    private static final int MAX_TABLE_BYTES = 1 << 20;
    private static final String NUMBER = "\\d{1,10}";

    /**
     * @param inspected an element of what {@code podman image inspect} prints
     * @throws InvalidJobException if its user does not exist in it
     */
    static Image of(JsonNode inspected) {
        JsonNode folders = inspected.path("GraphDriver").path("Data");
        List<Path> layers = Stream.of("UpperDir", "LowerDir")
                .flatMap(key -> Stream.of(folders.path(key).asString("").split(":")))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .toList();
        Map<String, String> env = new LinkedHashMap<>();
        for (JsonNode entry : inspected.path("Config").path("Env")) {
            String[] pair = entry.asString("").split("=", 2);
            if (pair.length == 2 && pair[0].matches("[A-Za-z_]\\w*")) {
                env.put(pair[0], pair[1]);
            }
        }
        String written = inspected.path("Config").path("User").asString("");
        String user = written.isEmpty() ? "0" : written;
        if (!user.matches("\\w[\\w.-]{0,63}(:\\w[\\w.-]{0,63})?") || layers.isEmpty()) {
            throw new InvalidJobException("the image has no files, or a USER that is no name or number");
        }
        String[] names = user.split(":");
        Optional<String[]> account = row(layers, "etc/passwd", names[0]).filter(row -> row.length > 5);
        int uid = id(names[0], account.map(row -> row[2]));
        int gid = names.length > 1
                ? id(names[1], row(layers, "etc/group", names[1]).map(row -> row[2]))
                : account.map(row -> id(row[3], Optional.empty())).orElse(0);
        String home = env.getOrDefault("HOME", account.map(row -> row[5]).orElse(""));
        // Podman has the first field, and Docker only the second.
        String digest = inspected
                .path("Digest")
                .asString(inspected.at("/RepoDigests/0").asString(""))
                .replaceFirst(".*@", "");
        return new Image(
                layers,
                env,
                user,
                uid,
                gid,
                home,
                Optional.of(digest).filter(text -> text.matches(Saving.DIGEST)),
                inspected.path("Os").asString("") + "/"
                        + inspected.path("Architecture").asString(""),
                EntryPoint.of(inspected.path("Config")));
    }

    private static int id(String name, Optional<String> listed) {
        String number = name.matches(NUMBER) ? name : listed.orElse("root".equals(name) ? "0" : "");
        if (!number.matches(NUMBER) || Long.parseLong(number) >= Integer.MAX_VALUE) {
            throw new InvalidJobException(
                    "the image's USER names " + name + ", which its /etc/passwd or /etc/group does not have");
        }
        return Integer.parseInt(number);
    }

    private static Optional<String[]> row(List<Path> layers, String table, String nameOrId) {
        return layers.stream()
                .flatMap(layer -> table(layer, table).stream())
                .findFirst()
                .orElse("")
                .lines()
                .map(line -> line.split(":", -1))
                .filter(row -> row.length > 2 && nameOrId.equals(row[nameOrId.matches(NUMBER) ? 2 : 0]))
                .findFirst();
    }

    /** A file such as {@code etc/passwd}; empty if it is not a plain file, or if a link could lead out of the root. */
    static Optional<String> table(Path root, String name) {
        Path file = root.resolve(name);
        return isPlainFolder(root, file.getParent()) && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                ? Optional.of(new String(Disk.read(file, 0, MAX_TABLE_BYTES), ISO_8859_1))
                : Optional.empty();
    }

    /** Whether a folder below a root exists, and no link is on the way to it. */
    static boolean isPlainFolder(Path root, Path folder) {
        try {
            return Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                    && folder.toRealPath().equals(root.toRealPath().resolve(root.relativize(folder)));
        } catch (IOException e) {
            return false;
        }
    }
}
