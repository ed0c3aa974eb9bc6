package org.calx.bench.steps;

import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Attributes each step of a trace to its stack of methods, inlined ones included. */
final class StepStacks {
    private static final int MAX_INSTRUCTION_BYTES = 15;

    /** The methods of each run of instructions, by its end address; empty for what is not compiled Java. */
    private final NavigableMap<Long, String> methodsBefore = new TreeMap<>();

    /** A call that has not returned. */
    private record Call(long stackPointer, String callers) {}

    /** @param codeMap lines of a hexadecimal end address and the methods before it, each as {@code package/Class;method} */
    StepStacks(List<String> codeMap) {
        for (String line : codeMap) {
            String address = line.split(" ", 2)[0];
            String methods = line.substring(address.length()).replace('/', '.').replace(';', '.');
            methodsBefore.putIfAbsent(Long.parseLong(address, 16), methods.replace(' ', ';'));
        }
    }

    /**
     * @param trace the instruction pointer and the stack pointer before each step
     * @return steps by stack, each method after a semicolon, outermost first. Native code and stubs count for their caller.
     */
    Map<String, Long> count(LongBuffer trace) {
        Map<String, Map<Long, Long>> byCallers = new HashMap<>();
        Deque<Call> calls = new ArrayDeque<>(List.of(new Call(Long.MAX_VALUE, "")));
        for (int i = 0; i < trace.limit(); i += 2) {
            while (trace.get(i + 1) > calls.peek().stackPointer) {
                calls.pop();
            }
            if (i > 0 && isCall(trace.get(i) - trace.get(i - 2), trace.get(i + 1) - trace.get(i - 1))) {
                calls.push(new Call(trace.get(i + 1), (calls.peek().callers + methodsAt(trace.get(i - 2))).intern()));
            }
            byCallers
                    .computeIfAbsent(calls.peek().callers, _ -> new HashMap<>())
                    .merge(trace.get(i), 1L, Long::sum);
        }
        Map<String, Long> stacks = new TreeMap<>();
        byCallers.forEach((callers, steps) ->
                steps.forEach((address, count) -> stacks.merge(callers + methodsAt(address), count, Long::sum)));
        return stacks;
    }

    /** A call pushes one word and jumps; a push goes on to the next instruction. */
    private static boolean isCall(long jumpBytes, long stackBytes) {
        return stackBytes == -Long.BYTES && (jumpBytes < 0 || jumpBytes > MAX_INSTRUCTION_BYTES);
    }

    private String methodsAt(long address) {
        Map.Entry<Long, String> run = methodsBefore.higherEntry(address);
        return run == null ? "" : run.getValue();
    }
}
