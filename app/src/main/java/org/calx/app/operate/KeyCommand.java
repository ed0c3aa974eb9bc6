package org.calx.app.operate;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.operate.OperatorOptions.Reply;
import org.calx.gateway.auth.DerivedKeys;
import org.calx.gateway.auth.MasterKey;
import org.calx.model.ApiKey;
import org.calx.model.OperatorCommand;
import org.calx.model.ProtocolVersion;
import org.calx.operations.manual.OperatorClient;
import org.calx.venue.VenueFolder;
import org.calx.view.WithdrawalView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate key}. */
@Command(name = "key", description = "Manage customers' API keys.")
final class KeyCommand {
    private static final int ALL_INSTRUMENTS = 0;

    /** The key to revoke. */
    static final class KeyId {
        @Option(
                names = {"--client-id", "--key"},
                required = true,
                paramLabel = "ID",
                description = "The key's client_id.")
        private String id;

        ApiKey find(OperatorClient operator) {
            int needed = ProtocolVersion.OPEN_VENUE.number();
            if (operator.venue().venue().protocolVersion() < needed) {
                throw new UserError(
                        ExitCode.FAILED,
                        "keys can be revoked from protocol version " + needed + " on; see calx protocol");
            }
            return operator.venue()
                    .keys()
                    .find(id)
                    .orElseThrow(() ->
                            new UserError(ExitCode.NOT_FOUND, "there is no key " + id + ", or it is already revoked"));
        }
    }

    /** What a key may do. */
    enum Scope {
        READ(ApiKey.READ),
        TRADE(ApiKey.TRADE),
        WITHDRAW(ApiKey.WITHDRAW);

        private final int bit;

        Scope(int bit) {
            this.bit = bit;
        }
    }

    /** Where the secrets of new keys come from. */
    static final class Secrets {
        @Option(
                names = "--master-key",
                paramLabel = "FILE",
                description = "The gateways' master key (default: the one in the venue's folder).")
        private Path file;

        MasterKey open(OperatorOptions venue) {
            Path key = Optional.ofNullable(file)
                    .or(() -> venue.where().venueFolder().map(VenueFolder::masterKey))
                    .orElseThrow(() -> new UserError(
                            ExitCode.USAGE,
                            "give --dir with a venue's folder, or --master-key with its gateways' key"));
            if (!Files.isRegularFile(key)) {
                throw new UserError(ExitCode.NOT_FOUND, "the master key " + key + " does not exist");
            }
            return MasterKey.readOrCreate(key);
        }
    }

    @Command(
            name = "create",
            description = "Create an API key and print its secret. The key works immediately at every gateway.")
    int create(
            @Mixin OperatorOptions venue,
            @Mixin Secrets secrets,
            @Option(names = "--account", required = true, paramLabel = "N", description = "The account.") int account,
            @Option(
                            names = "--scopes",
                            split = ",",
                            defaultValue = "read,trade",
                            paramLabel = "read|trade|withdraw",
                            description = "What the key may do (default: ${DEFAULT-VALUE}).")
                    List<Scope> scopes) {
        int bits = scopes.stream().mapToInt(scope -> scope.bit).reduce(0, (left, right) -> left | right);
        MasterKey master = secrets.open(venue);
        return venue.run(
                operator -> register(operator, master, OperatorOptions.account(operator, account).accountId, bits));
    }

    private static Reply register(OperatorClient operator, MasterKey master, int account, int scopes) {
        ApiKey key = new ApiKey(DerivedKeys.newId(), account, scopes);
        String secret = DerivedKeys.secretOf(master, key.keyId());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("client_id", key.keyId());
        fields.put("client_secret", secret);
        return OperatorOptions.submit(
                operator,
                new OperatorCommand.RegisterApiKey(key),
                new Reply("client_id      " + key.keyId() + "\nclient_secret  " + secret, fields));
    }

    @Command(
            name = "revoke",
            description = "Revoke an API key permanently. Its tokens and connections end at every gateway.")
    int revoke(
            @Mixin OperatorOptions venue,
            @Mixin KeyId id,
            @Option(names = "--cancel", description = "Also cancel the account's open orders and pending withdrawals.")
                    boolean cancel) {
        return venue.run(operator -> {
            ApiKey key = id.find(operator);
            revoke(operator, key);
            String text = "key " + key.keyId() + " of account " + key.accountId() + " is revoked";
            if (cancel) {
                text += "; its orders and " + cancelAll(operator, key.accountId())
                        + " pending withdrawals are cancelled";
            }
            return new Reply(text, Map.of("revoked", key.keyId()));
        });
    }

    private static void revoke(OperatorClient operator, ApiKey key) {
        operator.send("key " + key.keyId(), operator.client().registerApiKey(key.revoked()));
        operator.finish();
    }

    /** @return how many withdrawals were returned to the account */
    private static int cancelAll(OperatorClient operator, int account) {
        List<WithdrawalView> pending = operator.venue().payments().waiting().stream()
                .filter(withdrawal -> withdrawal.accountId() == account)
                .toList();
        operator.send("orders", operator.client().massCancel(account, ALL_INSTRUMENTS));
        for (WithdrawalView withdrawal : pending) {
            long number = withdrawal.withdrawalId();
            operator.send("withdrawal " + number, operator.client().settleWithdrawal(account, number, false, 0, ""));
        }
        operator.finish();
        return pending.size();
    }

    @Command(name = "rotate", description = "Revoke an API key and print a new one with the same scopes.")
    int rotate(@Mixin OperatorOptions venue, @Mixin Secrets secrets, @Mixin KeyId id) {
        MasterKey master = secrets.open(venue);
        return venue.run(operator -> {
            ApiKey key = id.find(operator);
            revoke(operator, key);
            return register(operator, master, key.accountId(), key.scopes());
        });
    }

    @Command(name = "list", description = "List API keys, without their secrets.")
    int list(
            @Mixin OperatorOptions venue,
            @Option(names = "--account", paramLabel = "N", description = "Only this account's keys.") Integer account) {
        return venue.run(operator -> {
            if (account != null) {
                OperatorOptions.account(operator, account);
            }
            List<ApiKey> keys = operator.venue().keys().all().stream()
                    .filter(key -> account == null || key.accountId() == account)
                    .toList();
            String text = keys.stream()
                    .map(key -> "%-28s account %-6d %s"
                            .formatted(key.keyId(), key.accountId(), String.join(",", scopes(key))))
                    .collect(Collectors.joining("\n"));
            return new Reply(
                    keys.isEmpty() ? "no keys" : text,
                    keys.stream()
                            .map(key ->
                                    Map.of("client_id", key.keyId(), "account", key.accountId(), "scopes", scopes(key)))
                            .toList());
        });
    }

    private static List<String> scopes(ApiKey key) {
        return Stream.of(Scope.values())
                .filter(scope -> (key.scopes() & scope.bit) != 0)
                .map(scope -> scope.name().toLowerCase(Locale.ROOT))
                .toList();
    }
}
