package org.calx.lab.internal.tour;

/** What a button of the tour makes happen. It acts through the real venue, and can be played any number of times. */
@FunctionalInterface
public interface Scene {

    /**
     * Plays the scene to its end, on a thread of its own. A runtime exception fails the run, and the page shows its message.
     *
     * @param progress takes the steps that the page shows
     * @throws InterruptedException if the demo ends meanwhile
     */
    void play(Progress progress) throws InterruptedException;
}
