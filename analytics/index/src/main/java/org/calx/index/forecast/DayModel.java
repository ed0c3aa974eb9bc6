package org.calx.index.forecast;

/** Forecasts the 24 prices of a day, and learns as the days pass. */
interface DayModel {
    /** Learns from the days before this one and forecasts it. Days must be asked for in rising order. */
    double[] forecast(int day);
}
