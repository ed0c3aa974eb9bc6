package org.calx.index.input;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.calx.table.Columns;

/** What the columns of a price file say about a GPU's board form. */
final class BoardForms {
    private static final Pattern FORM_COLUMN = Pattern.compile(
            "(gpu|board)?(form|formfactor|variant|interface)|board|interconnect|instance(type|name)?|sku|gpuname");
    private static final Pattern TOTAL_MEMORY = Pattern.compile("TotalGpuMemoryInMiB\\W+([0-9]{1,9})");
    private static final int MIN_MIB_OF_80_GB = 70_000;

    private final int[] formColumns;
    private final int model;
    private final int gpuInfo;

    /** @param model the column of models, whose cells count as they were before a mapping translated them */
    BoardForms(List<String> header, int model) {
        this.model = model;
        formColumns = IntStream.range(0, header.size())
                .filter(at -> FORM_COLUMN.matcher(Columns.key(header.get(at))).matches())
                .toArray();
        gpuInfo = Columns.place(header, "GpuInfo");
    }

    String writtenModel(String[] cells) {
        return cells[model];
    }

    /** The memory of one GPU in GiB; 0 if the row does not say. */
    int memoryGb(String[] cells, int gpus) {
        Matcher memory = TOTAL_MEMORY.matcher(gpuInfo < 0 ? "" : cells[gpuInfo]);
        return memory.find() ? Integer.parseInt(memory.group(1)) / gpus >> 10 : 0;
    }

    /** What a row's other columns say of its form, in upper case; empty if the file has no such column. */
    String hints(String[] cells, int gpus) {
        StringBuilder hints = new StringBuilder();
        for (int column : formColumns) {
            hints.append(cells[column].toUpperCase(Locale.ROOT)).append(' ');
        }
        if (gpuInfo >= 0) {
            Matcher memory = TOTAL_MEMORY.matcher(cells[gpuInfo]);
            hints.append(memory.find() && Integer.parseInt(memory.group(1)) / gpus >= MIN_MIB_OF_80_GB ? "80GB" : "");
        }
        boolean isModule =
                !hints.isEmpty() && cells[model].toUpperCase(Locale.ROOT).contains("SXM");
        return isModule ? hints + " SXM" : hints.toString();
    }
}
