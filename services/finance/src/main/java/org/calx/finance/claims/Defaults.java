package org.calx.finance.claims;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.finance.api.Lending.LoanState;
import org.calx.finance.claims.standing.ClaimsApi.ClaimKind;
import org.calx.finance.claims.standing.ClaimsApi.DefaultStage;
import org.calx.finance.claims.standing.ClaimsApi.DefaultView;
import org.calx.finance.claims.standing.ClaimsApi.EstateClaim;
import org.calx.finance.claims.standing.Commitments;
import org.calx.finance.claims.standing.DefaultCase;
import org.calx.finance.claims.standing.Standing;
import org.calx.finance.credit.Facility;
import org.calx.finance.credit.Foreclosure;
import org.calx.finance.delivery.Receivable;
import org.calx.finance.delivery.Receivables;
import org.calx.finance.state.Books;
import org.calx.finance.state.Money;
import org.calx.finance.units.lending.LoanSettlement;
import org.calx.finance.units.lending.UnitLoan;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.service.Problem;
import org.calx.service.account.Notice;
import org.calx.service.account.Notices;
import org.calx.service.facts.EstateFacts.Owed;

/** Makes a default anywhere one default: opens its case, notifies all creditors of each stage, and says what the operator must decide. */
public record Defaults(Books books) {
    /** After so many auction periods, the operator decides whether to wait longer for a bid. */
    private static final int MAX_AUCTIONS = 4;

    private static final int MAX_LISTED = 200;

    /** Opens the cases that are due, and takes each open one a step further. */
    public void advance(boolean hasGrid) {
        Map<Integer, ClaimKind> unpaid = unpaid();
        Map<Integer, ClaimKind> causes = new TreeMap<>(unpaid);
        books.open(Commitments.class).stream()
                .filter(each -> each.report.brokeContract() && !each.report.closedOut())
                .forEach(each -> causes.putIfAbsent(each.accountId, ClaimKind.CONTRACTED_HOURS));
        for (Currency currency : Currency.values()) {
            books.venue.accounts().all().stream()
                    .filter(account -> account.coverMicros(currency) < 0)
                    .forEach(account -> causes.putIfAbsent(account.accountId, ClaimKind.CLEARING));
        }
        Set<Integer> accountIds = new TreeSet<>(causes.keySet());
        books.venue.obligations().declaredDefaults().forEach(row -> accountIds.add(row.accountId()));
        books.open(DefaultCase.class).forEach(open -> accountIds.add(open.accountId));
        for (int accountId : accountIds) {
            DefaultCase open = DefaultCase.of(books, accountId).orElseGet(() -> {
                DefaultCase first = new DefaultCase();
                first.cause = causes.get(accountId);
                first.sinceS = books.nowS;
                return books.add(first, accountId);
            });
            open.isUnpaid = unpaid.containsKey(accountId);
            advance(open, causes.containsKey(accountId), hasGrid);
            notifyCreditors(open);
        }
    }

    /** The accounts that have failed to pay outside the clearing house. */
    private Map<Integer, ClaimKind> unpaid() {
        Map<Integer, ClaimKind> found = new TreeMap<>();
        books.open(Receivable.class).stream()
                .filter(sale -> sale.overdueS != 0 && books.nowS >= sale.overdueS + Books.DAY_S)
                .forEach(sale -> found.put(sale.accountId, ClaimKind.SOLD_RENT));
        books.open(Commitments.class).stream()
                .filter(each -> !each.report.closedOut()
                        && each.report.debts().stream().mapToLong(Owed::micros).sum() >= Standing.MIN_DEFAULT_MICROS)
                .forEach(each -> found.put(each.accountId, ClaimKind.DAMAGES));
        books.open(UnitLoan.class).stream()
                .filter(loan -> loan.isOwing() && loan.isDue(books.nowS))
                .forEach(loan -> found.put(loan.accountId, ClaimKind.UNIT_LOAN));
        found.keySet().removeIf(accountId -> Standing.isExcused(books, accountId));
        books.open(Facility.class).stream()
                .filter(loan -> loan.state == LoanState.DEFAULTED && !loan.isDischarged)
                .forEach(loan -> found.put(loan.accountId, ClaimKind.LOAN));
        return found;
    }

    private void advance(DefaultCase open, boolean hasCause, boolean hasGrid) {
        Creditors creditors = new Creditors(books, open);
        if (Standing.isDeclared(books, open.accountId)) {
            move(open, DefaultStage.DECLARED);
            creditors.refresh();
            new Estate(books, open).advance(hasGrid);
        } else if (open.stage == DefaultStage.DECLARED) {
            if (creditors.hasFrozenClaim()) {
                return;
            }
            creditors.loans().forEach(new Foreclosure(books)::discharge);
            if (open.unpaidMicros() > 0) {
                creditors.sales().forEach(new Receivables(books)::discharge);
                creditors.unitLoans().forEach(loan -> new LoanSettlement(books, loan).writeOff());
            }
            open.waitingFor = List.of();
            move(open, DefaultStage.ENDED);
        } else {
            creditors.refresh();
            if (!hasCause) {
                endUndeclared(open);
            }
        }
    }

