package org.calx.records;

import java.math.BigDecimal;
import org.calx.support.Money;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes the fields of a frequent row straight into its cells, since building and splitting a tree costs more than storing the row. It is a node
 * so that the API's shapes can write into it. The node keeps only what is unusual or comes by {@code set}, and that has the last word.
 */
final class Row extends ObjectNode {
    private final Table table;
    private final Object[] cells;

    Row(Table table) {
        super(JsonNodeFactory.instance);
        this.table = table;
        cells = new Object[table.columns().size() + 1];
    }

    /** The same cells as {@link Table#split} makes of a tree with these fields. */
    Object[] cells() {
        return isEmpty() ? cells : table.split(this, cells);
    }

    @Override
    public ObjectNode put(String field, String value) {
        Table.Role role = table.role(field);
        if (!role.hasColumn() || value == null) {
            return super.put(field, value);
        }
        boolean isId = table.columns().get(role.column()).type() == Column.Type.ID;
        cells[role.column()] = isId ? Long.valueOf(value) : value;
        return this;
    }

    @Override
    public ObjectNode put(String field, int value) {
        return table.role(field).hasColumn() ? put(field, (long) value) : super.put(field, value);
    }

    @Override
    public ObjectNode put(String field, long value) {
        Table.Role role = table.role(field);
        if (role.hasColumn()) {
            cells[role.column()] = value;
            return this;
        }
        boolean repeats = role.repeated() != null
                && cells[table.role(role.repeated()).column()] instanceof Long repeated
                && repeated == value;
        return repeats ? this : super.put(field, value);
    }

    @Override
    public ObjectNode put(String field, boolean value) {
        return BooleanNode.valueOf(value).equals(table.role(field).usual()) ? this : super.put(field, value);
    }

    @Override
    public ObjectNode put(String field, BigDecimal value) {
        Table.Role role = table.role(field);
        if (!role.hasColumn() || value == null) {
            return super.put(field, value);
        }
        cells[role.column()] = Money.exact(value).micros();
        return this;
    }
}
