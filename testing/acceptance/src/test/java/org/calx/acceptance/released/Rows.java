package org.calx.acceptance.released;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records as paths and values, so that one with fields that came later can be held against what it said before. */
final class Rows {
    private Rows() {}

    /** Every value within a record by the path of component names that leads to it. */
    static Map<String, String> values(Record record) {
        Map<String, String> values = new TreeMap<>();
        put("", record, values);
        return values;
    }

    /** A line of {@code path=value} cells. */
    static Map<String, String> parse(List<String> cells) {
        Map<String, String> values = new TreeMap<>();
        for (String cell : cells) {
            int at = cell.indexOf('=');
            values.put(cell.substring(0, at), cell.substring(at + 1));
        }
        return values;
    }

    private static void put(String path, Object value, Map<String, String> values) {
        switch (value) {
            case Optional<?> optional -> put(path, optional.orElse(null), values);
            case Record inner -> {
                for (RecordComponent component : inner.getClass().getRecordComponents()) {
                    put(
                            path.isEmpty() ? component.getName() : path + "." + component.getName(),
                            get(component, inner),
                            values);
                }
            }
            case List<?> list -> {
                values.put(path + ".size", String.valueOf(list.size()));
                for (int i = 0; i < list.size(); i++) {
                    put(path + "." + i, list.get(i), values);
                }
            }
            case long[] longs -> values.put(path, Arrays.toString(longs).replace(" ", ""));
            case null -> values.put(path, "null");
            default -> values.put(path, value.toString());
        }
    }

    private static Object get(RecordComponent component, Record record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(component.toString(), e);
        }
    }
}
