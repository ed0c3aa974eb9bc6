package org.calx.finance;

import static org.calx.finance.Examples.NONE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.api.internal.env.Environment;
import org.calx.finance.api.Common.Id;
import org.calx.finance.credit.Liens;
import org.calx.finance.credit.Titles;
import org.calx.finance.internal.ledger.LedgerApi.LedgerRecord;
import org.calx.finance.internal.ledger.LedgerApi.LoanLien;
import org.calx.finance.internal.ledger.LedgerApi.RetireTitle;
import org.calx.finance.internal.ledger.Verdicts;
import org.calx.finance.state.Books;
import org.calx.service.Problem;
import org.calx.service.internal.facts.LedgerFacts;
import org.calx.service.internal.facts.LedgerFacts.Changes;
import org.calx.service.internal.facts.LedgerFacts.Register;
import org.calx.service.internal.facts.LedgerFacts.Report;
import org.calx.service.internal.facts.LedgerFacts.Status;
import org.calx.service.internal.facts.LedgerFacts.Verdict;
import org.calx.service.method.Access;
import org.calx.service.method.ServiceApi;

/** Gives the service {@code consortium} the register of titles whenever it has changed, and takes the ledger's verdicts. */
final class LedgerLink {
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    final Verdicts verdicts;

    private final FinanceService service;

    /** Of the last export; null if the titles may have changed since. */
    private String version;

    private long askedS;

    LedgerLink(FinanceService service, boolean isOn) {
        this.service = service;
        verdicts = new Verdicts(isOn);
    }

    void declare(ServiceApi api, Methods methods) {
        LedgerFacts.TITLE_REGISTER.serve(api, this::answer);
        LedgerRecord example =
                LedgerRecord.of(1, new Verdict("", Status.RECORDED, Optional.empty(), 0), Optional.of("5d".repeat(32)));
        methods.query(
                Access.READ,
                "get_lien",
                "Returns whether the consortium's ledger has a loan's lien.",
                new Id(1),
                new LoanLien(Optional.of(example)),
                (books, account, loan) -> new Liens(books).ofLoan(account, loan.id()));
        methods.list(
                Access.READ,
                "get_title_records",
                "Lists whether the consortium's ledger has each of the account's titles; empty without a consortium.",
                NONE,
                example,
                (books, account, _) -> new Liens(books).ofTitles(account));
        methods.query(
                Access.WITHDRAW,
                "retire_title",
                "Gives up an unpledged title, so that its GPUs can be registered at another venue.",
                new RetireTitle(1),
                "ok",
                (books, account, request) -> {
                    new Titles(books).retire(account, request.titleId());
                    service.gridLink.ifPresent(link -> link.refresh(books));
                    return "ok";
                });
    }

    /** Forgets the verdicts, which another process may have outdated. */
    void reset() {
        verdicts.retain(Set.of());
        askedS = service.realS();
        onChange();
    }

    void onChange() {
        version = null;
    }

    /** Once a minute. The view of certifications may lag the event that has changed one, so the bonds are assigned again. */
    void advance(Books books) {
        if (verdicts.isOn()) {
            new Titles(books).limitCertifications();
            onChange();
        }
    }

    private Changes answer(Report report) {
        askedS = service.realS();
        if (!verdicts.isOn()) {
            return new Changes("", Optional.of(Register.EMPTY));
        }
        if (report.version().equals(version)
                && report.verdicts().isEmpty()
                && report.done().isEmpty()) {
            return new Changes(version, Optional.empty());
        }
        report.verdicts().forEach(verdicts::put);
        Register register = service.transact(books -> {
            report.done().forEach(new Liens(books)::finish);
            return new Liens(books).export();
        });
        version = Environment.randomUuid().toString();
        return new Changes(version, Optional.of(register));
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        if (verdicts.isOn()) {
            service.transact(books -> new Liens(books).conflicts())
                    .forEach(text -> problems.add(new Problem(Problem.Kind.DECISION_NEEDED, text)));
            if (service.realS() - askedS > MAX_SILENCE.toSeconds()) {
                problems.add(new Problem(
                        Problem.Kind.HALTED, "the service consortium does not run, so new titles and pledges wait"));
            }
        }
        return problems;
    }
}
