package org.calx.gateway.rpc;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.calx.api.client.ExchangeClient;
import org.calx.gateway.auth.Authenticator;
import org.calx.gateway.auth.Identity;
import org.calx.gateway.channel.ChannelHub;
import org.calx.gateway.guard.Guards;
import org.calx.gateway.loop.ExchangeLoop;
import org.calx.gateway.shape.OperatorNotes;
import org.calx.gateway.shape.ProcessState;
import org.calx.view.AccountView;
import org.calx.view.Listings;
import org.calx.view.VenueMirror;
import tools.jackson.databind.JsonNode;

/** What methods work with. @param processes how members and gateways do; may wait for them, for seconds */
public record RpcContext(
        ExchangeLoop loop,
        ExchangeClient client,
        VenueMirror mirror,
        ChannelHub hub,
        Guards guards,
        Authenticator authenticator,
        OperatorNotes notes,
        Supplier<List<ProcessState>> processes) {

    /** Sends a command for a call, now: it ends with the call's deadline and with its key. */
    ExchangeClient clientFor(Call call) {
        return clientFor(call, "");
    }

    /** The same for a command that its account may repeat by a request id. */
    ExchangeClient clientFor(Call call, String requestId) {
        return client.within(call.remainingNs(), call.identity().keyId(), requestId);
    }

    /** The same on an operator's authority, which no API key of the connection bounds. */
    ExchangeClient operatorClientFor(Call call) {
        return client.within(call.remainingNs(), "", "");
    }

    /** Markets, products and instruments; may be read by any thread. */
    Listings listings() {
        return mirror.listings();
    }

    /** With which grace connections that sign in for an account are guarded by themselves, if they are. */
    OptionalLong graceNs(int accountId) {
        return mirror.accounts().disconnectGraceNs(accountId);
    }

    /** Reads the views on the loop's thread. */
    <T extends JsonNode> CompletionStage<T> read(Supplier<T> question) {
        return loop.ask(question);
    }

    /** Reads an account on the loop's thread. */
    <T extends JsonNode> CompletionStage<T> readAccount(Identity identity, Function<AccountView, T> question) {
        return loop.ask(() -> question.apply(account(identity)));
    }

    /** The account that somebody acts for. Called on the loop's thread. */
    AccountView account(Identity identity) {
        return mirror.accounts()
                .find(identity.accountId())
                .orElseThrow(() -> new RpcException(ErrorCode.NOT_FOUND, "the key's account does not exist"));
    }
}
