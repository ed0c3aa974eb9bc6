package org.calx.contracts.wasm;

import static org.calx.contracts.wasm.ByteReader.I32;
import static org.calx.contracts.wasm.ByteReader.I64;
import static org.calx.contracts.wasm.TypeStack.NONE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.calx.contracts.wasm.ModuleReader.Signature;
import org.calx.contracts.wasm.ModuleRejectedException.Reason;
import org.calx.contracts.wasm.PayoffModule.Global;
import org.calx.contracts.wasm.TypeStack.Block;

/** Validates one function and resolves its branches. */
final class BodyReader {
    private final ByteReader in;
    private final List<Signature> signatures;
    private final List<Global> globals;
    private final TypeStack stack;
    private final List<Instruction> code = new ArrayList<>();
    private boolean[] wideLocals;

    BodyReader(ByteReader in, List<Signature> signatures, List<Global> globals) {
        this.in = in;
        this.signatures = signatures;
        this.globals = globals;
        stack = new TypeStack(in);
    }

    Function read(Signature signature) {
        readLocals(signature.parameters());
        stack.open(signature.result(), false);
        while (stack.isOpen()) {
            code.add(readInstruction(in.next()));
        }
        if (in.hasMore()) {
            throw in.reject(Reason.MALFORMED, "a function continues after its end");
        }
        int results = signature.result() == NONE ? 0 : 1;
        return new Function(
                signature.parameters().length,
                wideLocals,
                results,
                stack.maxHeight(),
                code.toArray(new Instruction[0]));
    }

    private void readLocals(int[] parameters) {
        boolean[] wide = new boolean[Limits.MAX_LOCALS];
        int count = 0;
        for (int type : parameters) {
            wide[count++] = type == I64;
        }
        for (long groups = in.unsigned(); groups > 0; groups--) {
            long total = count + in.unsigned();
            if (total > Limits.MAX_LOCALS) {
                throw in.reject(
                        Reason.TOO_MANY_LOCALS,
                        "a function has " + total + " locals; the limit is " + Limits.MAX_LOCALS);
            }
            Arrays.fill(wide, count, (int) total, in.valueType() == I64);
            count = (int) total;
        }
        wideLocals = Arrays.copyOf(wide, count);
    }

    private Instruction readInstruction(int opcode) {
        if (Opcode.isFloatingPoint(opcode)) {
            throw floatingPoint();
        }
        return switch (opcode) {
            case Opcode.UNREACHABLE -> leave(Instruction.of(opcode, 0));
            case Opcode.NOP -> Instruction.of(opcode, 0);
            case Opcode.BLOCK, Opcode.LOOP, Opcode.IF -> open(opcode);
            case Opcode.ELSE -> otherwise();
            case Opcode.END -> close();
            case Opcode.BR -> leave(branch(opcode, stack.readTarget()));
            case Opcode.RETURN -> leave(branch(Opcode.BR, stack.outermost()));
            case Opcode.BR_IF -> {
                stack.pop(I32);
                yield branch(opcode, stack.readTarget());
            }
            case Opcode.BR_TABLE -> leave(table());
            case Opcode.CALL -> call();
            case Opcode.DROP -> {
                stack.pop(NONE);
                yield Instruction.of(opcode, 0);
            }
            case Opcode.SELECT -> select();
            case Opcode.LOCAL_GET, Opcode.LOCAL_SET, Opcode.LOCAL_TEE -> local(opcode);
            case Opcode.GLOBAL_GET, Opcode.GLOBAL_SET -> global(opcode);
            case Opcode.I32_CONST, Opcode.I64_CONST -> {
                stack.push(type(opcode == Opcode.I64_CONST));
                yield Instruction.of(opcode, in.signed(opcode == Opcode.I64_CONST ? Long.SIZE : Integer.SIZE));
            }
            case Opcode.MEMORY_SIZE, Opcode.MEMORY_GROW -> pages(opcode);
            case Opcode.PREFIX -> bulk();
            default -> opcode >= Opcode.LOAD && opcode < Opcode.MEMORY_SIZE ? access(opcode) : operator(opcode);
        };
    }

    private static int type(boolean isWide) {
        return isWide ? I64 : I32;
    }

    private ModuleRejectedException floatingPoint() {
        return in.reject(Reason.FLOATING_POINT, "a floating-point instruction is used; compute in whole micros");
    }

    private Instruction leave(Instruction instruction) {
        stack.markUnreachable();
        return instruction;
    }

    private Instruction open(int opcode) {
        int blockType = in.next();
        int result = blockType == 0x40 ? NONE : in.valueType(blockType);
        if (opcode == Opcode.IF) {
            stack.pop(I32);
        }
        Block block = stack.open(result, opcode == Opcode.LOOP);
        block.label.target = code.size();
        if (opcode != Opcode.IF) {
            return Instruction.of(Opcode.NOP, 0);
        }
        block.otherwise = new Label(block.label.height, 0);
        return Instruction.branch(opcode, block.otherwise);
    }

    private Instruction otherwise() {
        Block block = stack.top();
        if (block.otherwise == null) {
            throw in.reject(Reason.MALFORMED, "an else has no if");
        }
        stack.endArm();
        block.otherwise.target = code.size() + 1;
        block.otherwise.end = block.otherwise.target;
        block.otherwise = null;
        return Instruction.branch(Opcode.BR, block.label);
    }

