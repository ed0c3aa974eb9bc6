package org.calx.view;

/** What a transaction did to the lots of an account that keeps long and short apart. All are unsigned. */
public record SideChange(long closedOlderLots, long closedTodayLots, long openedTodayLots) {}
