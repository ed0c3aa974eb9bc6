package org.calx.contracts.wasm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.contracts.Modules.EXPORTS;
import static org.calx.contracts.Modules.HEADER;
import static org.calx.contracts.Modules.MEMORY;
import static org.calx.contracts.Modules.TYPES;
import static org.calx.contracts.Modules.bytes;
import static org.calx.contracts.Modules.section;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.calx.contracts.Modules;
import org.calx.contracts.RandomModules;
import org.calx.contracts.wasm.ModuleRejectedException.Reason;
import org.calx.model.PayoffTerms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class AdmissionTest {
    private static final String FUNCTION = section(3, "01 00");

    private static byte[] withLocals(String locals) {
        return bytes(
                HEADER + TYPES + FUNCTION + MEMORY + EXPORTS + section(10, "01" + Modules.sized(locals + "4200 0b")));
    }

    static Stream<Arguments> rejected() {
        return Stream.of(
                arguments("50 MB", new byte[50_000_000], Reason.TOO_LARGE),
                arguments("empty", new byte[0], Reason.MALFORMED),
                arguments("text", "(module)".getBytes(StandardCharsets.US_ASCII), Reason.MALFORMED),
                arguments("a constant of 33 bits", Modules.of("41 8080808010 ac"), Reason.MALFORMED),
                arguments("two type sections", bytes(HEADER + TYPES + TYPES), Reason.MALFORMED),
                arguments("4 billion types", bytes(HEADER + section(1, "ffffffff0f")), Reason.TOO_MANY_DEFINITIONS),
                arguments("an import", bytes(HEADER + TYPES + section(2, "01 0161 0162 0000")), Reason.IMPORT),
                arguments("a float constant", Modules.of("43 00000000 ae"), Reason.FLOATING_POINT),
                arguments("a float in dead code", Modules.of("00 a0 1a 4200"), Reason.FLOATING_POINT),
                arguments("a float local", withLocals("01 017c"), Reason.FLOATING_POINT),
                arguments("a vector", Modules.of("fd0c"), Reason.UNSUPPORTED_FEATURE),
                arguments("an atomic", Modules.of("fe03 00"), Reason.UNSUPPORTED_FEATURE),
                arguments("a tail call", Modules.of("1200"), Reason.UNSUPPORTED_FEATURE),
                arguments("an indirect call", Modules.of("4100 110000"), Reason.UNSUPPORTED_FEATURE),
                arguments(
                        "a start function", bytes(HEADER + TYPES + FUNCTION + section(8, "00")), Reason.START_FUNCTION),
                arguments("17 pages", bytes(HEADER + section(5, "01 0011")), Reason.MEMORY),
                arguments("two memories", bytes(HEADER + section(5, "02 0001 0001")), Reason.MEMORY),
                arguments(
                        "data over the inputs",
                        bytes(HEADER + MEMORY + section(11, "01 00" + Modules.i32(63_488) + "0b 0100")),
                        Reason.MEMORY),
                arguments("65 locals", withLocals("01 3c7e"), Reason.TOO_MANY_LOCALS),
                arguments("4 billion locals", withLocals("01 ffffffff0f 7e"), Reason.TOO_MANY_LOCALS),
                arguments("129 operands", Modules.of("4200".repeat(129)), Reason.STACK_TOO_DEEP),
                arguments("129 blocks", Modules.of("0240".repeat(128)), Reason.STACK_TOO_DEEP),
                arguments("an i32 result", Modules.of("4100"), Reason.INVALID_TYPES),
                arguments("an unknown label", Modules.of("4200 0c01"), Reason.INVALID_TYPES),
                arguments("no export", bytes(HEADER + MEMORY), Reason.ENTRY_POINT));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rejected")
    void aRejectionNamesItsReason(String what, byte[] code, Reason reason) {
        assertThatThrownBy(() -> PayoffModule.admit(code))
                .isInstanceOfSatisfying(
                        ModuleRejectedException.class,
                        e -> assertThat(e.reason()).as(what).isEqualTo(reason));
    }

    @Test
    void theLimitsThemselvesAreAdmitted() {
        assertThat(new WasmEngine().admits(withLocals("01 3b7e"))).isTrue();
        assertThat(new WasmEngine().admits(Modules.of("4200".repeat(128) + "1a".repeat(127))))
                .isTrue();
    }

    @Test
    void anEndlessLoopUsesExactlyItsFuel() {
        assertThat(run(Modules.of("0340 0c00 0b 4200")))
                .isEqualTo(new Execution(Trap.Kind.OUT_OF_FUEL, 0, PayoffTerms.MAX_FUEL));
    }

    @Test
    void recursionEndsAtDepth32() {
        String countDown = "2000 50 047e 4207 05 2000 4201 7d 2001 1001 0b";
        // The entry is depth 1, and counting down from n makes n + 1 calls.
        assertThat(run(Modules.of(Modules.i64(30) + "4200 1001", countDown)).resultMicros())
                .isEqualTo(7);
        assertThat(run(Modules.of(Modules.i64(31) + "4200 1001", countDown)).trap())
                .isEqualTo(Trap.Kind.CALL_DEPTH);
    }

    @Test
    void memoryDoesNotGrow() {
        assertThat(run(Modules.of("4101 4000 ac")).resultMicros()).isEqualTo(-1);
        assertThat(run(Modules.of("4101 4000 1a" + Modules.i32(65_536) + "290300"))
                        .trap())
                .isEqualTo(Trap.Kind.MEMORY_OUT_OF_BOUNDS);
    }

    @Test
    void fillingMemoryCostsFuelByItsLength() {
        String fill = "4100 4100" + Modules.i32(65_536) + "fc0b00";
        assertThat(run(Modules.of(fill.repeat(9) + "4200")).trap()).isNull();
        assertThat(run(Modules.of(fill.repeat(10) + "4200")).trap()).isEqualTo(Trap.Kind.OUT_OF_FUEL);
    }

    @Test
    void aDamagedModuleIsRejectedOrRunsTheSameTwice() {
        RandomModules modules = new RandomModules(Modules.random());
        int admitted = 0;
        for (int i = 0; i < 300; i++) {
            byte[] whole = modules.next(3);
            for (int copy = 0; copy < 60; copy++) {
                byte[] code = modules.damage(whole);
                if (new WasmEngine().admits(code)) {
                    assertThat(run(code)).isEqualTo(run(code));
                    admitted++;
                }
            }
        }
        assertThat(admitted).isBetween(500, 15_000);
    }

    private static Execution run(byte[] code) {
        return PayoffModule.admit(code).run(Modules.terms(code), new long[] {2_810_000, 3}, new long[0]);
    }
}
