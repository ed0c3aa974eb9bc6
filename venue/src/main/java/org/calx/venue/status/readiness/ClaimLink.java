package org.calx.venue.status.readiness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.calx.identity.internal.ClaimFile;
import org.calx.support.AtomicFile;
import org.calx.venue.ProcessFiles;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueSender;
import org.calx.venue.folder.LiveMark;
import org.calx.venue.settings.Upkeep;

/** The one-time link of a new venue. Its file exists from the first start until the identity service has a user who is an operator. */
public record ClaimLink(VenueFolder folder, Consumer<String> notices) {
    /** Only the folder's owner can read it. */
    public Path file() {
        return folder.run().resolve(ClaimFile.NAME);
    }

    /** Call it before the venue starts. Only a folder that has never run becomes claimable, and a copy never is. */
    public void prepare() {
        if (LiveMark.isCopy(folder)) {
            new ClaimFile(file()).delete();
        } else if (folder.hasOperatorKey()
                && !ProcessFiles.hasRules(folder)
                && folder.allNodeData().isEmpty()) {
            write(file(), "");
        }
    }

    /**
     * Replaces the link, so that an earlier one no longer works.
     *
     * @param pageUrl without a closing slash
     * @return empty if the venue cannot be claimed
     */
    public Optional<String> renew(String pageUrl) {
        if (!Files.exists(file()) || !Readiness.isEnabled(Upkeep.ofOwnSite(folder), "identity")) {
            return Optional.empty();
        }
        String link = ClaimFile.newLink(pageUrl);
        handOverKey(link);
        return write(file(), link + "\n") ? Optional.of(link) : Optional.empty();
    }

    /** Without the key the link still gives the role, and the operator chooses the key file on the page. */
    private void handOverKey(String link) {
        Path encrypted = new ClaimFile(file()).keyPath();
        try {
            byte[] key = Files.readAllBytes(folder.key(VenueSender.OPERATOR.name()));
            // A browser can do nothing with the URI of a key in a device.
            if (new String(key, StandardCharsets.UTF_8).contains("PRIVATE KEY")) {
                write(encrypted, ClaimFile.encrypt(key, link));
            } else {
                Files.deleteIfExists(encrypted);
            }
        } catch (IOException _) {
            encrypted.toFile().delete();
        }
    }

    /** A full disk must not keep the venue from starting. */
    private boolean write(Path file, String text) {
        try {
            AtomicFile.writePrivate(file, text.getBytes(StandardCharsets.UTF_8), AtomicFile.Sync.FULL);
            return true;
        } catch (IOException e) {
            notices.accept("there is no new link, because " + file + " cannot be written: " + e.getMessage());
            return false;
        }
    }
}
