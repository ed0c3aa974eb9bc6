package org.calx.app.operate;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.calx.api.client.CommandOutcome;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.ProtocolVersion;
import org.calx.operations.OperatorError;
import org.calx.operations.manual.OperatorClient;
import org.calx.operations.manual.OrderWords;
import org.calx.view.Detail;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** What the commands about members, exercise, close-outs and delivery have in common: the venue, and who reads the answer. */
final class ClearingOptions {
    @ArgGroup(exclusive = true)
    private VenueOptions given;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** Sends one command. @param words what is done by it @return the exit code */
    int send(String about, String words, Function<OperatorClient, CompletableFuture<CommandOutcome>> command) {
        return OneOrder.send(given, about, new OrderOutput(words, json), operator -> command.apply(checked(operator)));
    }

    /** Prints rows, a line each or as one JSON array, once the commands that were sent for them are done. @return the exit code */
    int print(Function<OperatorClient, List<?>> work) {
        try (VenueConnection connection =
                VenueConnection.open(VenueOptions.orStandard(given).operator(), Detail.ACCOUNTS)) {
            OperatorClient operator = checked(connection.operator());
            List<?> rows = work.apply(operator);
            operator.finish();
            OrderWords words = new OrderWords(operator.venue());
            if (json) {
                System.out.println(JsonMapper.shared().writeValueAsString(rows));
            } else if (rows.isEmpty()) {
                System.out.println("none");
            } else {
                rows.forEach(row -> System.out.println(row instanceof Record values ? words.values(values) : row));
            }
            return ExitCode.OK;
        }
    }

    /** An earlier venue might not even answer. */
    static OperatorClient checked(OperatorClient operator) {
        checked(operator.venue());
        return operator;
    }

    static VenueMirror checked(VenueMirror venue) {
        return checked(venue, ProtocolVersion.MEMBERS_AND_DELIVERY);
    }

    static VenueMirror checked(VenueMirror venue, ProtocolVersion since) {
        int version = venue.venue().protocolVersion();
        int needed = since.number();
        if (version < needed) {
            throw new OperatorError(
                    OperatorError.Kind.FAILED,
                    "the venue is at protocol version " + version + ", and this needs " + needed);
        }
        return venue;
    }

    static InstrumentView instrument(OperatorClient operator, String symbol) {
        return operator.venue()
                .listings()
                .bySymbol(symbol)
                .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "there is no instrument " + symbol));
    }

    static int instrumentId(OperatorClient operator, String symbol) {
        return instrument(operator, symbol).spec.instrumentId();
    }
}
