package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The archive of {@code calx package}, unpacked and run where nothing is known but the system's own programs. */
@Tag("system")
class InstalledTest {
    private static final Path DPKG_DEB = Path.of("/usr/bin/dpkg-deb");
    private static final String OUR_JARS = "-" + Launcher.version() + ".jar";

    @TempDir
    static Path folder;

    private static Path home;

    @BeforeAll
    static void unpack() throws IOException {
        home = Installation.home();
    }

    @Test
    void hasItsOwnRuntimeAndKeepsDataWithTheUser() {
        try (Running version = calx("--version");
                Running doctor = calx("doctor", "--http", "0")) {
            assertThat(version.exitCode()).as("%s", version.errors()).isZero();
            assertThat(version.output())
                    .singleElement()
                    .isEqualTo(home.getFileName().toString().replaceFirst("calx-(\\d.*)-linux-x64", "calx $1"));
            assertThat(doctor.exitCode()).as("%s", doctor.output()).isZero();
            assertThat(doctor.output())
                    .anyMatch(line -> line.matches("ok +JDK .* at " + home + "/runtime"))
                    .anyMatch(line -> line.endsWith(" free for " + folder + "/.local/share/calx/demo"))
                    .noneMatch(line -> line.contains("Maven"));
        }
    }

    @Test
    void pricesAnOption() throws IOException {
        Path options = Files.writeString(
                folder.resolve("options.csv"),
                "forward,strike,expiryYears,volatility,rate,type\n2.5,2.5,1,0.4,0,call\n2.5,2.5,1,0.4,0,put\n");
        try (Running price = calx("price", "--model", "black76", "--input", options.toString())) {
            assertThat(price.exitCode()).as("%s", price.errors()).isZero();
            assertThat(price.errors()).isEmpty();
            assertThat(price.output()).hasSize(3);
        }
    }

    /** JSON is written by a library that looks for parts of Java by name. */
    @Test
    void printsWhatAPortfolioRequires() {
        Path example = Launcher.root().resolve("analytics/files/src/test/resources/margin");
        try (Running margin = calx(
                "margin",
                "--parameters",
                example.resolve("t2.parameters.json").toString(),
                "--portfolio",
                example.resolve("t2.portfolio.json").toString())) {
            assertThat(margin.exitCode()).as("%s", margin.errors()).isZero();
            assertThat(margin.output()).singleElement().asString().startsWith("{\"requirement\":270000,");
        }
    }

    @Test
    void opensTheMarketWithTheWholeTourAndTheCheckoutsPage() throws Exception {
        try (Running demo = calx("demo", "--http", "0");
                HttpClient http = HttpClient.newHttpClient()) {
            String url = demo.awaitLine("listening ");
            try (Api api = new Api(url, demo.awaitLine("key "))) {
                DemoScenes tour = new DemoScenes(api);
                DemoScenes.BUTTONS.forEach(tour::awaitScene);
                tour.awaitFigures();
            }
            // The page names its scripts by their content's hash.
            Path built = Launcher.root().resolve("ui/dist/index.html");
            if (Files.exists(built)) {
                assertThat(home.resolve("page/index.html")).hasSameBinaryContentAs(built);
                HttpRequest page = HttpRequest.newBuilder(URI.create(url + "/")).build();
                assertThat(http.send(page, BodyHandlers.ofString()).body()).contains("<html");
            }
            demo.terminate();
            assertThat(demo.exitCode()).as("%s", demo.errors()).isZero();
            assertThat(demo.output().getLast()).startsWith("Ended: ");
            assertThat(folder.resolve(".local/share/calx/demo/keys.properties")).exists();
        }
    }

    @Test
    void saysWhatNeedsACheckout() {
        try (Running build = calx("build")) {
            assertThat(build.exitCode()).isEqualTo(5);
            assertThat(build.errors()).singleElement().asString().contains("'build' works in a checkout");
        }
    }

    @Test
    void namesTheLicenceOfEachLibrary() throws IOException {
        List<String> named = Files.readAllLines(home.resolve("legal/libraries.txt")).stream()
                .filter(line -> line.contains("- "))
                .map(line -> line.split(" ")[0])
                .toList();
        try (Stream<Path> libraries = Files.list(home.resolve("app/lib"))) {
            assertThat(libraries.map(library -> library.getFileName().toString()))
                    .allMatch(library ->
                            library.endsWith(OUR_JARS) || named.stream().anyMatch(library::startsWith));
        }
    }

    @Test
    void listsEachLibraryWithItsHashInTheBillOfMaterials() throws IOException, NoSuchAlgorithmException {
        JsonNode bom = JsonMapper.shared().readTree(home.resolve("legal/bom.cdx.json"));
        List<String> hashes = new ArrayList<>();
        try (Stream<Path> libraries = Files.list(home.resolve("app/lib"))) {
            for (Path jar : libraries
                    .filter(file -> !file.toString().endsWith(OUR_JARS))
                    .toList()) {
                hashes.add(HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar))));
            }
        }

        assertThat(bom.findValuesAsString("content")).containsAll(hashes);
        List<String> urls = bom.findValuesAsString("purl");
        assertThat(urls)
                .anyMatch(url -> url.startsWith("pkg:maven/at.yawk.lz4/lz4-java@"))
                .noneMatch(url -> url.startsWith("pkg:maven/org.lz4/"));
        assertThat(urls.stream()
                        .filter(url -> url.startsWith("pkg:maven/io.micrometer/"))
                        .map(url -> url.split("@")[1])
                        .distinct())
                .hasSize(1);
        assertThat(bom.findValuesAsString("name")).contains("OpenJDK");
        assertThat(urls.stream().anyMatch(url -> url.startsWith("pkg:npm/react@")))
                .isEqualTo(Files.exists(home.resolve("page")));
    }

    /** Java rejects the ahead-of-time cache if a jar's time has changed. */
    @Test
    void debianPackageHoldsTheArchiveWithItsModesAndTimes() throws IOException {
        assumeTrue(Files.isExecutable(DPKG_DEB), "needs dpkg-deb");
        String deb = Installation.debianPackage().toString();
        Path root = folder.resolve("deb");
        try (Running unpack = Installation.run(folder, Map.of(), DPKG_DEB, "--raw-extract", deb, root.toString())) {
            assertThat(unpack.exitCode()).as("%s", unpack.errors()).isZero();
        }

        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = home.relativize(file).toString();
                Path installed = root.resolve(
                        name.startsWith("systemd/")
                                ? "usr/lib/systemd/system/" + file.getFileName()
                                : "opt/calx/" + name);
                assertThat(installed).hasSize(Files.size(file));
                assertThat(Files.getPosixFilePermissions(installed))
                        .as(name)
                        .isEqualTo(Files.getPosixFilePermissions(file));
                if (name.startsWith("app/")) {
                    assertThat(Files.getLastModifiedTime(installed))
                            .as(name)
                            .isEqualTo(Files.getLastModifiedTime(file));
                }
            }
        }
        assertThat(Files.readSymbolicLink(root.resolve("usr/bin/calx"))).hasToString("/opt/calx/bin/calx");
        assertThat(root.resolve("etc/calx")).isEmptyDirectory();
        assertThat(root.resolve("DEBIAN/postinst")).isExecutable();
        assertThat(root.resolve("DEBIAN/control"))
                .content()
                .contains("Version: " + Launcher.version(), "Architecture: amd64");
    }

    private static Running calx(String... arguments) {
        return Installation.run(folder, Map.of(), home.resolve("bin/calx"), arguments);
    }
}
