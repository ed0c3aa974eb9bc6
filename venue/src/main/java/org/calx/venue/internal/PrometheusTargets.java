package org.calx.venue.internal;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.support.internal.tls.HostTls;
import org.calx.venue.JsonFile;
import org.calx.venue.VenueProcess;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A venue's admin endpoints, in the format of Prometheus's {@code file_sd_configs}. */
final class PrometheusTargets {
    /** Its name in the folder {@code run}. */
    static final String FILE = "targets.json";

    record Group(List<String> targets, Map<String, String> labels) {}

    private PrometheusTargets() {}

    private static Map<String, String> labels(VenueProcess process) {
        String scheme = HostTls.url(URI.create("http://" + process.admin())).getScheme();
        return "http".equals(scheme)
                ? Map.of("process", process.name())
                : Map.of("process", process.name(), "__scheme__", scheme);
    }

    /** Replaces a file if it differs. It holds no secret, and Prometheus runs as another user. @throws UserError if it cannot be written */
    static void write(Path file, List<VenueProcess> processes) {
        JsonNode groups = JsonMapper.shared()
                .valueToTree(processes.stream()
                        .map(process -> new Group(List.of(process.admin()), labels(process)))
                        .toList());
        if (JsonFile.read(file, JsonNode.class).filter(groups::equals).isEmpty()) {
            JsonFile.write(file, groups);
            try {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
            } catch (IOException e) {
                throw new UserError(ExitCode.FAILED, file + " cannot be made readable: " + e.getMessage(), e);
            }
        }
    }
}
