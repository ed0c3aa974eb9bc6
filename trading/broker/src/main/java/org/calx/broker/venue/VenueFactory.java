package org.calx.broker.venue;

import java.nio.file.Path;
import java.util.Set;
import org.calx.app.config.ConfigFile;

/** One type of venue, registered in {@code META-INF/services}. */
public interface VenueFactory {
    /** The value of {@code type} in the venue's section of the configuration. */
    String type();

    /** The keys that this type adds to the section. */
    Set<String> configKeys();

    /**
     * Checks the configuration and returns a port that has not connected yet.
     *
     * @param section the path of the venue's section, such as {@code venues.alpha}
     * @param folder where the port may keep files across restarts
     */
    VenuePort create(ConfigFile config, String section, Path folder);
}
