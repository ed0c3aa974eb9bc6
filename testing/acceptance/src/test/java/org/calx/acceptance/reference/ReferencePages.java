package org.calx.acceptance.reference;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.IoUtil;
import org.calx.acceptance.sdk.DeclaredServices;
import org.calx.gateway.apidoc.ApiDocument;
import org.calx.gateway.contract.Contract;
import org.calx.gateway.contract.Declarations;

/**
 * The manual's pages that are generated from the code. In the site, each replaces the short stored page of the same name.
 *
 * <p>The launcher runs this file from source with only the product on the class path, so it must use no test library.
 */
public final class ReferencePages {
    private static final String FOLDER = "docs/reference";
    private static final Map<Path, Map<Path, String>> PAGES_BY_CHECKOUT = new HashMap<>();

    private ReferencePages() {}

    /**
     * Writes the pages for the site's build.
     *
     * @param arguments the checkout, and the folder to write to
     */
    public static void main(String[] arguments) throws IOException {
        Path checkout = Path.of(arguments[0]);
        for (Map.Entry<Path, String> page : of(checkout).entrySet()) {
            Path file = Path.of(arguments[1]).resolve(checkout.resolve(FOLDER).relativize(page.getKey()));
            Files.createDirectories(file.getParent());
            Files.writeString(file, page.getValue());
        }
    }

    /** Each page's Markdown, by the path in the checkout that other pages link to. */
    public static synchronized Map<Path, String> of(Path checkout) {
        return PAGES_BY_CHECKOUT.computeIfAbsent(checkout, ReferencePages::render);
    }

    private static Map<Path, String> render(Path checkout) {
        Path folder = checkout.resolve(FOLDER);
        Map<Path, String> pages = new TreeMap<>();
        pages.put(folder.resolve("commands.md"), CommandPage.render());
        pages.put(
                folder.resolve("api-methods.md"),
                ApiDocument.MARKDOWN.write(Contract.of(Declarations.names(), List.of())));
        try {
            pages.put(
                    folder.resolve("messages.md"),
                    new CataloguePage(checkout.resolve("common/catalogue/calx.xml")).render());
            pages.put(folder.resolve("rejects.md"), RejectsPage.render(checkout));
            servicePages().forEach((name, text) -> pages.put(folder.resolve("services", name), text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Collections.unmodifiableMap(pages);
    }

    private static Map<String, String> servicePages() throws IOException {
        Path configuration = Files.createTempDirectory("calx-reference");
        try {
            return ServicePages.of(DeclaredServices.all(configuration));
        } finally {
            IoUtil.delete(configuration.toFile(), true);
        }
    }
}
