package org.calx.grid.serve;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.internal.Publishing.EndpointAccess;
import org.calx.grid.api.internal.Publishing.SetEndpointAccess;
import org.calx.grid.state.Actor;
import org.calx.grid.state.Deployment;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Document;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Job;
import org.calx.grid.state.Table;
import org.calx.grid.state.Texts;
import org.calx.grid.state.UrlGrant;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.Secrets;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiException;

/** Keeps public ports and callers' tokens. They are stored with their workload, so a later one of the same name starts private. */
public record UrlGrants(
        Transactions transactions,
        ServiceRuntime runtime,
        Actor actor,
        Table<Job> jobs,
        Table<Deployment> deployments,
        Table<Instance> instances) {
    private static final int MAX_CALLERS = 100;
    private static final int TOKEN_BYTES = 24;

    static List<Integer> publicPorts(Document root) {
        return UrlGrant.of(root).stream()
                .map(UrlGrant::port)
                .filter(port -> port != 0)
                .toList();
    }

    static List<String> callers(Document root) {
        return UrlGrant.of(root).stream()
                .filter(grant -> grant.port() == 0)
                .map(UrlGrant::caller)
                .toList();
    }

    static Set<String> tokenDigests(Document root) {
        return UrlGrant.of(root).stream()
                .filter(grant -> grant.port() == 0)
                .map(UrlGrant::digest)
                .collect(Collectors.toSet());
    }

    EndpointAccess change(Document root, Collection<Integer> ports, SetEndpointAccess request) {
        if (request.port().isPresent() && request.isPublic().isEmpty()) {
            throw ApiException.invalid("port", "is only for making a port public or private");
        }
        request.revokeCaller().ifPresent(caller -> {
            if (!callers(root).contains(caller)) {
                throw GridErrors.NOT_FOUND.because(
                        "it has no caller " + Texts.line(caller) + "; it has " + callers(root));
            }
            remove(root, grant -> grant.caller().equals(caller));
        });
        request.isPublic().ifPresent(isPublic -> setPublic(root, ports, request.port(), isPublic));
        Optional<String> token = request.addCaller().map(caller -> addCaller(root, caller));
        return new EndpointAccess(publicPorts(root), callers(root), token);
    }

    private void setPublic(Document root, Collection<Integer> ports, Optional<Integer> named, boolean isPublic) {
        if (!isPublic && named.map(publicPorts(root)::contains).orElse(true)) {
            remove(root, grant -> grant.port() != 0 && grant.port() == named.orElse(grant.port()));
            return;
        }
        int port = named.or(() -> ports.stream().findFirst().filter(_ -> ports.size() == 1))
                .filter(ports::contains)
                .orElseThrow(() -> ApiException.invalid("port", "must name one of its ports: " + ports));
        if (isPublic) {
            add(root, "", port);
        }
    }

    private String addCaller(Document root, String caller) {
        if (!caller.matches("[\\p{L}\\p{N}_.@-]+")) {
            throw ApiException.invalid("add_caller", "must consist of letters, digits and _.@-");
        }
        if (callers(root).size() >= MAX_CALLERS && !callers(root).contains(caller)) {
            throw GridErrors.LIMIT_REACHED.because("a URL has at most " + MAX_CALLERS + " callers; revoke one");
        }
        return add(root, caller, 0);
    }

    /** Returns the token. That of a public port only gives the grant its identity. */
    private String add(Document root, String caller, int port) {
        remove(root, old -> old.caller().equals(caller) && old.port() == port);
        String token = "calx-" + Secrets.randomHex(TOKEN_BYTES);
        UrlGrant grant = new UrlGrant(caller, port, Digests.hex(token), actor.userOf(root.accountId));
        store(root, Stream.concat(UrlGrant.of(root).stream(), Stream.of(grant)).toList());
        actor.caller()
                .ifPresent(maker -> runtime.makers().record(transactions.sql(), maker, UrlGrant.KIND, grant.digest()));
        return token;
    }

    /** A port was made public for one server, and the next one there may be a notebook. It needs an open transaction. */
    public void onRestart(Instance before, Instance now) {
        boolean isSame = before.command.equals(now.command) && before.image.equals(now.image);
        remove(now, grant -> grant.port() != 0 && !(isSame && now.ports.contains(grant.port())));
    }

    /** Ends the grant of a person or key that has gone. */
    void end(String digest) {
        Stream.of(jobs.open(), instances.open(), deployments.open())
                .<Document>flatMap(Collection::stream)
                .toList()
                .forEach(root -> remove(root, grant -> grant.digest().equals(digest)));
    }

    void remove(Document root, Predicate<UrlGrant> isEnded) {
        List<UrlGrant> ended = UrlGrant.of(root).stream().filter(isEnded).toList();
        if (!ended.isEmpty()) {
            ended.forEach(grant -> runtime.makers().revoke(transactions.sql(), UrlGrant.KIND, grant.digest()));
            store(root, UrlGrant.of(root).stream().filter(isEnded.negate()).toList());
        }
    }

    private void store(Document root, List<UrlGrant> grants) {
        switch (root) {
            case Job job -> job.urlGrants = grants;
            case Instance instance -> instance.urlGrants = grants;
            case Deployment service -> service.urlGrants = grants;
            default -> throw new IllegalArgumentException("only workloads have URLs");
        }
    }
}
