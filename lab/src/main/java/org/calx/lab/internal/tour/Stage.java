package org.calx.lab.internal.tour;

import java.util.HashMap;
import java.util.Map;

/** What the running scenes need of the demo's clock, which reads it here. Any thread may call it. */
public final class Stage {

    /** A scene's need. An open market goes before fast days. */
    public enum Need {
        NOTHING,
        FAST_DAYS,
        OPEN_MARKET
    }

    private final Map<Progress, Need> needs = new HashMap<>();
    private boolean isHeldOpen;

    /** Returns the strongest need of the running scenes. */
    public synchronized Need need() {
        return needs.values().stream().max(Need::compareTo).orElse(Need.NOTHING);
    }

    /** Takes the clock's report of whether the market is open, and stays open while a scene needs that. */
    public synchronized void reportHeldOpen(boolean isOpen) {
        isHeldOpen = isOpen && need() == Need.OPEN_MARKET;
    }

    synchronized boolean isHeldOpen() {
        return isHeldOpen;
    }

    synchronized void ask(Progress scene, Need need) {
        needs.put(scene, need);
        reportHeldOpen(isHeldOpen);
    }

    synchronized void release(Progress scene) {
        needs.remove(scene);
        reportHeldOpen(isHeldOpen);
    }
}
