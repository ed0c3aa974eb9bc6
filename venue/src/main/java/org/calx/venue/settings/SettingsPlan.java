package org.calx.venue.settings;

import com.typesafe.config.ConfigUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.app.config.ConfigFile;
import org.calx.model.ClearingOrder;
import org.calx.model.OperatorCommand;
import org.calx.model.Privilege;
import org.calx.model.SenderRole;
import org.calx.operations.manual.OperatorClient;
import org.calx.venue.Deployment;
import org.calx.venue.ProcessFiles;
import org.calx.venue.VenueChange;
import org.calx.venue.VenueDefinition;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;
import org.calx.venue.VenueUpdate;
import org.calx.view.SenderView;
import org.calx.view.Senders;
import org.calx.view.VenueMirror;
import org.jspecify.annotations.NullMarked;

/** All that {@code apply} would change. The preview prints it, and the real run carries out the same. */
@Internal
@NullMarked
public final class SettingsPlan {
    /** The mark of a change that {@code apply --undo} leaves. */
    public static final String IRREVERSIBLE = "cannot be undone";

    /** The mark of a change that takes effect only when another operator applies the same. */
    public static final String AWAITS_APPROVAL = "awaits approval";

    private static final Pattern READ_AT_START = Pattern.compile(
            "(http|nodes|runtime|archive|backups|sites|metrics-address|snapshot-interval|keep-\\w+)(\\..*)?");
    private static final Pattern LISTING = Pattern.compile("markets\\..+\\.(months|perpetuals)\\..*");
    private static final Pattern KEPT_IF_OMITTED = Pattern.compile("products\\..+\\.(quoting|fees\\.tiers"
            + "|limits\\.(halt|auction|spot-month|locked-factor)|margin\\.(credits|percent|larger-side))(\\..*)?");

    /**
     * One change.
     *
     * @param marks what the operator must know about it, such as that it cannot be undone
     */
    public record Line(String change, List<String> marks) {
        /** Returns the change with its marks. */
        public String text() {
            return marks.isEmpty() ? change : change + "  " + marks;
        }
    }

    /** In the order in which to send them. */
    final List<VenueChange> commands;

    private final OperatorClient operator;
    private final ConfigFile edited;
    private final List<Line> lines = new ArrayList<>();
    private final List<VenueProcess> before;
    private final List<VenueProcess> after;

    SettingsPlan(VenueFolder folder, VenueDefinition wanted, List<VenueChange> commands, OperatorClient operator) {
        this.commands = commands;
        this.operator = operator;
        edited = folder.edited().settings();
        ProcessFiles files = new ProcessFiles(folder, wanted, Deployment.inForce(folder));
        before = VenueProcess.all(folder);
        after = files.preview();
        commands.forEach(change -> lines.add(new Line(change.text(), marks(change))));
        List<String> waiting = commands.stream().map(VenueChange::command).anyMatch(this::waits)
                ? List.of(AWAITS_APPROVAL)
                : List.of();
        ConfigFile inForce = folder.inForce().settings();
        for (KeyChange key : KeyChange.between(folder)) {
            if (!isNamedByCommand(key)) {
                lines.add(new Line(
                        key.text(inForce, edited),
                        Stream.concat(marks(key).stream(), waiting.stream()).toList()));
            }
        }
        files.changedRules().forEach(rule -> lines.add(new Line(VenueUpdate.ruleText(rule), waiting)));
    }

    /** Returns the commands, then the other keys, then the rule files that change. */
    public List<Line> lines() {
        return List.copyOf(lines);
    }

    /** Returns a line each for the processes that start, restart and stop, if there are any. */
    public List<String> processLines() {
        List<String> old = names(before);
        List<String> next = names(after);
        List<String> texts = new ArrayList<>();
        addNames(texts, "starts: ", processes().stream().filter(name -> !old.contains(name)));
        addNames(texts, "restarts: ", processes().stream().filter(old::contains).filter(next::contains));
        addNames(texts, "stops: ", processes().stream().filter(name -> !next.contains(name)));
        return texts;
    }

    /** Returns the names of the processes that are new, changed or gone. */
    public List<String> processes() {
        return VenueProcess.differing(before, after);
    }

    boolean raisesCapacity() {
        return commands.stream()
                .map(VenueChange::command)
                .anyMatch(command -> command instanceof ClearingOrder.RaiseLimits && !waits(command));
    }

    boolean isEmpty() {
        return lines.isEmpty() && processes().isEmpty();
    }

    private static List<String> names(List<VenueProcess> processes) {
        return processes.stream().map(VenueProcess::name).toList();
    }

    private static void addNames(List<String> texts, String heading, Stream<String> names) {
        names.reduce((one, other) -> one + ", " + other).ifPresent(all -> texts.add(heading + all));
    }

    private List<String> marks(VenueChange change) {
        List<String> marks = new ArrayList<>();
        if (Reversal.isImpossible(change, operator.venue())) {
            marks.add(IRREVERSIBLE);
        }
        if (waits(change.command())) {
            marks.add(AWAITS_APPROVAL);
        }
        return marks;
    }

    private List<String> marks(KeyChange change) {
        String key = change.key();
        if (READ_AT_START.matcher(key).matches()) {
            return List.of("awaits the next calx up");
        }
        if ("start".equals(key)) {
            return List.of("sets no clock, since the venue is open");
        }
        if (LISTING.matcher(key).matches()) {
            return List.of("listings " + IRREVERSIBLE);
        }
        boolean isKept = key.startsWith("products.")
                && change.after() == null
                && (KEPT_IF_OMITTED.matcher(key).matches() && !isUndone()
                        || !edited.has(
                                ConfigUtil.joinPath(ConfigUtil.splitPath(key).subList(0, 2))));
        return isKept ? List.of("stays in force") : List.of();
    }

    private boolean isUndone() {
        return commands.stream().anyMatch(change -> Reversal.SUBJECT.equals(change.subject()));
    }

    /** A command's line has the value in the exchange, which counts more than that of the earlier file. */
    private boolean isNamedByCommand(KeyChange change) {
        List<String> path = ConfigUtil.splitPath(change.key());
        boolean isOfProduct = path.size() > 2 && "products".equals(path.getFirst());
        String subject = isOfProduct ? "product " + path.get(1) : path.getFirst();
        String key = String.join(".", path.subList(isOfProduct ? 2 : 1, path.size()));
        return commands.stream()
                .map(VenueChange::text)
                .anyMatch(text -> text.contains(" " + subject + ": ") && text.contains(" " + key + ": "));
    }

    /** Whether the command would become or stay a proposal. */
    private boolean waits(OperatorCommand command) {
        VenueMirror venue = operator.venue();
        Senders senders = venue.senders();
        List<SenderView> operators = senders.all().stream()
                .filter(sender -> sender.role() == SenderRole.OPERATOR && sender.hasKey())
                .toList();
        Privilege privilege = command.privilege();
        boolean isLocked = senders.governance().isPresent() && privilege.isTimeLocked();
        return (isLocked || privilege.people() > 1 && operators.size() > 1)
                && senders.proposals().stream()
                        .filter(proposal -> senders.order(proposal.proposalId()).stream()
                                .anyMatch(terms -> command.equals(terms.command())))
                        .noneMatch(proposal -> senders.ballot(proposal.proposalId())
                                .map(each -> each.lockedUntilNs() != 0 && each.lockedUntilNs() <= venue.logNowNs())
                                .orElse(proposal.senderId() != operator.client().senderId()));
    }
}
