package org.calx.connect.fix;

import java.nio.file.Path;
import java.time.LocalTime;
import java.util.Optional;

/**
 * Where a FIX acceptor is, and how to log on to it.
 *
 * @param name for messages; it must not contain the password
 * @param authorities PEM certificates that may vouch for the venue; empty for those that Java knows
 * @param user empty, like the password, if the venue asks for none
 * @param folder holds the sequence numbers of this session alone
 * @param dayStart when sequence numbers restart at 1 each day, UTC; empty if they never do
 */
public record FixEndpoint(
        String name,
        String beginString,
        String host,
        int port,
        boolean isEncrypted,
        Optional<Path> authorities,
        String sender,
        String target,
        String user,
        String password,
        int heartbeatSeconds,
        Path folder,
        boolean resetsAtLogon,
        Optional<LocalTime> dayStart) {
    @Override
    public String toString() {
        return name;
    }
}
