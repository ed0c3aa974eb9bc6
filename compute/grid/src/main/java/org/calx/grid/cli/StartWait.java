package org.calx.grid.cli;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Instancing;
import org.calx.grid.api.Instancing.InstanceState;
import org.calx.grid.api.Instancing.InstanceView;
import org.calx.grid.api.Running;
import org.calx.grid.api.internal.Needing;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.state.Texts;

/** Waits until an instance that runs also works, and otherwise says why it does not. */
record StartWait(BuyerClient client, Runnable pause, Terminal terminal) {
    private static final int SHOWN_LINES = 20;
    private static final int KEPT_CHARS = 4_000;

    /**
     * The instance once it works, or once a command that serves nothing has ended well.
     *
     * @throws UserError if it stops, or opens no port in time
     */
    InstanceView untilWorking(String name) {
        Optional<String> shown = Optional.empty();
        while (true) {
            Needing.InstanceView now =
                    client.call("get_instance", new Instancing.InstanceName(name), Needing.InstanceView.class);
            InstanceView view = now.view();
            if (view.state() == InstanceState.RUNNING && now.startup().isEmpty()
                    || view.ports().isEmpty() && hasSucceeded(view)) {
                return view;
            }
            if (view.state().compareTo(InstanceState.RUNNING) > 0
                    || now.startup().equals(Optional.of(Needing.Startup.OVERDUE))) {
                throw failure(view);
            }
            if (view.message().isPresent() && !view.message().equals(shown)) {
                shown = view.message();
                terminal.err().println(name + " is starting: " + Terminal.text(shown));
            }
            pause.run();
        }
    }

    private boolean hasSucceeded(InstanceView view) {
        return view.state() == InstanceState.STOPPED
                && view.jobId()
                        .flatMap(id -> client.call("get_logs", new Running.GetLogs(id, 0), Running.Logs.class)
                                .job()
                                .exitCode())
                        .equals(Optional.of(0));
    }

    /** Prints the end of its output, and returns the error. */
    UserError failure(InstanceView view) {
        view.jobId().ifPresent(this::printEnd);
        String cost =
                switch (view.state()) {
                    case RUNNING -> "; it runs and is billed until calx instance stop " + view.name();
                    case STOPPED -> "; its disk is kept, unless you run calx instance delete " + view.name();
                    default -> "";
                };
        return new UserError(
                ExitCode.FAILED,
                view.name()
                        + (view.state() == InstanceState.RUNNING ? " does not work: " : " is not running: ")
                        + Terminal.text(view.message().orElse("it was stopped"))
                        + view.jobId()
                                .map(id -> "; calx job logs " + id + " prints its output")
                                .orElse("")
                        + cost);
    }

    private void printEnd(long jobId) {
        StringBuilder end = new StringBuilder();
        Running.Logs logs = client.call("get_logs", new Running.GetLogs(jobId, 0), Running.Logs.class);
        while (!logs.data().isEmpty()) {
            end.append(new String(Base64.getDecoder().decode(logs.data()), StandardCharsets.UTF_8));
            end.delete(0, Math.max(0, end.length() - KEPT_CHARS));
            logs = client.call("get_logs", new Running.GetLogs(jobId, logs.offset()), Running.Logs.class);
        }
        List<String> lines = end.toString().lines().toList();
        lines.stream()
                .skip(Math.max(0, lines.size() - SHOWN_LINES))
                .map(Texts::line)
                .forEach(terminal.err()::println);
    }
}
