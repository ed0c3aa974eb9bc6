package org.calx.identity;

import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.query;

import java.util.List;
import java.util.Optional;
import org.calx.identity.Confirmations.Quota;
import org.calx.identity.Letters.Language;
import org.calx.model.PaymentReference;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Access;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.service.method.ServiceErrors;
import org.calx.service.store.Transaction;

/** A stranger's way in: a mailed link, then the terms and an account. The link's token then serves as an ordinary invitation. */
final class SignUps {
    private static final String TOKEN = "From the link in the mail.";
    private static final String TERMS_URL = "https://venue.example/terms";

    private final Context context;

    private final Enrolments enrolments;
    private final AccountRows rows;
    private final Confirmations confirmations;
    private final SelfService settings;

    record SignUpOptions(
            @Field("Whether strangers can sign up.") boolean open,
            @Field("Where the terms are.") Optional<String> termsUrl,

            @Field("Their version, which `confirm_email` must name.")
            Optional<String> termsVersion) {}

    record SignUp(
            @Field(value = "The address, which becomes the user's name.", min = 1, max = 140)
            String email,

            @Field(value = "The language of the mail.", byDefault = "en")
            Language language) {}

    record Link(@Field(value = TOKEN, max = 128) String token) {}

    record Confirmable(
            @Field("The address that the link was sent to.") String email,

            @Field("The name of the account to join; absent if one is yet to be opened.")
            Optional<String> accountName,

            @Field("Whether the address has a sign-in already, which then serves this account too.")
            boolean hasSignIn) {}

    record Confirmation(
            @Field(value = TOKEN, max = 128) String token,

            @Field(value = "The version of the terms that the user accepts; needed if the venue has terms.", max = 64)
            Optional<String> termsVersion,

            @Field(value = "A new account's name: the organisation's or the person's.", min = 1, max = 140)
            Optional<String> name,

            @Field(value = "Whether a new account also sells GPUs.", byDefault = "false")
            boolean provides) {}

    record Confirmed(
            @Field(
                    "The user's account. A new one opens at the first sign-in, under another number if this one is taken by then.")
            int accountId,

            @Field("The user's number.") int userId) {}

    record PayIn(
            @Field("What the transfer must quote.") String reference,

            @Field("The venue's bank accounts; empty if it publishes none.")
            List<SelfService.Bank> banks) {}

    record Consent(
            @Field("The user, who may since have been removed.")
            int userId,

            @Field("The user's account.") int accountId,
            @Field("The version of the terms.") String termsVersion,

            @Field(value = "When they were accepted.", unit = "ms since 1970-01-01")
            long acceptedAt) {}

    SignUps(Context context, Enrolments enrolments, Confirmations confirmations) {
        this.context = context;
        this.enrolments = enrolments;
        rows = new AccountRows(context);
        this.confirmations = confirmations;
        settings = context.settings.selfService();
    }

    void declare(ServiceApi api) {
        ServiceMethods<Transaction> methods = new ServiceMethods<>(context.runtime, api, context.runtime::transact);
        methods.inMemory(
                query(
                        "get_sign_up_options",
                        Access.PUBLIC,
                        "Says whether strangers can sign up, and on which terms.",
                        new NoParams(),
                        new SignUpOptions(true, Optional.of(TERMS_URL), Optional.of("2027-01"))),
                (_, _) -> new SignUpOptions(
                        settings.signUp().isPresent(),
                        settings.signUp().map(SelfService.SignUp::termsUrl),
                        settings.signUp().map(SelfService.SignUp::termsVersion)));
        methods.blocking(
                command(
                                "sign_up",
                                Access.PUBLIC,
                                "Mails a link that opens an account. The answer is the same for a known address.",
                                new SignUp("ada@example.com", Language.EN),
                                "ok")
                        .errors(Errors.NOT_OFFERED, Errors.MAIL_FAILED, ServiceErrors.LIMIT_REACHED),
                this::signUp);
        methods.stored(
                query(
                                "get_confirmation",
                                Access.PUBLIC,
                                "Shows what a mailed link is for.",
                                new Link("5be0…"),
                                new Confirmable("ada@example.com", Optional.empty(), false))
                        .errors(Errors.INVITATION_INVALID, Errors.CONFLICT),
                (transaction, _, link) ->
                        enrolments.describe(transaction, confirmations.byToken(transaction, link.token())));
        methods.blocking(
                command(
                                "confirm_email",
                                Access.PUBLIC,
                                "Accepts the terms, and opens or joins the account. Someone without a sign-in then uses the same token with `accept_invitation`.",
                                new Confirmation(
                                        "5be0…", Optional.of("2027-01"), Optional.of("Example Labs Ltd"), false),
                                new Confirmed(12, 7))
                        .errors(
                                Errors.INVITATION_INVALID,
                                Errors.NOT_OFFERED,
                                Errors.CONFLICT,
                                ServiceErrors.LIMIT_REACHED),
                (_, request) -> enrolments.confirm(
                        transaction -> confirmations.byToken(transaction, request.token()), request));
        declareAfterwards(methods);
    }

    private void declareAfterwards(ServiceMethods<Transaction> methods) {
        SelfService.Bank bank =
                new SelfService.Bank("EUR", "Example Clearing Ltd", "DE02120300000000202051", Optional.empty());
        methods.inMemory(
                query(
                        "get_pay_in",
                        Access.READ,
                        "Says how to pay money into the account.",
                        new NoParams(),
                        new PayIn(PaymentReference.ofDeposit(1), List.of(bank))),
                (caller, _) -> new PayIn(
                        context.runtime.venue().venue().depositReference(caller.accountId()), settings.banks()));
        methods.inMemory(
                list(
                        "get_consents",
                        Access.OPERATOR,
                        "Lists which terms an account's users have accepted.",
                        new Customers.AccountId(12),
                        new Consent(7, 12, "2027-01", 1_798_761_600_000L)),
                Context.forOperators((_, account) -> context.runtime.transact(transaction -> transaction.query(
                        "SELECT * FROM consent WHERE account = ? ORDER BY person",
                        row -> new Consent(row.getInt(1), row.getInt(2), row.getString(3), row.getLong(4)),
                        account.accountId()))));
    }

    private String signUp(Caller caller, SignUp request) {
        SelfService.SignUp rules = settings.requireSignUp();
        String email = Confirmations.email(request.email());
        Quota ofClient = new Quota(
                "from " + Confirmations.network(caller.address()),
                rules.maxPerClient(),
                Confirmations.HOUR,
                "from your network (sign-up.max-per-client = " + rules.maxPerClient() + ")");
        Quota ofVenue = new Quota(
                "sign-ups",
                rules.maxPerDay(),
                Confirmations.DAY,
                "at this venue (sign-up.max-per-day = " + rules.maxPerDay() + ")");
        return context.transactAndWait(transaction -> {
            rows.requireRoomForSignUp();
            confirmations.count(transaction, email, ofClient, ofVenue);
            rows.chargeSignUpStep();
            confirmations.begin(
                    transaction, email, request.language(), Optional.empty(), List.of(Role.ADMIN), Optional.empty());
            return "ok";
        });
    }
}
