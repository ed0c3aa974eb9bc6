package org.calx.venue.internal.setup;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.model.OperatorCommand;
import org.calx.service.PrivateFiles;
import org.calx.support.AtomicFile;
import org.calx.venue.Deployment;
import org.calx.venue.ProcessFiles;
import org.calx.venue.SenderLock;
import org.calx.venue.ServiceCheck;
import org.calx.venue.VenueChange;
import org.calx.venue.VenueDefinition;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueSender;
import org.calx.venue.internal.BackupSchedule;
import org.calx.venue.internal.LiveMark;
import org.calx.venue.internal.LostStores;
import org.calx.venue.internal.OwnProvider;
import org.calx.venue.internal.readiness.TestMail;

/**
 * Takes a step for an operator whom the caller has verified. It holds no key: where a step needs commands, it returns them and leaves
 * {@code venue.conf} as it was, and the operator signs them and repeats the step.
 *
 * @param mainClass of the {@code calx} command
 * @param differences the commands that would bring the exchange to a definition
 */
public record Setup(VenueFolder folder, String mainClass, Function<VenueDefinition, List<VenueChange>> differences) {
    private static final String PASSWORD_FILE = "keys/mail.password";
    private static final int PROVIDER_ACCOUNT = 970;
    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(15);
    private static final Duration JOIN_CHECK_INTERVAL = Duration.ofMillis(250);
    private static final DateTimeFormatter FILE_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /**
     * What has become of a step.
     *
     * @param unsigned the commands that must be carried out first; empty if the step is done
     * @param file the backup that the step has written
     */
    public record Outcome(List<OperatorCommand> unsigned, Optional<Path> file) {}

    /**
     * Takes a step, which may last minutes.
     *
     * @param fields {@code step}, which is the id of a check, and that step's values
     * @throws UserError if a value is wrong, the proof fails, or the venue is a copy or has several nodes
     */
    public Outcome take(Map<String, String> fields) throws IOException, InterruptedException {
        LiveMark.refuseCopy(folder, "be set up from the console");
        if (Deployment.inForce(folder).nodes().size() > 1) {
            throw new UserError(ExitCode.CONFLICT, "a venue with several nodes is changed by commands");
        }
        Form form = new Form(fields);
        return switch (form.text("step")) {
            case "name" -> name(form);
            case "maker" -> maker(form);
            case "mail" -> mail(form);
            case "provider" -> provider(form);
            case "backup" -> backup(form);
            default -> throw Form.wrong("step", "must be name, maker, mail, provider or backup");
        };
    }

