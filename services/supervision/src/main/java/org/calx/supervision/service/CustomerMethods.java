package org.calx.supervision.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.calx.api.internal.hash.Hashes;
import org.calx.model.AccountStatus;
import org.calx.model.Rating;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Access;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.NoParams;
import org.calx.service.store.Transaction;
import org.calx.supervision.credit.Scorecard;
import org.calx.supervision.credit.Statement;
import org.calx.supervision.customer.AccountRules;
import org.calx.supervision.customer.Application;

/** The API of onboarding, ratings and erasure. */
final class CustomerMethods {
    private static final ApiError BAD_SIGNATURE =
            new ApiError(34_004, "bad_signature", "The signature is wrong, or the venue has no KYC vendor.");
    private static final int PAGE = 100;

    record Submit(
            @Field("The application.") Application application,

            @Field(value = "The postal address in Latin letters, for screening.", min = 1, max = 300)
            Optional<String> address) {}

    record Upload(
            @Field("What it is.") Customers.DocumentKind kind,

            @Field(value = "A part of the file, in base64.", min = 1, max = 64_000)
            String content,

            @Field(
                    value = "Where the part starts in the file; 0 replaces the document.",
                    unit = "bytes",
                    min = 0,
                    max = 2_000_000,
                    byDefault = "0")
            int offset) {}

    record Standing(
            @Field("The application, if there is one.") Optional<Customers.Customer> customer,
            @Field("What the account may do.") AccountStatus status,

            @Field("The rules behind each warning or sanction.")
            List<String> warnings) {}

    record Page(
            @Field("Only applications in this state.") Optional<Customers.State> state,
            @Field("From the last page.") Optional<String> continuation) {}

    record CustomerList(
            @Field("By account.") List<Customers.Customer> customers,
            @Field("For the next page.") Optional<String> continuation) {}

    record Download(
            @Field("The account.") int accountId,
            @Field("The document.") Customers.DocumentKind kind,

            @Field("A decided revision, for the document as it was then.")
            Optional<Integer> revision) {}

    record Decision(
            @Field("The account.") int accountId,
            @Field("The revision that was reviewed.") int revision,
            @Field("The new state.") Customers.State state,

            @Field(value = "Why; the customer sees it.", max = 1_000)
            String reason) {}

    record VendorDecision(
            @Field("The account.") int accountId,
            @Field("The revision that was reviewed.") int revision,
            @Field("The new state.") Customers.State state,

            @Field(value = "Why; the customer sees it.", max = 1_000)
            String reason,

            @Field(value = "HMAC-SHA256 in hex of the four values above, joined by newlines.", max = 64)
            String signature) {}

    record Figures(
            @Field("The account.") int accountId,

            @Field("Items of the yearly statement, by name.")
            Map<String, BigDecimal> statement) {}

    record AccountId(@Field("The account.") int accountId) {}

    record RatingProposed(int accountId, Rating rating, String officer) {}

    private static final Application APPLICATION = new Application(
            "Jane Doe",
            false,
            "DE",
            Optional.empty(),
            Optional.of(LocalDate.of(1980, 1, 31)),
            Optional.of("C01X00T47"),
            List.of(),
            List.of("DE89370400440532013000"),
            true,
            3,
            true);
    private static final Customers.Customer CUSTOMER =
            new Customers.Customer(12, Customers.State.SUBMITTED, 1, APPLICATION, List.of(), "");

    private final Desk desk;
    private final Customers customers;

    CustomerMethods(Desk desk, Customers customers) {
        this.desk = desk;
        this.customers = customers;
        forCustomers();
        forCompletion();
        forStaff();
        history();
    }

