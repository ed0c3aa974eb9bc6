package org.calx.contracts.proof;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.calx.contracts.wasm.Limits;
import org.calx.contracts.wasm.Operator;

/** A module's memory with symbolic content at known addresses. */
final class SymbolicMemory {
    /** Byte {@code index} of an i64, of which {@code length} bytes were stored. */
    private record Cell(Term value, int index, int length) {}

    private final Terms terms;
    private final byte[] data;
    private TreeMap<Integer, Cell> cells;

    /** Copies share their cells until one of them stores. */
    private boolean isShared;

    SymbolicMemory(Terms terms, byte[] data) {
        this.terms = terms;
        this.data = data;
        cells = new TreeMap<>();
    }

    SymbolicMemory copy() {
        SymbolicMemory copy = new SymbolicMemory(terms, data);
        copy.cells = cells;
        copy.isShared = true;
        isShared = true;
        return copy;
    }

    void store(int address, int bytes, Term value) {
        Term wide = value.isWide ? value : terms.apply(Operator.EXTEND_S, value);
        for (int i = 0; i < bytes; i++) {
            ownCells().put(address + i, new Cell(wide, i, bytes));
        }
    }

    void move(int to, int from, int length) {
        List<Cell> moved =
                IntStream.range(from, from + length).mapToObj(this::cell).toList();
        for (int i = 0; i < length; i++) {
            ownCells().put(to + i, moved.get(i));
        }
    }

    private TreeMap<Integer, Cell> ownCells() {
        if (isShared) {
            cells = new TreeMap<>(cells);
            isShared = false;
        }
        return cells;
    }

    private Cell cell(int address) {
        Cell cell = cells.get(address);
        return cell != null ? cell : new Cell(constant(address < data.length ? data[address] : 0), 0, 1);
    }

    /** An i64 with these bytes, extended. */
    Term load(int address, int bytes, boolean isSigned) {
        Term value = lowBytes(address, bytes);
        if (bytes == Long.BYTES) {
            return value;
        }
        Operator extension = bytes == 1 ? Operator.EXTEND8 : bytes == 2 ? Operator.EXTEND16 : Operator.EXTEND32;
        return isSigned
                ? terms.apply(extension, value)
                : terms.apply(Operator.AND, value, constant((1L << bytes * Byte.SIZE) - 1));
    }

    /** An i64 whose low bytes are those at the address. */
    private Term lowBytes(int address, int bytes) {
        Term first = cell(address).value;
        if (IntStream.range(0, bytes).allMatch(i -> cell(address + i).value == first && cell(address + i).index == i)) {
            return first;
        }
        Term value = constant(0);
        for (int i = 0; i < bytes; i++) {
            Cell cell = cell(address + i);
            Term shifted = terms.apply(Operator.SHR_S, cell.value, constant((long) cell.index * Byte.SIZE));
            Term single = terms.apply(Operator.AND, shifted, constant(0xFF));
            value = terms.apply(Operator.ADD, value, terms.apply(Operator.SHL, single, constant((long) i * Byte.SIZE)));
        }
        return value;
    }

    /** Takes the other's content where the condition holds. */
    void merge(Term condition, SymbolicMemory other) {
        if (cells == other.cells) {
            return;
        }
        TreeSet<Integer> addresses = new TreeSet<>(cells.keySet());
        addresses.addAll(other.cells.keySet());
        int done = 0;
        for (int address : addresses) {
            if (address >= done && !cell(address).equals(other.cell(address))) {
                int bytes = Math.min(
                        Math.max(cell(address).length, other.cell(address).length), Limits.MEMORY_BYTES - address);
                store(
                        address,
                        bytes,
                        terms.select(condition, other.lowBytes(address, bytes), lowBytes(address, bytes)));
                done = address + bytes;
            }
        }
    }

    private Term constant(long value) {
        return terms.constant(true, value);
    }
}
