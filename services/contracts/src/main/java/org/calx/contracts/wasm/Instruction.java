package org.calx.contracts.wasm;

/**
 * A validated instruction, with its branches resolved.
 *
 * @param opcode an {@link Opcode}
 * @param operand a constant, an index, the offset of a memory access, or how many operands an operator takes
 * @param isWide whether it works on i64 rather than i32
 * @param bytes how many a memory access has
 * @param isSigned whether a load extends the sign
 * @param labels where it may branch to; in a table the default is last
 */
public record Instruction(
        int opcode, long operand, Operator operator, boolean isWide, int bytes, boolean isSigned, Label[] labels) {

    static Instruction of(int opcode, long operand) {
        return new Instruction(opcode, operand, null, opcode == Opcode.I64_CONST, 0, false, null);
    }

    static Instruction branch(int opcode, Label... labels) {
        return new Instruction(opcode, 0, null, false, 0, false, labels);
    }
}