    private Instruction close() {
        Block block = stack.top();
        if (block.otherwise != null) {
            if (block.result != NONE) {
                throw in.reject(Reason.INVALID_TYPES, "an if with a result has no else");
            }
            block.otherwise.target = code.size();
            block.otherwise.end = code.size();
        }
        block.label.end = code.size();
        if (!block.isLoop) {
            block.label.target = code.size();
        }
        stack.close();
        return Instruction.of(Opcode.NOP, 0);
    }

    private Instruction branch(int opcode, Block target) {
        stack.checkBranch(target);
        return Instruction.branch(opcode, target.label);
    }

    private Instruction table() {
        Label[] labels = new Label[in.count(Limits.MAX_DEFINITIONS, Reason.TOO_MANY_DEFINITIONS, "branch targets") + 1];
        stack.pop(I32);
        for (int i = 0; i < labels.length; i++) {
            Block target = stack.readTarget();
            labels[i] = target.label;
            if (labels[i].arity != labels[0].arity) {
                throw in.reject(Reason.INVALID_TYPES, "the targets of a branch table have different types");
            }
            if (target.branchType() != NONE) {
                stack.push(stack.pop(target.branchType()));
            }
        }
        return Instruction.branch(Opcode.BR_TABLE, labels);
    }

    private Instruction call() {
        int index = in.index(signatures.size(), "function");
        Signature callee = signatures.get(index);
        for (int i = callee.parameters().length - 1; i >= 0; i--) {
            stack.pop(callee.parameters()[i]);
        }
        if (callee.result() != NONE) {
            stack.push(callee.result());
        }
        return Instruction.of(Opcode.CALL, index);
    }

    private Instruction select() {
        stack.pop(I32);
        int second = stack.pop(NONE);
        int first = stack.pop(second);
        stack.push(second == NONE ? first : second);
        return Instruction.of(Opcode.SELECT, 0);
    }

    private Instruction local(int opcode) {
        int index = in.index(wideLocals.length, "local");
        if (opcode != Opcode.LOCAL_GET) {
            stack.pop(type(wideLocals[index]));
        }
        if (opcode != Opcode.LOCAL_SET) {
            stack.push(type(wideLocals[index]));
        }
        return Instruction.of(opcode, index);
    }

    private Instruction global(int opcode) {
        int index = in.index(globals.size(), "global");
        Global global = globals.get(index);
        if (opcode == Opcode.GLOBAL_GET) {
            stack.push(type(global.isWide()));
        } else if (global.isMutable()) {
            stack.pop(type(global.isWide()));
        } else {
            throw in.reject(Reason.INVALID_TYPES, "global " + index + " is constant");
        }
        return Instruction.of(opcode, index);
    }

    /** The memory never grows, so its size is a constant. */
    private Instruction pages(int opcode) {
        in.index(1, "memory");
        if (opcode == Opcode.MEMORY_GROW) {
            stack.pop(I32);
        }
        stack.push(I32);
        return opcode == Opcode.MEMORY_GROW ? Instruction.of(opcode, 0) : Instruction.of(Opcode.I32_CONST, 1);
    }

    private Instruction bulk() {
        long variant = in.unsigned();
        if (variant < 8) {
            throw floatingPoint();
        }
        if (variant != 10 && variant != 11) {
            throw in.reject(Reason.UNSUPPORTED_FEATURE, "instruction 0xfc " + variant + " is not allowed");
        }
        in.index(1, "memory");
        if (variant == 10) {
            in.index(1, "memory");
        }
        for (int i = 0; i < 3; i++) {
            stack.pop(I32);
        }
        return Instruction.of(variant == 10 ? Opcode.MEMORY_COPY : Opcode.MEMORY_FILL, 0);
    }

    private Instruction access(int opcode) {
        int bytes = Opcode.accessBytes(opcode);
        boolean isWide = Opcode.accessesWide(opcode);
        boolean isStore = opcode >= Opcode.STORE;
        in.count(Integer.numberOfTrailingZeros(bytes), Reason.INVALID_TYPES, "as an alignment's exponent");
        if (isStore) {
            stack.pop(type(isWide));
        }
        stack.pop(I32);
        if (!isStore) {
            stack.push(type(isWide));
        }
        return new Instruction(
                isStore ? Opcode.STORE : Opcode.LOAD,
                in.unsigned(),
                null,
                isWide,
                bytes,
                Opcode.loadsSigned(opcode),
                null);
    }

    private Instruction operator(int opcode) {
        Operator operator = Operator.of(opcode);
        if (operator == null) {
            throw in.reject(
                    Reason.UNSUPPORTED_FEATURE,
                    "instruction 0x" + Integer.toHexString(opcode)
                            + " is not allowed: no indirect or tail calls, vectors, threads, exceptions or references");
        }
        boolean isWide = operator.code(true) == opcode;
        stack.pop(type(isWide));
        if (!operator.isUnary()) {
            stack.pop(type(isWide));
        }
        stack.push(type(operator.returnsWide(isWide)));
        return new Instruction(Opcode.OPERATOR, operator.isUnary() ? 1 : 2, operator, isWide, 0, false, null);
    }
}
