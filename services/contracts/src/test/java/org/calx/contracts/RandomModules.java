package org.calx.contracts;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.calx.contracts.wasm.Operator;

/** Valid modules that use every admitted instruction on two fixings, and damaged copies of them. */
public final class RandomModules {
    private static final long[] EDGES = {
        0,
        1,
        -1,
        2,
        7,
        31,
        32,
        63,
        64,
        255,
        -256,
        2_810_000,
        Integer.MIN_VALUE,
        Integer.MAX_VALUE,
        0xFFFF_FFFFL,
        Long.MIN_VALUE,
        Long.MAX_VALUE
    };

    private final SplittableRandom random;

    public RandomModules(SplittableRandom random) {
        this.random = random;
    }

    public long number() {
        return random.nextBoolean() ? EDGES[random.nextInt(EDGES.length)] : random.nextLong() >> random.nextInt(64);
    }

    /** The result depends on the variables and the memory that the statements change. */
    public byte[] next(int depth) {
        String helper = "2000 2001" + "%02x".formatted(random.nextInt(0x7c, 0x8b));
        return Modules.of(
                Modules.FIXING + "2108 2000 290308 2109 2008 a7 2105" + statement(depth) + statement(depth)
                        + value(true, depth) + "2008 7c 2005 ac 7c 2300 7c 4108 290300 7c",
                helper);
    }

    /** A few bytes are replaced, or the end is cut off. */
    public byte[] damage(byte[] code) {
        byte[] damaged = Arrays.copyOf(code, random.nextInt(20) == 0 ? random.nextInt(1, code.length) : code.length);
        for (int left = random.nextInt(1, 3); left > 0; left--) {
            int at = random.nextInt(damaged.length);
            damaged[at] = (byte) (random.nextBoolean() ? random.nextInt(256) : damaged[at] + random.nextInt(-2, 3));
        }
        return damaged;
    }

    private String statement(int depth) {
        int less = depth - 1;
        return switch (random.nextInt(depth <= 0 ? 4 : 10)) {
            case 0 -> value(true, less) + pick("2108", "2109", "2400");
            case 1 -> value(false, less) + pick("2105", "2206 1a");
            case 2 -> address() + value(true, less) + pick("37", "3c", "3d", "3e") + "0001";
            case 3 -> address() + value(false, less) + pick("36", "3a", "3b") + "0000";
            case 4 -> value(false, less) + "0440" + statement(less) + pick("", "05" + statement(less)) + "0b";
            case 5 -> "0240 0240" + value(false, less) + "0e02 000100 0b" + statement(less) + "0b";
            case 6 ->
                "4100 2107 0240 0340" + statement(0) + value(false, less) + "0d01 2007 4101 6a 2207 4103 48 0d00 0b 0b";
            case 7 -> address() + address() + Modules.i32(random.nextInt(12)) + "fc0a0000";
            case 8 -> address() + value(false, less) + Modules.i32(random.nextInt(12)) + "fc0b00";
            default ->
                value(false, less) + "0440" + (random.nextInt(4) == 0 ? "00" : value(true, less) + "0f") + "0b 01";
        };
    }

    private String value(boolean isWide, int depth) {
        int less = depth - 1;
        String type = isWide ? "7e" : "7f";
        return switch (random.nextInt(depth <= 0 ? 3 : 13)) {
            case 0 -> isWide ? Modules.i64(number()) : Modules.i32((int) number());
            case 1, 2 -> isWide ? pick("2008", "2009", "2300") : pick("2005", "2006", "2009 a7");
            case 3 ->
                address()
                        + (isWide ? pick("29", "30", "31", "32", "33", "34", "35") : pick("28", "2c", "2d", "2e", "2f"))
                        + "0000";
            case 4 -> value(isWide, less) + value(isWide, less) + value(false, less) + "1b";
            case 5 -> value(false, less) + "04" + type + value(isWide, less) + "05" + value(isWide, less) + "0b";
            case 6 ->
                "02" + type + "4209" + value(isWide, less) + value(false, less) + "0d00 1a 1a" + value(isWide, less)
                        + "0b";
            case 7 ->
                isWide ? value(true, less) + value(true, less) + "1001" : pick("3f00", value(false, less) + "4000");
            default -> operation(isWide, less);
        };
    }

    private String operation(boolean returnsWide, int depth) {
        while (true) {
            Operator operator = Operator.values()[random.nextInt(Operator.values().length)];
            boolean isWide = random.nextBoolean();
            if (operator.code(isWide) != 0 && operator.returnsWide(isWide) == returnsWide) {
                return value(isWide, depth)
                        + (operator.isUnary() ? "" : value(isWide, depth))
                        + "%02x".formatted(operator.code(isWide));
            }
        }
    }

    private String address() {
        return Modules.i32(random.nextInt(30) == 0 ? random.nextInt(65_528, 65_540) : random.nextInt(4, 18));
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
