package org.calx.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

class EventJsonTest {
    @Test
    void aTradeHasTheNamesOfTheReference() {
        String json = EventJson.of(
                9, 1_000, true, new ExchangeEvent.Trade(1, 2, 251, 10, Side.BUY, 3, 12, 0, 15, 4, 11, 0, 7));
        assertThat(json)
                .startsWith(
                        "{\"sequence\":9,\"timestamp_ns\":1000,\"last_of_command\":true,\"type\":\"trade\",\"data\":{\"trade_id\":1,")
                .contains("\"price_ticks\":251", "\"aggressor_side\":\"BUY\"");
    }

    /** A class that is not a record would be written by its getters, which may leave data out or fail. */
    @Test
    void everyEventConsistsOfRecordsAndPlainValues() {
        Set<String> others = new TreeSet<>();
        Stream.of(ExchangeEvent.class.getPermittedSubclasses()).forEach(event -> collect(event, others));
        assertThat(others).isEmpty();
    }

    private static void collect(Type type, Set<String> others) {
        if (type instanceof ParameterizedType generic
                && Set.of(List.class, Set.class, Optional.class).contains(generic.getRawType())) {
            collect(generic.getActualTypeArguments()[0], others);
        } else if (type instanceof Class<?> family && family.isSealed() && family.isInterface()) {
            Stream.of(((Class<?>) type).getPermittedSubclasses()).forEach(command -> collect(command, others));
        } else if (type instanceof Class<?> record && record.isRecord()) {
            Stream.of(record.getRecordComponents()).forEach(component -> collect(component.getGenericType(), others));
        } else if (!(type instanceof Class<?> plain)
                || !plain.isEnum() && !plain.getTypeName().matches("[a-z]+(\\[])*|java\\.lang\\..*")) {
            others.add(type.getTypeName());
        }
    }
}
