package org.calx.app.venue;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.venue.VenueFolder;
import org.calx.venue.backup.Restore;
import org.calx.venue.internal.BackupSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx restore}. */
@Command(name = "restore", description = "Verify a backup and make a venue's folder from it.")
public final class RestoreCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "FILE", description = "The backup.")
    private Path file;

    @Parameters(index = "1", arity = "0..1", paramLabel = "DIR", description = "A new or empty folder.")
    private Path positional;

    @Option(names = "--dir", paramLabel = "DIR", description = "The same as DIR.")
    private Path named;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Use this venue.conf, for other addresses or databases.")
    private Path config;

    @Option(names = "--key", paramLabel = "FILE", description = "The private key of an encrypted backup.")
    private Path key;

    @Override
    public Integer call() {
        if (positional == null == (named == null)) {
            throw new UserError(ExitCode.USAGE, "give one folder to restore into: calx restore FILE DIR");
        }
        Path folder = named == null ? positional : named;
        BackupSource source = new BackupSource(file, Optional.ofNullable(key));
        Restore.Verified restored = Restore.restore(source, folder, Optional.ofNullable(config));
        System.out.println("restored " + BackupCommand.origin(source, restored.manifest()) + ": "
                + BackupCommand.summary(restored.manifest()));
        System.out.println("its log ends with event " + restored.lastEvent() + "; start it with: calx up "
                + VenueFolder.quoted(folder));
        System.err.printf("""
                calx: keys, users and bank accounts that were removed since the backup are back, and freezes since then are lifted.
                  To repeat those commands before customers can connect: calx up --no-gateway %1$s
                  If you do not know which keys were revoked: calx operate key revoke-all --everyone --dir %1$s
                calx: closings, explained items, sweeps and invoices since the backup are lost. Invoice numbers start a new series.
                calx: it is a copy, cut off from banks, Kafka, chains and providers. If it replaces the original: calx go-live %1$s
                """, VenueFolder.quoted(folder));
        BackupCommand.warnOfFilesLeftOut(folder);
        return ExitCode.OK;
    }
}
