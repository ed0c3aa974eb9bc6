package org.calx.gateway.internal.download;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.calx.api.internal.env.Environment;

/** What an installation offers. It is worked out at the first request, and again after its files have changed. Thread-safe. */
final class Downloads {
    static final String CHECKSUMS = "SHA256SUMS";

    private static final long RECHECK_NS = TimeUnit.SECONDS.toNanos(5);

    private final Installation installation;
    private Map<String, Download> byName = Map.of();
    private List<String> stamps = List.of();
    private long checkedNs;

    Downloads(Installation installation) {
        this.installation = installation;
    }

    synchronized Map<String, Download> byName() throws IOException {
        if (byName.isEmpty() || Environment.nanoTime() - checkedNs > RECHECK_NS) {
            SortedMap<String, Path> program = installation.program();
            Map<String, SortedMap<String, Path>> runtimes = installation.runtimes();
            List<String> current = Stream.concat(Stream.of(program), runtimes.values().stream())
                    .flatMap(files -> files.values().stream().map(Path::toFile))
                    .map(file -> file + " " + file.length() + " " + file.lastModified())
                    .toList();
            if (!current.equals(stamps)) {
                byName = assemble(program, runtimes);
                stamps = current;
            }
            checkedNs = Environment.nanoTime();
        }
        return byName;
    }

    private static Map<String, Download> assemble(
            SortedMap<String, Path> program, Map<String, SortedMap<String, Path>> runtimes) throws IOException {
        Map<String, Download> all = new TreeMap<>();
        Wheel wheel = new Wheel(program);
        all.put(wheel.fileName(), Download.of(wheel.bytes()));
        all.put("calx-" + wheel.version() + ".tar", Download.tar(program));
        for (Map.Entry<String, SortedMap<String, Path>> runtime : runtimes.entrySet()) {
            all.put("runtime-" + runtime.getKey() + ".tar", Download.tar(runtime.getValue()));
        }
        for (String script : List.of("install.sh", "install.ps1")) {
            all.put(script, Download.of(Files.readAllBytes(program.get("launcher/" + script))));
        }
        StringBuilder checksums = new StringBuilder();
        for (Map.Entry<String, Download> file : all.entrySet()) {
            checksums.append(file.getValue().sha256() + "  " + file.getKey() + "\n");
        }
        all.put(CHECKSUMS, Download.of(checksums.toString().getBytes(UTF_8)));
        return all;
    }
}
