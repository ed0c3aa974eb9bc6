package org.calx.contracts.proof;

import java.util.ArrayList;
import java.util.List;
import org.calx.contracts.wasm.Operator;

/** The state of all runs that have reached one instruction, under the condition that they have. */
final class Path {
    Term condition;

    /** The locals, then the operands. */
    List<Term> frame;

    final List<Term> globals;
    final SymbolicMemory memory;

    /** The most that any of these runs has used. */
    long fuelUsed;

    Path(Term condition, List<Term> frame, List<Term> globals, SymbolicMemory memory) {
        this.condition = condition;
        this.frame = new ArrayList<>(frame);
        this.globals = new ArrayList<>(globals);
        this.memory = memory;
    }

    Path fork(Term forkCondition) {
        Path fork = new Path(forkCondition, frame, globals, memory.copy());
        fork.fuelUsed = fuelUsed;
        return fork;
    }

    /** Adds the runs of another path at the same instruction. */
    Path merge(Terms terms, Path other) {
        Term isOther = distinction(other);
        for (int i = 0; i < frame.size(); i++) {
            frame.set(i, terms.select(isOther, other.frame.get(i), frame.get(i)));
        }
        for (int i = 0; i < globals.size(); i++) {
            globals.set(i, terms.select(isOther, other.globals.get(i), globals.get(i)));
        }
        memory.merge(isOther, other.memory);
        condition = terms.or(condition, other.condition);
        fuelUsed = Math.max(fuelUsed, other.fuelUsed);
        return this;
    }

    /** The other's condition, without a part that both paths have. */
    private Term distinction(Path other) {
        boolean sharesStart = condition.operator == Operator.AND
                && other.condition.operator == Operator.AND
                && condition.operands.getFirst() == other.condition.operands.getFirst();
        return sharesStart ? other.condition.operands.getLast() : other.condition;
    }

    void push(Term value) {
        frame.add(value);
    }

    Term pop() {
        return frame.removeLast();
    }
}
