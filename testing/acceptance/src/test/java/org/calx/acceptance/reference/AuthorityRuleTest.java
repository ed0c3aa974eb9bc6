package org.calx.acceptance.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.acceptance.sdk.DeclaredServices;
import org.calx.gateway.contract.Contract;
import org.calx.gateway.contract.Declarations;
import org.calx.service.method.MethodDeclaration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * No answer hands out more authority than its caller's scope. Each ticket, token, secret and link in a result either states its scope with
 * {@code @Field(needs = ...)}, which the runtime enforces, or is listed here with the access that its method must have.
 */
class AuthorityRuleTest {
    private static final Pattern CREDENTIAL = Pattern.compile(
            "(.*_)?((ticket|token|secret|link|url|uri|password|cookie|credential)s?|env)|(device|backup)_codes?|(signing|private|encrypted)_key");

    /** Each line has an access, and regular expressions for methods and for their fields. */
    private static final String GRANTS = """
        # These give what the method's own scope allows.
        RENT grid.(get_upload_ticket|open_(ssh|job_ssh|terminal|port|volume)) ticket
        RENT grid.(get_endpoints|rotate_endpoint_token|set_endpoint_access) token|link|url|api_url
        PROVIDER grid.create_join_token token
        PROVIDER supervision.issue_grade_credential credential
        MANAGE supervision.issue_credential credential
        MANAGE home.\\w+_targets? secret
        COMPLIANCE supervision.get_chat_ticket ticket
        OPERATOR calx.(create_account_key|get_account_keys)|identity.invite client_secret|token
        # It only reads one job's declared outputs.
        READ|RENT grid.(get_job|delete_outputs) ticket
        # The uploaded bill is read and not kept.
        READ analytics.get_bill_ticket ticket
        # A new key has at most its creator's scopes.
        SIGNED_IN create_api_key|reset_api_key|list_api_keys client_secret
        # These reject API keys, and give a person their own credentials.
        SIGNED_IN identity.(switch_team|start_authenticator|create_backup_codes) client_secret|totp_\\w+|backup_codes
        # The parameters prove who calls: a cluster's secret, a key, a passkey or a mailed link.
        PUBLIC grid.agent_\\w+ ticket|env
        PUBLIC auth \\w+_token
        PUBLIC identity.(accept_\\w+|finish_oidc|poll_login|recover|sign_in\\w*) client_secret|backup_codes
        PUBLIC identity.(get_invitation|get_recovery|wait_for_recovery) totp_\\w+
        PUBLIC identity.claim_venue token|encrypted_key
        # These are of no use until a person signs in.
        PUBLIC identity.start_(login|oidc) device_code|url
        # These are public anyway; a claimed lock's secret is on the chain.
        PUBLIC calx.get_site|identity.get_sign_up_options|grid.get_templates page_url|terms_url|env
        READ|TRADE|WITHDRAW bridge.(get_transfers|claim|lock|withdraw) secret
        # Only the demo has it, whose visitor plays every role.
        TRADE calx.get_demo_roles client_secret|signing_key
        """;

    @Test
    void everyCredentialInAnAnswerHasItsScope(@TempDir Path temp) throws IOException {
        Contract contract = Contract.of(Declarations.names(), DeclaredServices.all(temp));
        List<String> unguarded = new ArrayList<>();
        List<String> guarded = new ArrayList<>();
        for (MethodDeclaration method : contract.methods()) {
            String name = method.name().replaceFirst(".*/", "");
            // The gateway answers its own methods without the services' runtime.
            boolean isOfService = !Declarations.names().contains(method.name());
            credentials(method.result()).forEach(field -> {
                if (isOfService && field.getValue().has("x-needs")) {
                    guarded.add(name + " " + field.getValue().get("x-needs").asString());
                } else {
                    unguarded.add(method.access() + " " + name + " " + field.getKey());
                }
            });
        }
        List<String> grants = GRANTS.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.replaceAll("\\S+", "($0)"))
                .toList();

        assertThat(unguarded)
                .filteredOn(field -> grants.stream().noneMatch(field::matches))
                .isEmpty();
        assertThat(grants).allMatch(grant -> unguarded.stream().anyMatch(field -> field.matches(grant)));
        assertThat(guarded).contains("grid.get_disk RENT", "grid.get_saved_folders RENT");
        assertThat(contract.channels().stream().flatMap(channel -> credentials(channel.message())))
                .as("a channel reaches every key that may read")
                .isEmpty();
    }

    private static Stream<Map.Entry<String, JsonNode>> credentials(JsonNode schema) {
        Stream<Map.Entry<String, JsonNode>> own = schema.path("properties")
                .propertyStream()
                .filter(field -> CREDENTIAL.matcher(field.getKey()).matches())
                .filter(field -> !field.getValue().path("type").toString().matches(".*(integer|number|boolean).*"));
        return Stream.concat(own, schema.valueStream().flatMap(AuthorityRuleTest::credentials));
    }
}