    private void forCustomers() {
        ServiceMethods<Transaction> methods = desk.methods();
        methods.stored(
                ServiceMethods.command(
                                "submit_application", Access.MANAGE, "Submits or replaces the account's application.")
                        .params(Submit.class)
                        .returns(Customers.Customer.class)
                        .example(new Submit(APPLICATION, Optional.empty()), CUSTOMER),
                (t, caller, p) -> {
                    p.address.ifPresent(address -> CustomerAddresses.add(t, caller.accountId(), address));
                    return customers.submit(t, caller.accountId(), p.application);
                });
        methods.stored(
                ServiceMethods.command("add_document", Access.MANAGE, "Adds or replaces a document of the application.")
                        .params(Upload.class)
                        .returns(Customers.Customer.class)
                        .errors(Cases.NOT_FOUND)
                        .example(new Upload(Customers.DocumentKind.IDENTITY, "JVBERi0=", 0), CUSTOMER),
                (t, caller, p) -> customers.addDocument(t, caller.accountId(), p.kind, p.offset, decode(p.content)));
        methods.stored(
                ServiceMethods.query(
                                "get_standing", Access.READ, "Returns the account's application, status and warnings.")
                        .returns(Standing.class)
                        .example(new NoParams(), new Standing(Optional.of(CUSTOMER), AccountStatus.ACTIVE, List.of())),
                (t, caller, p) -> new Standing(
                        Customers.find(t, caller.accountId()).filter(own -> caller.has(Access.MANAGE)),
                        Enforcement.statusOf(t, caller.accountId()),
                        Cases.query(
                                        t,
                                        "subject = ? AND action IN ('WARN', 'RESTRICT', 'SUSPEND') ORDER BY id",
                                        Cases.groupOf(t, caller.accountId()))
                                .stream()
                                .map(each -> each.action().orElseThrow().name().toLowerCase(Locale.ROOT) + ": "
                                        + String.join(
                                                ", ",
                                                each.rules().stream()
                                                        .filter(rule -> !AccountRules.CONFIDENTIAL.contains(rule))
                                                        .toList()))
                                .toList()));
        methods.stored(
                ServiceMethods.command(
                                "kyc_decision",
                                Access.PUBLIC,
                                "The webhook by which an outside KYC vendor decides an application.")
                        .params(VendorDecision.class)
                        .errors(BAD_SIGNATURE, Cases.NOT_FOUND, Cases.WRONG_STATE)
                        .example(new VendorDecision(12, 1, Customers.State.APPROVED, "", "5d41…"), "ok"),
                (t, caller, p) -> {
                    requireSignature(p);
                    customers.decide(t, p.accountId, p.revision, p.state, p.reason, Customers.VENDOR, true);
                    return "ok";
                });
    }

    private void forCompletion() {
        desk.methods()
                .stored(
                        ServiceMethods.command(
                                        "complete_application",
                                        Access.MANAGE,
                                        "Says that the documents are complete. The venue's rules may then approve the application at once.")
                                .returns(Customers.Customer.class)
                                .errors(Cases.NOT_FOUND)
                                .example(new NoParams(), CUSTOMER),
                        (t, caller, _) -> desk.settings().autoApproval().apply(t, customers, caller.accountId()));
    }

    private void forStaff() {
        ServiceMethods<Transaction> methods = desk.methods();
        methods.stored(
                ServiceMethods.query("get_customers", Access.REGULATOR, "Lists applications.")
                        .params(Page.class)
                        .returns(CustomerList.class)
                        .example(
                                new Page(Optional.empty(), Optional.empty()),
                                new CustomerList(List.of(CUSTOMER), Optional.empty())),
                this::list);
        methods.stored(
                ServiceMethods.query("get_document", Access.REGULATOR, "Returns a customer's document in base64.")
                        .params(Download.class)
                        .errors(Cases.NOT_FOUND)
                        .example(new Download(12, Customers.DocumentKind.IDENTITY, Optional.empty()), "JVBERi0="),
                (t, caller, p) -> (p.revision.isEmpty()
                                ? Customers.document(t, p.accountId, p.kind)
                                : Identities.document(t, p.accountId, p.revision.get(), p.kind))
                        .map(Base64.getEncoder()::encodeToString)
                        .filter(found -> desk.sees(t, caller, p.accountId))
                        .orElseThrow(() -> Cases.NOT_FOUND.because("no such document")));
        methods.stored(
                ServiceMethods.command(
                                "decide_application",
                                Access.COMPLIANCE,
                                "Approves or rejects an application, or asks for more.")
                        .params(Decision.class)
                        .returns(Customers.Customer.class)
                        .errors(Cases.NOT_FOUND, Cases.WRONG_STATE)
                        .example(new Decision(12, 1, Customers.State.APPROVED, ""), CUSTOMER),
                (t, caller, p) ->
                        customers.decide(t, p.accountId, p.revision, p.state, p.reason, caller.name(), false));
        methods.stored(
                ServiceMethods.command(
                                "rate_customer",
                                Access.COMPLIANCE,
                                "Proposes a credit rating from a statement and the account's conduct.")
                        .params(Figures.class)
                        .returns(Scorecard.Assessment.class)
                        .example(
                                new Figures(12, Map.of("total_assets", BigDecimal.TEN)),
                                new Scorecard.Assessment(
                                        Rating.C, new BigDecimal("0.05"), List.of("most ratios are missing"))),
                this::rate);
    }

