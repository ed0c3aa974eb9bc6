package org.calx.finance.credit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.calx.finance.api.Lending.LoanState;
import org.calx.finance.links.ledger.LedgerApi.LedgerRecord;
import org.calx.finance.links.ledger.LedgerApi.LoanLien;
import org.calx.finance.links.ledger.Verdicts;
import org.calx.finance.state.Books;
import org.calx.service.Secrets;
import org.calx.service.facts.LedgerFacts.LienRow;
import org.calx.service.facts.LedgerFacts.OwnerChange;
import org.calx.service.facts.LedgerFacts.Register;
import org.calx.service.facts.LedgerFacts.Retirement;
import org.calx.service.facts.LedgerFacts.Status;
import org.calx.service.facts.LedgerFacts.TitleRow;
import org.calx.service.facts.LedgerFacts.Verdict;
import org.calx.service.history.Losses;
import org.calx.service.recovery.OpenItems;

/**
 * Titles and pledges as the consortium's ledger should have them. The end of a lien or a title is stored as a task, in the transaction of its
 * cause. The ledger ends nothing without such a task, so it keeps what a restored store has forgotten.
 */
public record Liens(Books books) {
    private static final String OWNER_TASK = "owner ";
    private static final int ID_BYTES = 32;

    /** Gives each pledge that lacks one a lien's id, and lists everything. */
    public Register export() {
        List<Title> titles = books.open(Title.class);
        titles.forEach(this::storeDoubts);
        assignBonds(titles);
        Map<String, List<Title>> liens = new LinkedHashMap<>();
        List<TitleRow> titleRows = new ArrayList<>();
        for (Title title : titles) {
            if (title.loanId != 0) {
                Facility loan = books.get(Facility.class, title.loanId);
                loan.lienId = loan.lienId == null ? newId() : loan.lienId;
            }
            lienOf(title).ifPresent(id -> liens.computeIfAbsent(id, _ -> new ArrayList<>())
                    .add(title));
            titleRows.add(new TitleRow(
                    title.id, title.accountId, title.uuids, lienOf(title), ownerChange(title), verdict(title)));
        }
        List<LienRow> lienRows = new ArrayList<>();
        liens.forEach((id, pledged) -> lienRows.add(new LienRow(id, verdict(id, pledged))));
        Set<String> subjects = new HashSet<>();
        titleRows.forEach(row -> subjects.add(row.verdict().subject()));
        lienRows.forEach(row -> subjects.add(row.verdict().subject()));
        books.verdicts.retain(subjects);
        return new Register(
                titleRows,
                lienRows,
                books.sql.query("SELECT id FROM ledger_task WHERE uuid IS NULL ORDER BY id", row -> row.getString(1)),
                books.sql.query(
                        "SELECT id, uuid FROM ledger_task WHERE uuid IS NOT NULL ORDER BY id",
                        row -> new Retirement(row.getString(1), row.getString(2))),
                mayHaveForgotten()
                        ? Optional.of(books.venue.accounts().all().stream()
                                .map(account -> account.accountId)
                                .toList())
                        : Optional.empty());
    }

    private boolean mayHaveForgotten() {
        return Losses.last(books.sql).isPresent() || new OpenItems(books.sql).hasHad(LostCredit.TITLE);
    }

    private static Optional<OwnerChange> ownerChange(Title title) {
        return Optional.of(new OwnerChange(
                        OWNER_TASK + title.id + " " + title.accountId,
                        List.copyOf(title.unrecordedOwners),
                        title.overrulesLedger))
                .filter(change -> change.overrules() || !change.from().isEmpty());
    }

    /** Drops a task that the ledger has carried out. */
    public void finish(String taskId) {
        books.sql.update("DELETE FROM ledger_task WHERE id = ?", taskId);
        if (taskId.startsWith(OWNER_TASK)) {
            books.find(Title.class, Long.parseLong(taskId.split(" ")[1]))
                    .filter(title -> ownerChange(title).map(OwnerChange::id).equals(Optional.of(taskId)))
                    .ifPresent(title -> {
                        title.unrecordedOwners.clear();
                        title.overrulesLedger = false;
                    });
        }
    }

    /** Keeps what speaks against a title until the ledger says otherwise. */
    private void storeDoubts(Title title) {
        Verdict verdict = verdict(title);
        verdict.ledgerOwner()
                .filter(_ -> !title.overrulesLedger && !books.isFrozen(title))
                .ifPresent(owner -> new LostCredit(books)
                        .reportOwner(title, "the consortium's ledger", owner == 0 ? LostCredit.UNKNOWN_OWNER : owner));
        if (verdict.status() != Status.WAITING) {
            title.refusedGpus = verdict.refusedGpus();
            title.awaitsLedger &= verdict.status() != Status.RECORDED;
        }
    }

