package org.calx.service.method;

import org.calx.annotation.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Thrown by a handler, before it has changed anything, if it needs work that would hold up the service. The caller's thread does that
 * work, and the handler then runs again.
 */
@Internal
@NullMarked
public final class SlowStep extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final transient Runnable work;

    /** Takes thread-safe work, which may throw an {@link ApiException} to end the call. */
    public SlowStep(Runnable work) {
        super(null, null, false, false);
        this.work = work;
    }
}
