package org.calx.gateway.shape;

import tools.jackson.databind.JsonNode;

/**
 * The market maker of a demonstration, which all may watch and its traders may steer. No other venue has one: a real maker tells the exchange
 * nothing but its orders. Called from any thread.
 */
public interface DemoMaker {
    /** What its trader sees, a list with one object; an empty one until it has been started. */
    JsonNode desks();

    /**
     * Changes all of these parameters or none.
     *
     * @param parameters one JSON object of texts or numbers
     * @throws IllegalArgumentException at a mistake, which its message names
     */
    void change(String parameters);
}
