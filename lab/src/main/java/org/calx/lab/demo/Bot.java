package org.calx.lab.demo;

/** A trading program of the demo market: an ordinary participant that gets turns. */
interface Bot {

    /** Takes a turn: at most a few commands, sent through its desk. */
    void act();
}
