package org.calx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.app.operate.OperateCommand;
import org.calx.model.Currency;
import org.calx.model.OperatorCommand;
import org.calx.model.Privilege;
import org.calx.venue.CommandJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Holds the core's privileged commands and those of the command line equal. */
class PrivilegedCommandsTest {
    /** The catalogue has a message for each kind of instrument; the command has one field for them. */
    private static final Set<String> LISTINGS =
            Set.of("ListOption", "ListQuarter", "ListYear", "ListSpread", "ListPerpetual");

    /** Privileges that no operator command with default values uses, and the command line for each. */
    private static final Map<Privilege, String> OTHERS = Map.ofEntries(
            Map.entry(Privilege.OPEN_VENUE, "operate apply"),
            Map.entry(Privilege.SET_MARK, "operate mark"),
            Map.entry(Privilege.CLOSE_ACCOUNT, "operate account"),
            Map.entry(Privilege.SET_RISK_ARRAY, "operate mark"),
            Map.entry(Privilege.PULL_KILL_SWITCH, "operate kill-switch"),
            Map.entry(Privilege.LIFT_KILL_SWITCH, "operate kill-switch"),
            Map.entry(Privilege.HALT_MARKET, "operate halt"),
            Map.entry(Privilege.WITHDRAW_PROPOSAL, "operate withdraw"),
            Map.entry(Privilege.COLLECT_DEBTS, "operate apply"),
            Map.entry(Privilege.REQUEST_WITHDRAWAL, "operate apply"),
            Map.entry(Privilege.REGISTER_PARTICIPANT, "operate submit"));

    @Test
    void submitKnowsEveryOperatorMessageOfTheCatalogue() throws IOException {
        List<String> messages = Pattern.compile("<sbe:message name=\"(\\w+)\"[^>]*calx:operator=\"true\"")
                .matcher(Files.readString(Path.of("../common/catalogue/calx.xml")))
                .results()
                .map(found -> found.group(1))
                .filter(name -> !LISTINGS.contains(name))
                .toList();
        assertThat(CommandJson.types().keySet()).containsExactlyInAnyOrderElementsOf(messages);
    }

    @Test
    void everyPrivilegeHasACommandLine() {
        Set<Privilege> covered = EnumSet.copyOf(OTHERS.keySet());
        CommandJson.types()
                .forEach((name, type) ->
                        covered.add(CommandJson.read(name, sample(type)).privilege()));
        assertThat(covered).containsExactlyInAnyOrder(Privilege.values());

        CommandLine operate = new CommandLine(OperateCommand.class);
        assertThat(OTHERS.values())
                .allMatch(line -> operate.getSubcommands().containsKey(line.substring("operate ".length())));
    }

    private static String sample(Type type) {
        return switch (type) {
            case ParameterizedType generic -> generic.getRawType() == List.class ? "[]" : "null";
            case Class<?> array when array.isArray() -> "[]";
            case Class<?> record
            when record.isRecord() ->
                Arrays.stream(record.getRecordComponents())
                        .map(field -> '"' + field.getName() + "\":" + sample(field.getGenericType()))
                        .collect(Collectors.joining(",", "{", "}"));
            case Class<?> choice when choice.isEnum() -> "\"" + choice.getEnumConstants()[0] + '"';
            default -> type == String.class ? "\"x\"" : type == boolean.class ? "false" : "1";
        };
    }

    @Test
    void readsExactValues() {
        assertThat(CommandJson.read("Withdraw", """
                {"accountId": 7, "currency": "EUR", "amountMicros": 9007199254740993}"""))
                .isEqualTo(new OperatorCommand.Withdraw(7, Currency.EUR, 9_007_199_254_740_993L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"accountId\": 7, \"currency\": \"USD\"}",
                "{\"accountId\": 7, \"currency\": \"USD\", \"amountMicros\": 1.5}",
                "{\"accountId\": 7, \"currency\": \"USD\", \"amountMicros\": 1, \"amountMicros\": 2}",
                "{\"accountId\": 7, \"currency\": null, \"amountMicros\": 1}",
                "{\"accountId\": 7, \"currency\": 1, \"amountMicros\": 1}",
                "{\"accountId\": 7, \"currency\": \"USD\", \"amountMicros\": 1, \"to\": 2}",
                "null",
                "[",
                ""
            })
    void rejectsAnythingButTheExactFields(String json) {
        assertThatThrownBy(() -> CommandJson.read("Withdraw", json))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("\"amountMicros\": long");
    }
}
