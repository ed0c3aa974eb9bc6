package org.calx.supervision.audit;

import java.util.Arrays;

/** The fields of an event as they are collected, before they get a {@link Shape}. It is used again for each event. */
final class Row implements EventFields.Sink {
    String[] names = new String[32];
    long[] numbers = new long[32];

    /** Null for a number, else a text or a {@link PersonalField}. */
    Object[] values = new Object[32];

    int count;

    void fill(long sequence, long timeNs, Record event) {
        count = 0;
        EventFields.write(sequence, timeNs, event, this);
    }

    @Override
    public void number(String name, long value) {
        add(name, value, null);
    }

    @Override
    public void text(String name, String value) {
        add(name, 0, value);
    }

    private void add(String name, long number, String text) {
        if (count == names.length) {
            names = Arrays.copyOf(names, 2 * count);
            numbers = Arrays.copyOf(numbers, 2 * count);
            values = Arrays.copyOf(values, 2 * count);
        }
        names[count] = name;
        numbers[count] = number;
        values[count++] = text;
    }

    String kind() {
        return (String) values[0];
    }

    /** Whether a field is 0 or has no text. */
    boolean isEmpty(int field) {
        return values[field] == null ? numbers[field] == 0 : "".equals(values[field]);
    }
}
