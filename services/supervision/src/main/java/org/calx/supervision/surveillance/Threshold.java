package org.calx.supervision.surveillance;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The parameters of the built-in rules. Money is in units of the instrument's currency. */
public enum Threshold {
    SPOOF_SIZE_RATIO(4),
    SPOOF_DEPTH_SHARE(0.25),
    SPOOF_CANCEL_SECONDS(10),
    SPOOF_LIFE_SECONDS(60),
    SPOOF_CYCLES(3),
    FLASH_DEPTH_RATIO(2),
    FLASH_ORDERS(5),
    WASH_TRADES(3),
    RING_SECONDS(300),
    RING_LOTS(5),
    RING_ROUNDS(3),
    TRANSFER_LOSS(5_000),
    MARKING_GAIN(5_000),
    PUMP_MOVE(0.03),
    PUMP_SECONDS(900),
    FRONT_RUN_SECONDS(5),
    STUFFING_MESSAGES(200),
    POSITION_LIMIT_SHARE(0.9),
    CORNER_LOTS(5_000),
    FAT_FINGER_MOVE(0.1),
    FAT_FINGER_SIZE_RATIO(20),
    CHINA_SELF_TRADES(5),
    CHINA_CANCELS(500),
    CHINA_LARGE_CANCELS(50),
    CHINA_LARGE_LOTS(300),
    LAYER_ORDERS(4),
    SPOOF_MODEST_CYCLES(10),
    WASH_PERIOD_TRADES(5),
    WASH_PERIOD_LOTS(100),
    WASH_PERIOD_DAYS(365),
    ACCOUNTABLE_MONTH(0),
    ACCOUNTABLE_ALL_MONTHS(0);

    private final double byDefault;

    Threshold(double byDefault) {
        this.byDefault = byDefault;
    }

    double byDefault() {
        return byDefault;
    }

    /** Its name in the configuration. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Those that are on by default, at their defaults, to be changed. */
    public static Map<Threshold, Double> defaults() {
        Map<Threshold, Double> values = new EnumMap<>(Threshold.class);
        Stream.of(values())
                .filter(threshold -> threshold.byDefault > 0)
                .forEach(threshold -> values.put(threshold, threshold.byDefault));
        return values;
    }
}
