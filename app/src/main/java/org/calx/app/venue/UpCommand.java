package org.calx.app.venue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.calx.app.Ending;
import org.calx.app.ExitCode;
import org.calx.app.Main;
import org.calx.app.UserError;
import org.calx.app.config.CalendarFile;
import org.calx.app.operate.VenueAccess;
import org.calx.app.operate.VenueConnection;
import org.calx.operations.OperatorError;
import org.calx.operations.manual.OperatorClient;
import org.calx.venue.ListingProgress;
import org.calx.venue.ProcessFiles;
import org.calx.venue.RunningVenue;
import org.calx.venue.SiteStart;
import org.calx.venue.VenueDefinition;
import org.calx.venue.VenueFile;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueSender;
import org.calx.venue.VenueUpdate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx up}. */
@Command(name = "up", description = "Run a venue's processes and restart those that crash, until Ctrl-C.")
public final class UpCommand implements Callable<Integer> {
    private static final Duration LISTING_TIMEOUT = Duration.ofSeconds(30);

    @Parameters(paramLabel = "FOLDER", description = "The folder that calx init has created.")
    private Path path;

    @Option(
            names = "--no-gateway",
            description = "Start no gateway, so that only operators reach the venue, as after a restore.")
    private boolean noGateway;

    @Option(
            names = "--alone",
            description = "Start although the other site does not answer. Be sure that it has not been promoted.")
    private boolean alone;

    @Override
    public Integer call() {
        VenueFolder folder = VenueFolder.of(path);
        SiteStart site = new SiteStart(folder, Main.class.getName(), UpCommand::notice);
        Ending ending = Ending.on(site::stop);
        boolean isPrimary;
        try {
            isPrimary = site.awaitPrimary(alone);
        } finally {
            ending.close();
        }
        return isPrimary ? run(folder) : ExitCode.OK;
    }

    private int run(VenueFolder folder) {
        VenueDefinition definition = VenueFile.read(folder);
        RunningVenue venue = new RunningVenue(folder, definition, Main.class.getName(), UpCommand::notice);
        Ending ending = Ending.on(venue::stop);
        try (venue) {
            boolean isUp = venue.startNodes()
                    && venue.superviseDuring(() -> open(folder, definition))
                    && (noGateway ? venue.startWithoutGateways() : venue.startAll())
                    && venue.superviseDuring(() -> check(folder, definition));
            if (isUp) {
                venue.urls().forEach(url -> System.out.println("listening " + url));
                if (noGateway) {
                    System.out.println("running without a gateway; stop it and run calx up again to let customers in");
                }
                venue.supervise();
            }
            return ExitCode.OK;
        } finally {
            ending.close();
        }
    }

    /** Only a new venue is changed without being asked. */
    private static void open(VenueFolder folder, VenueDefinition definition) {
        if (folder.hasOperatorKey() && !ProcessFiles.hasRules(folder)) {
            try (VenueConnection connection =
                    VenueConnection.opening(VenueAccess.ofVenue(folder, VenueSender.OPERATOR), definition.limits())) {
                new VenueUpdate(folder, definition, connection.operator()).apply();
            }
        }
    }

    /** Waits until orders can be margined. What it finds is advice: the venue runs whether or not the operator's key is still valid. */
    private void check(VenueFolder folder, VenueDefinition definition) {
        if (!folder.hasOperatorKey()) {
            return;
        }
        try (VenueConnection connection =
                VenueConnection.opening(VenueAccess.ofVenue(folder, VenueSender.OPERATOR), definition.limits())) {
            OperatorClient operator = connection.operator();
            ListingProgress listing =
                    new ListingProgress(operator.venue(), CalendarFile.read(ProcessFiles.calendar(folder)));
            operator.await(listing::isComplete, LISTING_TIMEOUT);
            List<String> unlisted = listing.withoutPrice();
            if (!unlisted.isEmpty()) {
                notice("listed after their first price: " + String.join(", ", unlisted)
                        + "; publish one with: calx operate fixing --dir " + VenueFolder.quoted(path) + " --product "
                        + unlisted.getFirst() + " --price PRICE");
            }
            if (!new VenueUpdate(folder, definition, operator).differences().isEmpty()) {
                notice("venue.conf has changes that are not in force; see: calx operate apply --dry-run --dir "
                        + VenueFolder.quoted(path));
            }
        } catch (UserError | OperatorError e) {
            notice(e.getMessage());
        }
    }

    private static void notice(String text) {
        System.err.println("calx: " + text);
    }
}
