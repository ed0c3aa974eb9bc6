package org.calx.records;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.service.Service;
import org.calx.service.ServiceProvider;
import org.calx.service.ServiceRuntime;
import org.calx.service.Vat;
import org.calx.service.method.ServiceApi;

/** Registers the {@code records} service. */
public final class RecordsProvider implements ServiceProvider {

    @Override
    public String name() {
        return "records";
    }

    @Override
    public String summary() {
        return "keep orders, trades, the ledger and statements for good, and answer the history methods";
    }

    @Override
    public Set<String> configKeys() {
        return Set.of("statements", "export", Vat.KEY);
    }

    @Override
    public List<String> migrations() {
        return Schema.MIGRATIONS;
    }

    @Override
    public boolean runsInCopy() {
        return true;
    }

    @Override
    public Set<String> outsideKeys() {
        return Set.of("statements", "export");
    }

    @Override
    public Service create(ServiceRuntime runtime, ServiceApi api, ConfigFile config) {
        return new Records(runtime, api, statements(config), export(config), Vat.read(config));
    }

    @Override
    public void check(ConfigFile config) {
        statements(config);
        export(config);
        Vat.read(config);
    }

    private static Path statements(ConfigFile config) {
        return config.beside(config.text("statements", "../statements"));
    }

    private static Optional<Path> export(ConfigFile config) {
        return Optional.of(config.text("export", "../export"))
                .filter(path -> !"off".equals(path))
                .map(config::beside);
    }
}