    private void history() {
        ServiceMethods<Transaction> methods = desk.methods();
        methods.stored(
                ServiceMethods.query(
                                "get_customer_history",
                                Access.REGULATOR,
                                "Lists an account's applications and the decisions on them, oldest first.")
                        .params(AccountId.class)
                        .returnsList(Identities.Version.class)
                        .example(
                                new AccountId(12),
                                List.of(new Identities.Version(
                                        1,
                                        Customers.State.APPROVED,
                                        1_798_000_000_000L,
                                        "person:3",
                                        APPLICATION,
                                        List.of()))),
                (t, caller, p) -> desk.sees(t, caller, p.accountId) ? Identities.history(t, p.accountId) : List.of());
        methods.inMemory(
                ServiceMethods.command(
                                "erase_customer",
                                Access.COMPLIANCE,
                                "Erases a closed account's personal data from supervision; proofs and reports stay valid.")
                        .params(AccountId.class)
                        .errors(Cases.WRONG_STATE)
                        .example(new AccountId(12), "ok"),
                (caller, p) -> {
                    new Departures(desk).eraseAtRequest(p.accountId, caller.name());
                    return "ok";
                });
    }

    private CustomerList list(Transaction transaction, Caller caller, Page page) {
        List<Integer> accounts = transaction.query(
                "SELECT account FROM customer WHERE account > ? AND state LIKE ? ORDER BY account LIMIT " + PAGE,
                row -> row.getInt(1),
                Desk.parseId(page.continuation.orElse(""), 0),
                page.state.map(Enum::name).orElse("%"));
        return new CustomerList(
                accounts.stream()
                        .filter(account -> desk.sees(transaction, caller, account))
                        .map(account -> Customers.require(transaction, account))
                        .toList(),
                accounts.size() < PAGE ? Optional.empty() : Optional.of("" + accounts.getLast()));
    }

    private Scorecard.Assessment rate(Transaction transaction, Caller caller, Figures figures) {
        if (!Statement.ITEMS.containsAll(figures.statement.keySet())) {
            throw ApiException.invalid("statement", "its items are " + String.join(", ", Statement.ITEMS));
        }
        long sinceNs = desk.journal().nowNs() - Duration.ofDays(365).toNanos();
        ToLongFunction<String> count = kind -> transaction.number(
                "SELECT COUNT(*) FROM misconduct WHERE account = ? AND kind = ? AND time_ns >= ?",
                figures.accountId,
                kind,
                sinceNs);
        long upheld = transaction.number(
                "SELECT COUNT(*) FROM investigation WHERE subject = ? AND action <> 'DISMISS' AND opened_ns >= ?",
                Cases.groupOf(transaction, figures.accountId),
                sinceNs);
        Statement statement = new Statement(figures.statement.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, item -> item.getValue().doubleValue())));
        Scorecard.Assessment result = Scorecard.builtIn()
                .assess(
                        statement.ratios(),
                        new Scorecard.Conduct(
                                count.applyAsLong(Payments.MARGIN_CALL),
                                count.applyAsLong(Payments.LIQUIDATION),
                                upheld));
        desk.journal().record(transaction, new RatingProposed(figures.accountId, result.rating(), caller.name()));
        return result;
    }

    /** The revision makes a captured call useless for any later application. */
    private void requireSignature(VendorDecision p) {
        String secret =
                desk.settings().kycSecret().orElseThrow(() -> BAD_SIGNATURE.because("kyc-secret-file is not set"));
        String signed =
                p.accountId + "\n" + p.revision + "\n" + p.state.name().toLowerCase(Locale.ROOT) + "\n" + p.reason;
        if (!MessageDigest.isEqual(
                Hashes.hmacHex(secret, signed).getBytes(UTF_8),
                p.signature.toLowerCase(Locale.ROOT).getBytes(UTF_8))) {
            throw BAD_SIGNATURE.because("the signature does not match");
        }
    }

    private static byte[] decode(String content) {
        try {
            return Base64.getDecoder().decode(content);
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("content", "is not base64: " + e.getMessage());
        }
    }
}
