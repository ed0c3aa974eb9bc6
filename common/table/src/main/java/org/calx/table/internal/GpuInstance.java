package org.calx.table.internal;

import java.util.ArrayList;
import java.util.List;
import org.calx.table.Row;
import org.calx.table.TableRows;

/**
 * A cloud's machine type.
 *
 * @param name as the cloud's API spells it
 * @param model its accelerator
 * @param sharedBy how many instances share those GPUs
 * @param isCollected whether its list price enters the indices
 */
public record GpuInstance(String name, String model, int gpus, int sharedBy, boolean isCollected) {
    /** Reads the built-in table. */
    public static List<GpuInstance> all() {
        List<GpuInstance> all = new ArrayList<>();
        TableRows rows = Tables.open("gpu-instances.csv");
        for (Row row = rows.next(); row != null; row = rows.next()) {
            String[] fraction = (row.text(2) + "/1").split("/");
            all.add(new GpuInstance(
                    row.text(0),
                    row.text(1),
                    Integer.parseInt(fraction[0]),
                    Integer.parseInt(fraction[1]),
                    row.truth(3)));
        }
        return all;
    }
}
