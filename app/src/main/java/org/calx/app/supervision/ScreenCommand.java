package org.calx.app.supervision;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.app.CsvTable;
import org.calx.app.ExitCode;
import org.calx.supervision.screening.NamePairs;
import org.calx.supervision.screening.SanctionsLists;
import org.calx.supervision.screening.Screener;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx screen}. */
@Command(name = "screen", description = "Compare names, or screen them against sanctions lists.")
public final class ScreenCommand {
    private record Score(double score, boolean match) {}

    @Command(name = "match", description = "Score each pair of names in a file.")
    void match(
            @Option(
                            names = "--pairs",
                            required = true,
                            paramLabel = "FILE",
                            description = "CSV with the columns name1 and name2.")
                    Path file,
            @Option(names = "--json", description = "Print JSON instead of CSV with reasons.") boolean json) {
        List<NamePairs.Scored> pairs = NamePairs.score(CsvTable.read(file));
        if (json) {
            Output.json(pairs.stream()
                    .map(pair -> new Score(pair.match().score(), pair.match().match()))
                    .toList());
            return;
        }
        Output.row("name1", "name2", "score", "match", "reasons");
        pairs.forEach(pair -> Output.row(
                pair.first(),
                pair.second(),
                pair.match().score(),
                pair.match().match(),
                String.join("; ", pair.match().reasons())));
    }

    @Command(
            name = "name",
            description = "Screen one party against US, UN and EU lists. Exits with 1 if there is a hit.")
    int name(
            @Parameters(paramLabel = "NAME", description = "The name, in any script.") String name,
            @Option(
                            names = "--list",
                            required = true,
                            paramLabel = "PATH",
                            description = "A list as published, or a folder of lists.")
                    List<Path> paths,
            @Option(names = "--born", paramLabel = "YEAR", description = "Year of birth.") int born,
            @Option(
                            names = "--country",
                            defaultValue = "",
                            paramLabel = "CODE",
                            description = "Country of citizenship.")
                    String country,
            @Option(
                            names = "--id",
                            defaultValue = "",
                            paramLabel = "NUMBER",
                            description = "A passport or registration number.")
                    String id,
            @Option(
                            names = "--address",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "A postal address in Latin letters.")
                    String address,
            @Option(names = "--json", description = "Print JSON.") boolean json)
            throws IOException {
        SanctionsLists lists = SanctionsLists.read(paths);
        List<Screener.Hit> hits = Output.checked(() -> {
            Screener screener = new Screener(lists.entries());
            return Stream.concat(
                            screener.screen(new Screener.Party(name, born, country, List.of(id))).stream(),
                            screener.screenAddress(address).stream())
                    .toList();
        });
        if (json) {
            Output.json(new TreeMap<>(Map.of(
                    "lists_sha256", lists.sha256(), "entries", lists.entries().size(), "hits", hits)));
        } else {
            Output.row("entry", "matched_name", "score", "programs", "reasons", "restricts");
            hits.forEach(hit -> Output.row(
                    hit.entry().id(),
                    hit.matchedName(),
                    hit.score(),
                    String.join(" ", hit.entry().programs()),
                    String.join("; ", hit.reasons()),
                    hit.restricts()));
        }
        return hits.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}