    /** An auction has ended it with a loss, or it is cured. */
    private void endUndeclared(DefaultCase open) {
        move(open, DefaultStage.CURED);
        for (DefaultCase.Debt debt : open.debts) {
            if (debt.kind == ClaimKind.LOAN
                    && books.get(Facility.class, debt.documentId) instanceof Facility loan
                    && loan.state == LoanState.FORECLOSED) {
                Creditors.recordWriteOff(debt, loan);
                move(open, DefaultStage.ENDED);
            }
        }
    }

    private void move(DefaultCase open, DefaultStage stage) {
        open.sinceS = open.stage == stage ? open.sinceS : books.nowS;
        open.stage = stage;
    }

    private void notifyCreditors(DefaultCase open) {
        Set<Integer> parties = new Creditors(books, open).accountIds();
        parties.addAll(open.notified.keySet());
        // A margin call already says so to an account that owes only the clearing house.
        if (!parties.isEmpty() || open.stage == DefaultStage.DECLARED) {
            parties.add(open.accountId);
        }
        String state = open.isOpen() ? open.stage.name() : "finished";
        for (int party : parties) {
            if (open.notified.put(party, open.stage) != open.stage) {
                books.sql.update("INSERT INTO default_party VALUES (?, ?) ON CONFLICT DO NOTHING", party, open.id);
                Notices.add(
                        books.runtime,
                        books.sql,
                        party,
                        "default " + open.id + " " + state + " " + party,
                        Notice.of(Notice.Topic.DEFAULT).about(open.accountId).inState(state));
            }
        }
    }

    /** The risk service reports debts to the clearing house. */
    public List<Problem> problems() {
        return books.open(DefaultCase.class).stream()
                .filter(_ -> books.venue.venue().protocolVersion() >= ProtocolVersion.KEPT_PROMISES.number())
                .flatMap(open -> remedy(open)
                        .map(remedy -> new Problem(
                                Problem.Kind.DECISION_NEEDED,
                                "account %d is in default and owes its creditors %s %s. %s"
                                        .formatted(
                                                open.accountId,
                                                Money.decimal(open.unpaidMicros()),
                                                books.settings.currency(),
                                                remedy.formatted(open.accountId))))
                        .stream())
                .toList();
    }

    private Optional<String> remedy(DefaultCase open) {
        if (!Standing.isDeclared(books, open.accountId)) {
            return Optional.of(
                            "Unless it pays: calx clearing default show --account %1$d says what would be ended and sold by calx clearing default declare --account %1$d")
                    .filter(_ -> open.isUnpaid && open.stage == DefaultStage.OCCURRED);
        }
        if (open.awaitsPositions && open.unpaidMicros() > 0 && !open.isWaiting) {
            return Optional.of(
                    "Cancel its orders with calx venue account block, and end its positions and deliveries: calx clearing default auction --account %1$d --open --reserve 0, or calx clearing position tear-up --account %1$d --instrument NAME");
        }
        boolean isStalled =
                books.nowS > open.sinceS + MAX_AUCTIONS * books.settings.auctionDays() * Books.DAY_S && open.awaitsSale;
        return Optional.of("It still waits for " + String.join(", ", open.waitingFor)
                        + ". To end it without those: calx clearing default finish --account %d")
                .filter(_ -> isStalled);
    }

    /** Returns the latest defaults of an account and of its debtors. */
    public List<DefaultView> seenBy(int accountId) {
        return books
                .sql
                .query(
                        "SELECT default_case FROM default_party WHERE account = ? ORDER BY default_case DESC LIMIT ?",
                        row -> row.getLong(1),
                        accountId,
                        MAX_LISTED)
                .stream()
                .map(id -> view(books.get(DefaultCase.class, id), accountId))
                .toList();
    }

    public List<DefaultView> of(int accountId) {
        return books.visible(DefaultCase.class, accountId, _ -> false).stream()
                .map(found -> view(found, accountId))
                .toList();
    }

    private static DefaultView view(DefaultCase found, int callerId) {
        List<EstateClaim> claims = found.debts.stream()
                .map(debt -> new EstateClaim(
                        debt.kind == ClaimKind.CLEARING ? 1 : 2,
                        debt.kind,
                        Optional.of(debt.documentId).filter(id -> id != 0),
                        Optional.of(debt.holderId)
                                .filter(holder -> holder != 0 && (holder == callerId || found.accountId == callerId)),
                        Money.decimal(debt.unpaidMicros),
                        Money.decimal(debt.dividendMicros)))
                .toList();
        return new DefaultView(
                found.id,
                found.accountId,
                found.stage,
                Optional.ofNullable(found.cause),
                found.sinceS,
                claims,
                found.waitingFor);
    }
}
