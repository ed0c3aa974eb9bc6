package org.calx.provider.agent;

import java.io.IOException;
import java.nio.file.Path;
import org.calx.api.client.SigningKey;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.protocol.Enrolment.Joined;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.service.Secrets;

/**
 * A cluster's place at a venue. It is saved before the token is spent, so that an interrupted join can be repeated.
 *
 * @param joined null until the venue has answered
 */
record Membership(String url, String secret, Site site, Joined joined) {
    private static final int SECRET_BYTES = 32;

    static Path file(Path folder) {
        return folder.resolve("membership.json");
    }

    static Membership load(Path folder) {
        return Disk.load(file(folder), Membership.class)
                .filter(membership -> membership.joined != null)
                .orElseThrow(() -> new UserError(
                        ExitCode.NOT_FOUND,
                        "no cluster has joined from " + folder + "; run calx provider join, or give its --dir"));
    }

    static SigningKey key(Path folder) {
        try {
            return SigningKey.open(folder.resolve("signing.key"));
        } catch (IOException e) {
            throw new ToolException("read the signing key in " + folder, e);
        }
    }

    static String newSecret() {
        return Secrets.randomHex(SECRET_BYTES);
    }
}
