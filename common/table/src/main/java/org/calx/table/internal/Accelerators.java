package org.calx.table.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.calx.table.Columns;
import org.calx.table.Row;
import org.calx.table.TableRows;

/** The one catalogue of accelerator models and their names: the built-in table, and an operator's rows on top of it. Immutable. */
public final class Accelerators {
    /** Names the file with a machine's own models. */
    public static final String VARIABLE = "CALX_ACCELERATORS";

    private static final List<String> COLUMNS =
            List.of(("model,names,market_name,pci_ids,memory_gb,bf16_tflops,bandwidth_tb_s,"
                            + "composite,source,grade_tflops,grade_memory_gbps,grade_all_reduce_gbps,grade_memory_mib,grade_source,edition")
                    .split(","));
    private static final Pattern SEPARATORS = Pattern.compile("[-_ ]");
    private static final Pattern MAKER = Pattern.compile("^(NVIDIA|AMD|HUAWEI|HYGON|英伟达|华为|海光)");
    private static final Pattern BRANDS = Pattern.compile("^(NVIDIA|AMD|INTEL|英伟达)?(TESLA|GEFORCE|INSTINCT)?");
    private static final int MAX_NAME_WORDS = 8;
    private static final Accelerators BUILT_IN =
            new Accelerators(Map.of(), Map.of(), Map.of()).with(Tables.open("accelerators.csv"));

    private final Map<String, Accelerator> byModel;
    private final Map<String, String> modelByKey;

    /** The second edition's names. They are kept apart, because published fixings must follow from the same files for ever. */
    private final Map<String, String> laterModelByKey;

    private Accelerators(
            Map<String, Accelerator> byModel, Map<String, String> modelByKey, Map<String, String> laterModelByKey) {
        this.laterModelByKey = new HashMap<>(laterModelByKey);
        this.byModel = new TreeMap<>(byModel);
        this.modelByKey = new HashMap<>(modelByKey);
    }

    public static Accelerators builtIn() {
        return BUILT_IN;
    }

    /** The built-in models and those of the file that {@value #VARIABLE} names. */
    public static Accelerators ofThisMachine() {
        String file = System.getenv(VARIABLE);
        return file == null || file.isEmpty() ? BUILT_IN : BUILT_IN.with(Path.of(file));
    }

    /** Whether a table with this header is a catalogue. */
    public static boolean isHeader(List<String> header) {
        return Columns.place(header, "model") >= 0 && Columns.place(header, "names") >= 0;
    }