    /** A certification counts GPUs and names none, so the newest titles stand for it. Loans take the oldest. */
    private void assignBonds(List<Title> titles) {
        Set<Integer> certified = books.venue.obligations().capacities().stream()
                .map(row -> row.accountId())
                .collect(Collectors.toSet());
        Map<List<Object>, Long> uncovered = new HashMap<>();
        for (Title title : titles.reversed()) {
            List<Object> key = List.of(
                    title.accountId, books.runtime.underlyings().accelerators().name(title.model));
            long gpus = title.loanId != 0
                            || !canBackBonds(title)
                            || !certified.contains(title.accountId) && title.bondId == null
                    ? 0
                    : uncovered.computeIfAbsent(key, _ -> new Titles(books).bonded(title.accountId, title.model));
            if (gpus > 0) {
                title.bondId = title.bondId == null ? newId() : title.bondId;
                uncovered.put(key, gpus - title.gpus());
            } else {
                releaseBond(title);
            }
        }
    }

    void releaseBond(Title title) {
        release(title.bondId);
        title.bondId = null;
    }

    /** @param lienId null if the ledger has never been asked for the lien */
    void release(String lienId) {
        if (lienId != null) {
            books.sql.update("INSERT INTO ledger_task VALUES (?, NULL) ON CONFLICT (id) DO NOTHING", lienId);
        }
    }

    void retire(String uuid) {
        if (books.verdicts.isOn()) {
            books.sql.update("INSERT INTO ledger_task VALUES (?, ?)", newId(), uuid);
        }
    }

    /** Numbers of loans and titles repeat after a restore, so a lien's id is random. */
    private static String newId() {
        return Secrets.randomHex(ID_BYTES);
    }

    private Optional<String> lienOf(Title title) {
        return Optional.ofNullable(title.loanId == 0 ? title.bondId : books.get(Facility.class, title.loanId).lienId);
    }

    Verdict verdict(Title title) {
        return verdict("title " + title.id, List.of(title));
    }

    private Verdict verdict(Facility loan) {
        return verdict(String.valueOf(loan.lienId), new Titles(books).pledgedTo(loan));
    }

    /** The subject covers the GPUs, so that a verdict lapses when one is replaced. */
    private Verdict verdict(String name, List<Title> titles) {
        String uuids = titles.stream().flatMap(title -> title.uuids.stream()).collect(Collectors.joining("\n"));
        return books.verdicts.of(name + " " + UUID.nameUUIDFromBytes(uuids.getBytes(UTF_8)));
    }

    /** Always true on a venue without a ledger. */
    boolean isRecorded(Title title) {
        return !books.verdicts.isOn() || verdict(title).status() == Status.RECORDED;
    }

    boolean isRefused(Title title) {
        return books.verdicts.isOn() && verdict(title).status().isRefusal();
    }

    /** Until the ledger has recorded a new title, its GPUs may be pledged at another venue. */
    boolean canBackBonds(Title title) {
        return !books.verdicts.isOn() || !title.awaitsLedger && title.refusedGpus == 0;
    }

    /** The GPUs of a title on which another party may have a better claim. */
    int refusedGpus(Title title) {
        return books.verdicts.isOn() ? title.refusedGpus : 0;
    }

    /** Whether the loan cannot be drawn only because the ledger has not answered. */
    boolean isWaiting(Facility loan) {
        return books.verdicts.isOn() && verdict(loan).status() == Status.WAITING;
    }

    /** @throws org.calx.service.method.ApiException with the reason, unless the ledger has the loan's lien on all its GPUs */
    void requireRecorded(Facility loan) {
        if (books.verdicts.isOn()) {
            Verdict verdict = verdict(loan);
            Books.require(
                    verdict.status() == Status.RECORDED, "its lien is not in force: " + Verdicts.explain(verdict));
        }
    }

    /** The lien of a loan that the account may see. */
    public LoanLien ofLoan(int accountId, long loanId) {
        Facility loan = new Titles(books).visibleLoan(accountId, loanId);
        return new LoanLien(Optional.of(loan)
                .filter(_ -> books.verdicts.isOn() && loan.isOpen())
                .map(_ -> LedgerRecord.of(loanId, verdict(loan), Optional.ofNullable(loan.lienId))));
    }

    /** An account's titles on the ledger; none on a venue without one. */
    public List<LedgerRecord> ofTitles(int accountId) {
        return books.owned(Title.class, accountId).stream()
                .filter(_ -> books.verdicts.isOn())
                .map(title -> LedgerRecord.of(title.id, verdict(title), lienOf(title)))
                .toList();
    }

    /** A line for each running loan or accepted contract security whose lien the ledger refuses. */
    public List<String> conflicts() {
        return books.open(Facility.class).stream()
                .filter(loan -> loan.state != LoanState.REQUESTED
                        && verdict(loan).status().isRefusal())
                .map(loan -> "loan " + loan.id + " has no lien on the consortium's ledger: "
                        + Verdicts.explain(verdict(loan)))
                .toList();
    }
}
