package org.calx.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.calx.service.supervisor.AdminClient;
import org.calx.service.supervisor.PidFile;
import org.calx.service.supervisor.Supervisor;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.venue.Deployment;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;

/** Ends processes that an upgrade has started, which are not the test's children. */
final class VenueProcesses {
    private VenueProcesses() {}

    /** Holds a starting service until the others work on their migrated stores, and then kills it. */
    static void failOnceOthersWork(Path folder, String name) {
        VenueFolder venue = new VenueFolder(folder);
        PidFile pid = Supervisor.pidFile(venue.run(), name);
        Poll.slowlyUntil(name + " starts", () -> pid.running().isPresent());
        ProcessHandle held = pid.running().orElseThrow();
        assertThat(Launcher.shell(Map.of(), "kill -STOP " + held.pid()).exitCode())
                .isZero();
        Poll.slowlyUntil("the other services are ready", () -> VenueProcess.all(venue).stream()
                .filter(process -> process.kind() == Deployment.Admin.SERVICE && !name.equals(process.name()))
                .allMatch(process -> AdminClient.isReady(process.admin())));
        held.destroyForcibly();
    }

    /** The processes outlive a killed {@code calx up}, and taking the folder stops them. */
    static void stopAll(Path folder) {
        VenueFolder venue = new VenueFolder(folder);
        Supervisor.pidFile(venue.run(), Supervisor.NAME).running().ifPresent(ProcessHandle::destroyForcibly);
        Poll.slowlyUntil("the folder is free", () -> {
            Optional<Supervisor> supervisor = Supervisor.acquire(venue.run(), venue.logs());
            supervisor.ifPresent(Supervisor::close);
            return supervisor.isPresent();
        });
    }
}