    /** With a file's models; a row replaces a known model's figures and adds to its names. @throws org.calx.table.TableFault if it is wrong */
    public Accelerators with(Path file) {
        try (TableRows rows = TableRows.open(file)) {
            return with(rows);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Accelerators with(TableRows rows) {
        List<String> header = rows.columns().names();
        if (!isHeader(header) || header.stream().anyMatch(name -> Columns.place(COLUMNS, name) < 0)) {
            throw rows.headerFault("needs the columns model and names, and may have "
                    + String.join(", ", COLUMNS.subList(2, COLUMNS.size())));
        }
        Accelerators more = new Accelerators(byModel, modelByKey, laterModelByKey);
        for (Row row = rows.next(); row != null; row = rows.next()) {
            more.add(new Cells(rows.columns(), row));
        }
        return more;
    }

    private void add(Cells cells) {
        String model = cells.text("model");
        String marketName = cells.text("market_name").isEmpty() ? model : cells.text("market_name");
        if (!model.matches("[A-Z][A-Z0-9]{0,19}")) {
            throw cells.row.fault("model '" + model + "' must be a capital and up to 19 capitals and digits");
        }
        List<String> names = new ArrayList<>(List.of(model, marketName));
        names.addAll(cells.list("names"));
        if (!cells.text("edition").isEmpty()) {
            if (!"2".equals(cells.text("edition"))
                    || COLUMNS.subList(2, COLUMNS.size() - 1).stream()
                            .anyMatch(column -> !cells.text(column).isEmpty())) {
                throw cells.row.fault("edition must be empty, or 2 in a row that has only a model and names");
            }
            names.forEach(name -> laterModelByKey.put(key(name), model));
            return;
        }
        for (String name : names) {
            String owner = modelByKey.putIfAbsent(key(name), model);
            if (owner != null && !owner.equals(model)) {
                throw cells.row.fault("'" + name + "' is a name of " + owner + " already");
            }
        }
        List<String> pciIds = cells.list("pci_ids");
        if (!pciIds.stream().allMatch(id -> id.matches("[0-9a-f]{4}"))) {
            throw cells.row.fault("pci_ids must be four lower-case hexadecimal digits each, separated by |");
        }
        int composite = cells.columns.place("composite");
        byModel.put(
                model,
                new Accelerator(
                        model,
                        marketName,
                        pciIds,
                        cells.figure("memory_gb"),
                        cells.figure("bf16_tflops"),
                        cells.figure("bandwidth_tb_s"),
                        composite >= 0 && cells.row.truth(composite),
                        cells.text("source"),
                        cells.reference()));
    }

    private record Cells(Columns columns, Row row) {
        String text(String column) {
            return columns.place(column) < 0 ? "" : row.text(columns.place(column));
        }

        List<String> list(String column) {
            return text(column).isEmpty() ? List.of() : List.of(text(column).split("\\s*\\|\\s*"));
        }

        String figure(String column) {
            return number(column) == 0 ? "" : row.decimal(columns.place(column));
        }

        double number(String column) {
            if (text(column).isEmpty()) {
                return 0;
            }
            double number = row.number(columns.place(column));
            if (number <= 0) {
                throw row.fault(column + " must be above 0, or empty if it is not known");
            }
            return number;
        }

        Optional<Accelerator.Reference> reference() {
            Accelerator.Reference reference = new Accelerator.Reference(
                    number("grade_tflops"), number("grade_memory_gbps"), number("grade_all_reduce_gbps"), (long)
                            number("grade_memory_mib"));
            if (reference.equals(new Accelerator.Reference(0, 0, 0, 0))) {
                return Optional.empty();
            }
            if (reference.tflops() == 0 || reference.memoryGbps() == 0) {
                throw row.fault("a grade needs both grade_tflops and grade_memory_gbps");
            }
            return Optional.of(reference);
        }
    }

    /** All models, by name. */
    public Collection<Accelerator> all() {
        return List.copyOf(byModel.values());
    }

    /** The model that people mean by a text, whatever its case and separators, and with or without the maker in front. */
    public Optional<Accelerator> find(String text) {
        String key = key(text);
        String model =
                modelByKey.getOrDefault(key, modelByKey.get(MAKER.matcher(key).replaceFirst("")));
        return Optional.ofNullable(model).map(byModel::get);
    }

    public Optional<Accelerator> byPciId(String id) {
        return byModel.values().stream()
                .filter(one -> one.pciIds().contains(id))
                .findFirst();
    }

    /** The catalogue's name of a model; of an unlisted one, the text in capitals without separators. */
    public String name(String text) {
        return find(text).map(Accelerator::model).orElseGet(() -> key(text));
    }

    /** As {@link #name}, but with the names of all editions and with board forms: {@code A6000} is {@code RTXA6000}. */
    public String standardName(String text) {
        return identify(text).orElseGet(() -> key(text));
    }

    /** The {@link #standardName} of a listed model. */
    public Optional<String> identify(String text) {
        return find(text).map(Accelerator::model).or(() -> {
            String bare = BoardForm.name(BRANDS.matcher(key(text)).replaceFirst(""), "");
            return Optional.ofNullable(modelByKey.getOrDefault(bare, laterModelByKey.get(bare)));
        });
    }

    /** The first model in a description, by its longest name. A bare number is no model there. */
    public Optional<String> namedIn(String description) {
        List<String> words = List.of(description.split("[^A-Za-z0-9]+"));
        for (int from = 0; from < words.size(); from++) {
            for (int to = Math.min(words.size(), from + MAX_NAME_WORDS); to > from; to--) {
                String name = String.join("", words.subList(from, to));
                Optional<String> model = name.chars().allMatch(Character::isDigit) ? Optional.empty() : identify(name);
                if (model.isPresent()) {
                    return model;
                }
            }
        }
        return Optional.empty();
    }

    /** Whether two texts name one model. */
    public boolean same(String one, String other) {
        return one.equalsIgnoreCase(other) || standardName(one).equals(standardName(other));
    }

    private static String key(String text) {
        return SEPARATORS
                .matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceAll("")
                .toUpperCase(Locale.ROOT);
    }
}
