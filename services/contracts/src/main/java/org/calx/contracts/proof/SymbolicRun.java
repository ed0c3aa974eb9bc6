package org.calx.contracts.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.calx.contracts.wasm.Fuel;
import org.calx.contracts.wasm.Function;
import org.calx.contracts.wasm.Instruction;
import org.calx.contracts.wasm.Label;
import org.calx.contracts.wasm.Limits;
import org.calx.contracts.wasm.Opcode;
import org.calx.contracts.wasm.Operator;
import org.calx.contracts.wasm.PayoffModule;
import org.calx.model.PayoffTerms;

/**
 * Executes a module on symbolic inputs. Paths are merged wherever they meet, and loops and calls are unrolled.
 *
 * <p>Every input satisfies exactly one of {@link #returned}, {@link #trapped} and {@link #abandoned}.
 */
final class SymbolicRun {
    /** Instructions over all paths, which bounds the time of a run. */
    private static final int MAX_STEPS = 200_000;

    final Term returned;
    final Term result;
    Term trapped;

    /** The inputs that were not followed to their end: they may run out of fuel, or compute an address. */
    Term abandoned;

    private final Terms terms;
    private final PayoffModule module;
    private final int fuel;
    private int steps;

    SymbolicRun(Terms terms, PayoffModule module, PayoffTerms payoff, List<Term> fixings, List<Term> secondFixings) {
        this.terms = terms;
        this.module = module;
        fuel = payoff.fuel();
        trapped = terms.no;
        abandoned = terms.no;
        SymbolicMemory memory = new SymbolicMemory(terms, module.data());
        storeAll(
                memory,
                Limits.PARAMETERS_ADDRESS,
                payoff.parameters().stream()
                        .map(each -> terms.constant(true, each))
                        .toList());
        storeAll(memory, Limits.FIXINGS_ADDRESS, fixings);
        storeAll(memory, Limits.SECOND_FIXINGS_ADDRESS, secondFixings);
        List<Term> arguments = IntStream.of(
                        Limits.FIXINGS_ADDRESS,
                        fixings.size(),
                        Limits.SECOND_FIXINGS_ADDRESS,
                        secondFixings.size(),
                        Limits.PARAMETERS_ADDRESS)
                .mapToObj(each -> terms.constant(false, each))
                .toList();
        List<Term> globals = module.globals().stream()
                .map(each -> terms.constant(each.isWide(), each.value()))
                .toList();
        Path end = call(module.entry(), new Path(terms.yes, arguments, globals, memory), 1);
        returned = end == null ? terms.no : end.condition;
        result = end == null ? terms.constant(true, 0) : end.pop();
    }

    private static void storeAll(SymbolicMemory memory, int address, List<Term> values) {
        for (int i = 0; i < values.size(); i++) {
            memory.store(address + i * Long.BYTES, Long.BYTES, values.get(i));
        }
    }

    /** The path after the call, or null if none returns. */
    private Path call(Function callee, Path path, int depth) {
        if (depth > Limits.MAX_CALL_DEPTH) {
            return trapIf(path, terms.yes);
        }
        List<Term> caller = path.frame;
        List<Term> arguments = caller.subList(caller.size() - callee.parameters(), caller.size());
        path.frame = new ArrayList<>(arguments);
        arguments.clear();
        for (int i = callee.parameters(); i < callee.wideLocals().length; i++) {
            path.push(terms.constant(callee.wideLocals()[i], 0));
        }
        path.fuelUsed += Fuel.ofCall(callee);
        Path end = new Activation(callee, depth).run(path);
        if (end != null) {
            caller.addAll(end.frame.subList(callee.wideLocals().length, end.frame.size()));
            end.frame = caller;
        }
        return end;
    }

    /** One call, whose paths advance in the order of the code, so that all of them reach an instruction before any passes it. */
    private final class Activation {
        private record Waiting(int next, Path path) {}

        private final Function function;
        private final int depth;

        /** By twice the instruction. A loop's next round waits just before the loop's end, until the present round is over. */
        private final TreeMap<Integer, Waiting> waiting = new TreeMap<>();

        Activation(Function function, int depth) {
            this.function = function;
            this.depth = depth;
        }

        Path run(Path start) {
            enqueue(0, 0, start);
            while (!waiting.isEmpty()) {
                Waiting first = waiting.pollFirstEntry().getValue();
                if (first.next == function.code().length) {
                    return first.path;
                }
                boolean isAffordable = ++first.path.fuelUsed <= fuel && ++steps <= MAX_STEPS;
                Path after = isAffordable ? execute(function.code()[first.next], first.path) : abandon(first.path);
                enqueue(2 * (first.next + 1), first.next + 1, after);
            }
            return null;
        }

        private void enqueue(int rank, int next, Path path) {
            if (path != null && path.condition != terms.no) {
                waiting.merge(rank, new Waiting(next, path), (a, b) -> new Waiting(next, a.path.merge(terms, b.path)));
            }
        }

