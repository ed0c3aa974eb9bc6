package org.calx.identity;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.calx.identity.Confirmations.Pending;
import org.calx.identity.MailedLinks.Purpose;
import org.calx.identity.SignUps.Confirmable;
import org.calx.identity.SignUps.Confirmation;
import org.calx.identity.SignUps.Confirmed;
import org.calx.service.method.ApiException;
import org.calx.service.method.ServiceErrors;
import org.calx.service.store.Transaction;

/** Makes a user of someone who accepts a mailed link or an invitation. It never touches the credentials of a person who has some. */
final class Enrolments {
    private static final int MAX_ACCOUNTS_PER_PERSON = 50;

    private final Context context;
    private final Users users;
    private final Customers customers;
    private final Confirmations confirmations;
    private final Openings openings;
    private final ColleagueBudgets budgets;

    private record Checked(Pending pending, int userId) {}

    private record Enrolment(int accountId, boolean opensNow) {}

    Enrolments(Openings openings, Confirmations confirmations, ColleagueBudgets budgets) {
        context = openings.context();
        users = openings.users();
        customers = openings.customers();
        this.confirmations = confirmations;
        this.openings = openings;
        this.budgets = budgets;
    }

    Confirmable describe(Transaction transaction, Pending pending) {
        return new Confirmable(pending.email(), accountName(transaction, pending), hasSignIn(transaction, pending));
    }

    /**
     * From a blocking handler. The budget is in force before the user exists.
     *
     * @param link finds what the caller has shown their right to
     */
    Confirmed confirm(Function<Transaction, Pending> link, Confirmation request) {
        Checked checked = context.transactAndWait(transaction -> {
            Pending pending = link.apply(transaction);
            check(transaction, pending, request);
            return new Checked(
                    pending,
                    earlier(transaction, pending).map(Users.User::id).orElseGet(() -> users.nextId(transaction)));
        });
        if (checked.pending.budget().isPresent()) {
            budgets.set(checked.pending.accountId(), checked.userId, checked.pending.budget());
        }
        Enrolment enrolment = context.transactAndWait(transaction -> {
            Pending pending = link.apply(transaction);
            if (!pending.equals(checked.pending)
                    || earlier(transaction, pending)
                            .filter(user -> user.id() != checked.userId)
                            .isPresent()) {
                throw Errors.CONFLICT.because("the invitation has just changed; try again");
            }
            check(transaction, pending, request);
            return enrol(transaction, pending, checked.userId, request);
        });
        return new Confirmed(enrolment.opensNow ? openings.open(checked.userId) : enrolment.accountId, checked.userId);
    }

    private Optional<Users.User> person(Transaction transaction, Pending pending) {
        Optional<Users.User> holder = confirmations.person(transaction, pending.email());
        if (holder.isPresent() && !confirmations.mayJoin(transaction, holder.get(), pending.accountId())) {
            throw Errors.CONFLICT.because("this address already belongs to a user; sign in instead");
        }
        return holder;
    }

    private boolean hasSignIn(Transaction transaction, Pending pending) {
        return person(transaction, pending)
                .filter(holder -> holder.invitationMs() == 0)
                .isPresent();
    }

    /** The user that an earlier link to the same account has made. */
    private Optional<Users.User> earlier(Transaction transaction, Pending pending) {
        return person(transaction, pending).flatMap(holder -> {
            List<Users.User> usable = users.usable(transaction, holder.id());
            if (pending.accountId() != Confirmations.NEW_ACCOUNT) {
                return usable.stream()
                        .filter(user -> user.accountId() == pending.accountId())
                        .findFirst();
            }
            // Earlier versions opened the account before its user had credentials.
            return openings.of(transaction, holder.id()).or(() -> usable.stream()
                    .filter(user -> user.invitationMs() != 0
                            && user.origin().equals(Confirmations.origin(Confirmations.NEW_ACCOUNT)))
                    .findFirst());
        });
    }

    /** Empty if the link starts a new account. */
    private Optional<String> customerId(Transaction transaction, Pending pending) {
        Optional<Users.User> earlier = earlier(transaction, pending);
        if (pending.accountId() != Confirmations.NEW_ACCOUNT) {
            return Optional.of(context.openAccount(pending.accountId()).name);
        }
        return earlier.map(user -> openings.find(transaction, user.id())
                        .map(Openings.Opening::customerId)
                        .orElseGet(() -> context.account(user.accountId()).name))
                .or(() -> Optional.ofNullable(pending.customerId())
                        .filter(id -> customers.named(id).isPresent()));
    }

