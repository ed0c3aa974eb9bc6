package org.calx.maker;

import java.util.LinkedHashSet;

/** The last ids of a kind, so that a message that comes again, or late, is known. */
public final class RecentIds {
    private static final int REMEMBERED = 10_000;

    private final LinkedHashSet<String> ids = new LinkedHashSet<>();

    /** Remembers one. @return whether it is new */
    public boolean add(String id) {
        boolean isNew = ids.add(id);
        if (ids.size() > REMEMBERED) {
            ids.removeFirst();
        }
        return isNew;
    }

    /** Whether it was added lately. */
    public boolean contains(String id) {
        return ids.contains(id);
    }
}