        /** The path that continues with the next instruction, or null. */
        private Path execute(Instruction instruction, Path path) {
            Label[] labels = instruction.labels();
            switch (instruction.opcode()) {
                case Opcode.BR -> branchIf(path, terms.yes, labels[0]);
                case Opcode.IF -> branchIf(path, terms.not(terms.truth(path.pop())), labels[0]);
                case Opcode.BR_IF -> branchIf(path, terms.truth(path.pop()), labels[0]);
                case Opcode.BR_TABLE -> {
                    Term index = path.pop();
                    for (int i = 0; i < labels.length - 1; i++) {
                        branchIf(path, terms.apply(Operator.EQ, index, terms.constant(false, i)), labels[i]);
                    }
                    branchIf(path, terms.yes, labels[labels.length - 1]);
                }
                case Opcode.CALL -> {
                    return call(module.functions().get((int) instruction.operand()), path, depth + 1);
                }
                default -> {
                    return step(instruction, path);
                }
            }
            return path;
        }

        private void branchIf(Path path, Term condition, Label label) {
            Term taken = terms.and(path.condition, condition);
            if (taken != terms.no) {
                Path branch = path.fork(taken);
                branch.frame
                        .subList(function.wideLocals().length + label.height(), branch.frame.size() - label.arity())
                        .clear();
                enqueue(
                        label.target() < label.end() ? 2 * label.end() - 1 : 2 * label.target(),
                        label.target(),
                        branch);
                path.condition = terms.and(path.condition, terms.not(condition));
            }
        }
    }

    private Path step(Instruction instruction, Path path) {
        int index = (int) instruction.operand();
        switch (instruction.opcode()) {
            case Opcode.NOP -> {}
            case Opcode.UNREACHABLE -> trapIf(path, terms.yes);
            case Opcode.DROP -> path.pop();
            case Opcode.SELECT -> {
                Term condition = terms.truth(path.pop());
                Term otherwise = path.pop();
                path.push(terms.select(condition, path.pop(), otherwise));
            }
            case Opcode.LOCAL_GET -> path.push(path.frame.get(index));
            case Opcode.LOCAL_SET -> path.frame.set(index, path.pop());
            case Opcode.LOCAL_TEE -> path.frame.set(index, path.frame.getLast());
            case Opcode.GLOBAL_GET -> path.push(path.globals.get(index));
            case Opcode.GLOBAL_SET -> path.globals.set(index, path.pop());
            case Opcode.I32_CONST, Opcode.I64_CONST ->
                path.push(terms.constant(instruction.isWide(), instruction.operand()));
            case Opcode.MEMORY_GROW ->
                path.push(terms.select(terms.truth(path.pop()), terms.constant(false, -1), terms.yes));
            case Opcode.OPERATOR -> operate(instruction.operator(), path);
            case Opcode.LOAD, Opcode.STORE -> {
                return access(instruction, path);
            }
            default -> {
                return bulk(instruction.opcode() == Opcode.MEMORY_COPY, path);
            }
        }
        return path;
    }

    private void operate(Operator operator, Path path) {
        Term b = path.pop();
        Term a = operator.isUnary() ? b : path.pop();
        if (operator.isDivision()) {
            trapIf(path, terms.apply(Operator.EQZ, b));
        }
        if (operator == Operator.DIV_S) {
            Term isMin = terms.apply(
                    Operator.EQ, a, terms.constant(a.isWide, a.isWide ? Long.MIN_VALUE : Integer.MIN_VALUE));
            trapIf(path, terms.and(isMin, terms.apply(Operator.EQ, b, terms.constant(a.isWide, -1))));
        }
        path.push(terms.apply(operator, a, b));
    }

    private Path access(Instruction instruction, Path path) {
        Term value = instruction.opcode() == Opcode.STORE ? path.pop() : null;
        Term pointer = path.pop();
        if (!pointer.isConstant()) {
            return abandon(path);
        }
        long address = unsigned(pointer) + instruction.operand();
        if (address + instruction.bytes() > Limits.MEMORY_BYTES) {
            return trapIf(path, terms.yes);
        }
        if (value != null) {
            path.memory.store((int) address, instruction.bytes(), value);
        } else {
            Term loaded = path.memory.load((int) address, instruction.bytes(), instruction.isSigned());
            path.push(instruction.isWide() ? loaded : terms.apply(Operator.WRAP, loaded));
        }
        return path;
    }

    private Path bulk(boolean isCopy, Path path) {
        Term length = path.pop();
        Term source = path.pop();
        Term destination = path.pop();
        if (!length.isConstant() || !destination.isConstant() || isCopy && !source.isConstant()) {
            return abandon(path);
        }
        if (Math.max(unsigned(destination), isCopy ? unsigned(source) : 0) + unsigned(length) > Limits.MEMORY_BYTES) {
            return trapIf(path, terms.yes);
        }
        path.fuelUsed += Fuel.ofBytes(length.min);
        steps += (int) length.min;
        if (isCopy) {
            path.memory.move((int) destination.min, (int) source.min, (int) length.min);
        } else {
            IntStream.range(0, (int) length.min).forEach(i -> path.memory.store((int) destination.min + i, 1, source));
        }
        return path;
    }

    private static long unsigned(Term constant) {
        return Integer.toUnsignedLong((int) constant.min);
    }

    /** The path without the runs that trap; null if all do. */
    private Path trapIf(Path path, Term condition) {
        trapped = terms.or(trapped, terms.and(path.condition, condition));
        path.condition = terms.and(path.condition, terms.not(condition));
        return path.condition == terms.no ? null : path;
    }

    private Path abandon(Path path) {
        abandoned = terms.or(abandoned, path.condition);
        return null;
    }
}
