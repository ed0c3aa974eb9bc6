package org.calx.lab.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.calx.api.client.SigningKey;

/**
 * What those who run the demo's venue sign with.
 *
 * @param operator key of the operator, who is also the calendar
 * @param emergency key that halts markets and cancels orders, for {@link DemoRoster#EMERGENCY_SENDER}
 * @param service key of people who take a hand in the day, for {@link DemoRoster#SERVICE_SENDER}
 */
public record DemoKeys(SigningKey operator, SigningKey emergency, SigningKey service) {

    /** File of the operator's key. */
    public static final String OPERATOR_FILE = "operator.pem";

    /** File of the service's key. */
    public static final String SERVICE_FILE = "service.pem";

    /** A venue for trials, which takes its operators at their word: days that pass in no time are not spent on signatures. */
    static final DemoKeys NONE = new DemoKeys(null, null, null);

    /** New keys. */
    public static DemoKeys generate() {
        return new DemoKeys(SigningKey.generate(), SigningKey.generate(), SigningKey.generate());
    }

    /** The keys in this folder, made there once. A venue goes on with the keys that it was founded with. */
    public static DemoKeys open(Path folder) {
        try {
            return new DemoKeys(
                    SigningKey.open(folder.resolve(OPERATOR_FILE)),
                    SigningKey.open(folder.resolve("emergency.pem")),
                    SigningKey.open(folder.resolve(SERVICE_FILE)));
        } catch (IOException e) {
            throw new UncheckedIOException("the operator's keys cannot be kept in " + folder, e);
        }
    }
}