    private Outcome name(Form form) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("venue-name", ConfigEdit.text(form.text("name")));
        values.put("page-url", ConfigEdit.text(pageUrl(form.text("url"))));
        form.requireNoOthers();
        return apply(values, _ -> false, () -> {});
    }

    /** The services check it only once they send mail, and passkeys would stop working without a word. */
    private static String pageUrl(String url) {
        if (!url.matches("(https://[\\w.-]+|http://(localhost|127\\.0\\.0\\.1))(:[0-9]{1,5})?(/[\\w./~-]*)?")) {
            throw Form.wrong("url", "must be an https URL without a query; http is allowed only for localhost");
        }
        return URI.create(url).getPath().isEmpty() ? url + "/" : url;
    }

    private Outcome maker(Form form) throws IOException {
        Map<String, String> values =
                Map.of("services.maker.enabled", "true", "services.maker.capital", form.number("capital"));
        form.requireNoOthers();
        int accountId = config().whole("services.maker.account", 1, Integer.MAX_VALUE);
        return apply(values, command -> setsUp(command, accountId), () -> {});
    }

    /** The whole section is replaced, so that a stored password never goes to another server. */
    private Outcome mail(Form form) throws IOException {
        Map<String, String> section = new LinkedHashMap<>();
        for (String key : List.of("server", "from", "security")) {
            section.put(key, ConfigEdit.text(form.text(key)));
        }
        form.optionalText("username").ifPresent(name -> section.put("username", ConfigEdit.text(name.strip())));
        Optional<String> password = form.optionalText("password");
        password.ifPresent(_ -> section.put("password-file", ConfigEdit.text(PASSWORD_FILE)));
        String recipient = form.text("to");
        form.requireNoOthers();
        Path file = folder.path().resolve(PASSWORD_FILE);
        byte[] oldPassword = Files.exists(file) ? Files.readAllBytes(file) : null;
        try {
            if (password.isPresent()) {
                AtomicFile.writePrivate(
                        file, (password.get() + "\n").getBytes(StandardCharsets.UTF_8), AtomicFile.Sync.FULL);
            }
            return apply(
                    Map.of("mail", ConfigEdit.section(section)), _ -> false, () -> TestMail.send(folder, recipient));
        } catch (UserError e) {
            if (oldPassword == null) {
                Files.deleteIfExists(file);
            } else {
                AtomicFile.writePrivate(file, oldPassword, AtomicFile.Sync.FULL);
            }
            throw e;
        }
    }

    private Outcome provider(Form form) throws IOException, InterruptedException {
        int accountId = OwnProvider.wanted(folder).map(OwnProvider::accountId).orElse(PROVIDER_ACCOUNT);
        Map<String, String> section = new LinkedHashMap<>();
        section.put("account", Integer.toString(accountId));
        section.put("price", form.number("price"));
        form.optionalNumber("cores").ifPresent(cores -> section.put("cores", cores));
        form.optionalText("outbound").ifPresent(answer -> {
            if (!answer.matches("true|false")) {
                throw Form.wrong("outbound", "must be true or false");
            }
            section.put("outbound", answer);
        });
        form.requireNoOthers();
        Outcome outcome = apply(
                Map.of(OwnProvider.NAME, ConfigEdit.section(section)), command -> setsUp(command, accountId), () -> {});
        if (outcome.unsigned().isEmpty()) {
            awaitAgent();
        }
        return outcome;
    }

    private void awaitAgent() throws IOException, InterruptedException {
        Files.deleteIfExists(OwnProvider.startFile(folder));
        long deadlineNs = System.nanoTime() + JOIN_TIMEOUT.toNanos();
        while (OwnProvider.lastStart(folder).isEmpty()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new UserError(ExitCode.UNAVAILABLE, "this machine has not joined yet; see the output of calx up");
            }
            Thread.sleep(JOIN_CHECK_INTERVAL);
        }
        OwnProvider.problem(folder).ifPresent(problem -> {
            throw new UserError(ExitCode.UNAVAILABLE, problem);
        });
    }

    /** It has the venue's keys, so it stays on this machine, and no form names its place. */
    private Outcome backup(Form form) throws IOException, InterruptedException {
        form.requireNoOthers();
        Path shelf = Files.createDirectories(
                folder.path().resolveSibling(folder.path().getFileName() + "-backups"));
        PrivateFiles.restrict(shelf);
        Path file = shelf.resolve(FILE_TIME.format(Instant.now()) + ".zip");
        BackupSchedule.runBackup(
                folder, mainClass, List.of("backup", folder.path().toString(), "--out", file.toString()));
        return new Outcome(List.of(), Optional.of(file));
    }

    private static boolean setsUp(OperatorCommand command, int accountId) {
        return switch (command) {
            case OperatorCommand.OpenAccount open -> open.accountId() == accountId;
            case OperatorCommand.Deposit deposit -> deposit.accountId() == accountId;
            case OperatorCommand.RegisterSender sender -> sender.accountId() == accountId;
            default -> false;
        };
    }

    /**
     * Does what {@code calx operate apply} does once no command is left to send.
     *
     * @param isOfStep which commands the edit may cause
     */
    private Outcome apply(Map<String, String> values, Predicate<OperatorCommand> isOfStep, Runnable proof)
            throws IOException {
        config();
        try (SenderLock _ = SenderLock.acquire(folder, VenueSender.OPERATOR.id());
                ConfigEdit edit = new ConfigEdit(folder, values)) {
            VenueDefinition wanted = ServiceCheck.read(folder);
            new LostStores(folder).checkBeforeApply(wanted.services(), List.of());
            List<VenueChange> changes = differences.apply(wanted);
            String others = changes.stream()
                    .filter(change -> !isOfStep.test(change.command()))
                    .map(VenueChange::text)
                    .collect(Collectors.joining("; "));
            if (!others.isEmpty()) {
                throw new UserError(
                        ExitCode.CONFLICT,
                        "venue.conf has other changes; undo them, or run calx operate apply first: " + others);
            }
            if (changes.isEmpty()) {
                proof.run();
                edit.keep();
                ProcessFiles files = new ProcessFiles(folder, wanted, Deployment.inForce(folder));
                files.writeRules();
                files.writeProcesses();
            }
            return new Outcome(changes.stream().map(VenueChange::command).toList(), Optional.empty());
        }
    }

    /** It names the line of a mistake that was made by hand. */
    private ConfigFile config() {
        return ConfigFile.readWithAnyKeys(folder.config());
    }
}