    private Optional<String> accountName(Transaction transaction, Pending pending) {
        return customerId(transaction, pending)
                .map(id -> customers.name(transaction, id).orElse(id));
    }

    private void check(Transaction transaction, Pending pending, Confirmation request) {
        SelfService settings = context.settings.selfService();
        if (pending.accountId() == Confirmations.NEW_ACCOUNT) {
            settings.requireSignUp();
        } else if (request.provides()) {
            throw ApiException.invalid("provides", "is only for a new account");
        }
        Optional<String> terms = settings.signUp().map(SelfService.SignUp::termsVersion);
        if (!request.termsVersion().equals(terms)) {
            throw ApiException.invalid(
                    "terms_version",
                    terms.map(version -> "must be " + version + ", the terms in force")
                            .orElse("is not allowed, as the venue has no terms"));
        }
        Optional<String> known = accountName(transaction, pending);
        if (known.isEmpty()) {
            openings.rows().requireRoomForSignUp();
        } else if (request.name()
                .filter(name -> !Context.normalName(name).equals(known.get()))
                .isPresent()) {
            throw ApiException.invalid("name", "is only for a new account, and this one is called " + known.get());
        }
        person(transaction, pending).ifPresent(holder -> requireFreeToJoin(transaction, holder));
    }

    /** During a recovery, the admins of the person's only account have a link that decides over the credentials. */
    private void requireFreeToJoin(Transaction transaction, Users.User holder) {
        MailedLinks links = new MailedLinks(context);
        if (links.of(transaction, holder.id(), Purpose.STOP_WAIT).isPresent()
                || links.of(transaction, holder.id(), Purpose.UNDO).isPresent()) {
            throw Errors.CONFLICT.because("your sign-in is being recovered; join once that and its hold have ended");
        }
        if (users.usable(transaction, holder.id()).size() >= MAX_ACCOUNTS_PER_PERSON) {
            throw ServiceErrors.LIMIT_REACHED.because(
                    "a person is in at most " + MAX_ACCOUNTS_PER_PERSON + " accounts");
        }
    }

    private Enrolment enrol(Transaction transaction, Pending pending, int userId, Confirmation request) {
        Optional<Users.User> holder = person(transaction, pending);
        Optional<Users.User> earlier = earlier(transaction, pending);
        boolean hasSignIn = hasSignIn(transaction, pending);
        int accountId = earlier.map(Users.User::accountId)
                .orElse(pending.accountId() == Confirmations.NEW_ACCOUNT ? Users.OPENING : pending.accountId());
        Optional<Openings.Opening> opening = accountId == Users.OPENING
                ? openings.find(transaction, userId).or(() -> Optional.of(newOpening(transaction, pending, request)))
                : Optional.empty();
        List<Role> roles = request.provides() ? List.of(Role.ADMIN, Role.PROVIDER) : pending.roles();
        String origin = Confirmations.origin(pending.accountId());
        if (holder.isEmpty()) {
            users.byName(transaction, pending.email()).ifPresent(closed -> users.retire(transaction, closed.id()));
            users.invite(transaction, userId, pending.email(), roles, accountId, origin, request.token());
        } else if (earlier.isPresent()) {
            users.setRoles(transaction, userId, roles);
        } else {
            users.add(transaction, userId, holder.get(), roles, accountId, origin);
        }
        holder.filter(_ -> !hasSignIn)
                .ifPresent(person -> users.reinvite(transaction, person.id(), person.origin(), request.token()));
        opening.ifPresent(waiting -> openings.keep(transaction, userId, waiting));
        if (!hasSignIn) {
            confirmations.keepLanguage(transaction, request.token(), userId);
        }
        confirmations.withdraw(transaction, pending.accountId(), pending.email());
        transaction.update("DELETE FROM consent WHERE person = ?", userId);
        request.termsVersion()
                .ifPresent(version -> transaction.update(
                        "INSERT INTO consent VALUES (?, ?, ?, ?)", userId, accountId, version, context.nowMs()));
        return new Enrolment(
                opening.map(Openings.Opening::accountId).orElse(accountId), opening.isPresent() && hasSignIn);
    }

    private Openings.Opening newOpening(Transaction transaction, Pending pending, Confirmation request) {
        Optional<String> opened = customerId(transaction, pending);
        if (opened.isPresent()) {
            return new Openings.Opening(customers.named(opened.get()).orElseThrow().accountId, opened.get());
        }
        String name = request.name().orElseThrow(() -> ApiException.invalid("name", "is needed for a new account"));
        openings.rows().chargeSignUpStep();
        return new Openings.Opening(
                openings.rows().freeNumber(transaction),
                customers.storeUnchecked(transaction, Context.cleanName("name", name)));
    }
}
