package org.calx.index.internal.power;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.index.input.InputException;

/**
 * What a power price file says besides its prices.
 *
 * @param currencies by zone, as the file writes them
 * @param doubt why the file may mean other prices than those that were read
 * @param overrulesStamps whether the file names its periods itself, otherwise than declared
 */
public record PowerReading(Map<String, Set<String>> currencies, Optional<String> doubt, boolean overrulesStamps) {
    /**
     * Checks that a command's {@code --stamps} was not ignored.
     *
     * @throws InputException if it was
     */
    public PowerReading requireStampsUsed(Path file) {
        if (overrulesStamps) {
            throw new InputException(
                    file + ": --stamps is for files whose rows have one time stamp, not hours or periods");
        }
        return this;
    }
}
