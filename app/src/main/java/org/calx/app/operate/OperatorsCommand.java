package org.calx.app.operate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.api.client.SigningKey;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.internal.threshold.KeyShareCommand;
import org.calx.app.operate.OperatorOptions.Reply;
import org.calx.model.OperatorCommand;
import org.calx.model.PublicKey;
import org.calx.model.SenderRole;
import org.calx.operations.manual.OperatorClient;
import org.calx.venue.Deployment;
import org.calx.venue.ProcessFiles;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueSender;
import org.calx.view.SenderView;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate operator}. */
@Command(
        name = "operator",
        description = "Add, list and remove the people and programs that sign commands.",
        subcommands = {RotateOperatorCommand.class, KeyShareCommand.class})
final class OperatorsCommand {
    /** Where the new operator's key comes from. */
    static final class NewKey {
        @Option(
                names = "--name",
                required = true,
                paramLabel = "NAME",
                description = "Create keys/NAME.pem and keys/NAME.conf in the venue's folder, to hand over.")
        private String name;

        @Option(
                names = "--public-key",
                required = true,
                paramLabel = "HEX",
                description = "An Ed25519 key that its owner has created, as 64 hexadecimal digits.")
        private String publicKey;
    }

    @Command(name = "add", description = "Add an operator. With two, sensitive commands need four-eyes approval.")
    int add(@Mixin OperatorOptions venue, @ArgGroup(multiplicity = "1") NewKey key) {
        if (key.name == null) {
            if (!key.publicKey.matches("\\p{XDigit}{64}")) {
                throw new UserError(ExitCode.USAGE, "--public-key must be 64 hexadecimal digits");
            }
            return venue.run(operator -> register(operator, nextId(operator), PublicKey.ofHex(key.publicKey), ""));
        }
        if (!key.name.matches("[a-z][a-z0-9-]{0,31}")) {
            throw new UserError(ExitCode.USAGE, "--name must be up to 32 small letters, digits and hyphens");
        }
        VenueFolder folder = venue.where()
                .venueFolder()
                .orElseThrow(() -> new UserError(ExitCode.USAGE, "--name needs --dir with a venue's folder"));
        return venue.run(operator -> addWithNewKey(operator, folder, key.name));
    }

    /** The key is saved before it is registered, so that an interrupted command never registers a key that nobody has. */
    private static Reply addWithNewKey(OperatorClient operator, VenueFolder folder, String name) {
        try {
            PublicKey key = SigningKey.open(folder.key(name)).publicKey();
            int id = nextId(operator);
            Path config = folder.keys().resolve(name + ".conf");
            Reply reply = register(
                    operator,
                    id,
                    key,
                    "; hand over " + folder.key(name) + " and " + config + ", which calx venue takes as --config");
            Files.writeString(config, ProcessFiles.clientConfig(Deployment.inForce(folder), id, name));
            return reply;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One key under two senders would let one person approve alone. */
    static void requireUnused(OperatorClient operator, PublicKey key) {
        Optional<Integer> holder = Stream.concat(
                        operator.venue().senders().all().stream()
                                .filter(sender -> key.equals(sender.key()))
                                .map(SenderView::senderId),
                        proposedKeys(operator)
                                .filter(proposed -> key.equals(proposed.key()))
                                .map(OperatorCommand.SetOperatorKey::senderId))
                .findFirst();
        if (holder.isPresent()) {
            throw new UserError(
                    ExitCode.CONFLICT, "this key is already registered or proposed, as sender " + holder.get());
        }
    }

    private static Reply register(OperatorClient operator, int id, PublicKey key, String advice) {
        requireUnused(operator, key);
        return OperatorOptions.submit(
                operator,
                new OperatorCommand.SetOperatorKey(id, SenderRole.OPERATOR, key),
                new Reply("operator added as sender " + id + advice, Map.of("sender", id)));
    }

    private static Stream<OperatorCommand.SetOperatorKey> proposedKeys(OperatorClient operator) {
        return operator.venue().senders().proposals().stream()
                .flatMap(proposal -> operator.venue().senders().order(proposal.proposalId()).stream())
                .flatMap(terms -> terms.command() instanceof OperatorCommand.SetOperatorKey key
                        ? Stream.of(key)
                        : Stream.empty());
    }

    /** The lowest free one, since funds have senders with the numbers of their accounts. */
    private static int nextId(OperatorClient operator) {
        Set<Integer> taken = Stream.concat(
                        operator.venue().senders().all().stream().map(SenderView::senderId),
                        proposedKeys(operator).map(OperatorCommand.SetOperatorKey::senderId))
                .collect(Collectors.toSet());
        return IntStream.iterate(VenueSender.FIRST_FREE_ID, id -> id + 1)
                .filter(id -> !taken.contains(id))
                .findFirst()
                .orElseThrow();
    }

    @Command(name = "list", description = "List all senders with their roles and public keys.")
    int list(@Mixin OperatorOptions venue) {
        return venue.run(operator -> {
            List<Map<String, Object>> rows = operator.venue().senders().all().stream()
                    .map(sender -> Map.<String, Object>of(
                            "sender", sender.senderId(),
                            "role", sender.role().name().toLowerCase(Locale.ROOT),
                            "public_key", sender.hasKey() ? sender.key().hex() : ""))
                    .toList();
            return new Reply(
                    rows.stream()
                            .map(row -> "%-6s %-12s %s"
                                    .formatted(row.get("sender"), row.get("role"), row.get("public_key"))
                                    .stripTrailing())
                            .collect(Collectors.joining("\n")),
                    rows);
        });
    }

    @Command(name = "remove", description = "Revoke a sender's signing key. A venue that has two operators keeps two.")
    int remove(
            @Mixin OperatorOptions venue,
            @Option(names = "--sender", required = true, paramLabel = "N", description = "The sender id.") int id) {
        return venue.run(operator -> {
            SenderView sender = operator.venue()
                    .senders()
                    .find(id)
                    .filter(SenderView::hasKey)
                    .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "sender " + id + " has no key"));
            return OperatorOptions.submit(
                    operator,
                    new OperatorCommand.SetOperatorKey(id, sender.role(), PublicKey.NONE),
                    new Reply("the key of sender " + id + " is revoked", Map.of("sender", id)));
        });
    }
}
