package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record ExerciseInstruction(String instrumentName, long amount) {}
