package org.calx.acceptance.simulator.venue.people;

import java.util.List;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Caller;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/** A program logs in with a new key and refreshes its token. Both tokens must end with the login or with the key. */
@NullMarked
record Tokens(World world, AuthorityCheck authority) {
    private static final String AUTH = "public/auth";
    private static final String REFRESH = "'grant_type': 'refresh_token', 'refresh_token': %s";
    private static final String TOKEN = "'access_token': %s";

    void use(Turn turn) {
        Caller program = world.stranger();
        JsonNode key = turn.call("private/create_api_key", "'max_scope': 'account:read_write'");
        JsonNode first = program.call(
                AUTH,
                "'grant_type': 'client_credentials', 'client_id': %s, 'client_secret': %s, 'scope': 'account:read'",
                key.get("client_id"),
                key.get("client_secret"));
        JsonNode refreshed = program.call(AUTH, REFRESH, first.get("refresh_token"));
        JsonNode token = refreshed.get("access_token");
        Call read = program.attempt("private/get_positions", TOKEN, token);
        if (world.tally().judgesUnless("token-rejected", !world.incidents().isHealthy()) && !read.isOk()) {
            world.violate(Promise.ANSWER_IS_FINAL, "token-rejected", "a new token does not work: " + read);
        }
        authority.mustReject("a refresh token works twice", program, AUTH, REFRESH, first.get("refresh_token"));
        authority.mustReject(
                "a refresh widens a token's scope",
                program,
                "private/create_api_key",
                TOKEN + ", 'max_scope': 'account:read'",
                token);

        if (turn.chance(0.5)) {
            program.call("private/logout", TOKEN, token);
        } else {
            turn.call("private/remove_api_key", "'id': %s", key.get("client_id"));
        }
        authority.mustReject("an ended login is refreshed", program, AUTH, REFRESH, refreshed.get("refresh_token"));
        for (JsonNode ended : List.of(first.get("access_token"), token)) {
            authority.mustReject("an ended login's token works", program, "private/get_positions", TOKEN, ended);
        }
    }
}
