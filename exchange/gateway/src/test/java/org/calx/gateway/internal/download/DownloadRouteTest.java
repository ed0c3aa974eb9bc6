package org.calx.gateway.internal.download;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.helidon.webserver.WebServer;
import io.helidon.webserver.http.HttpRouting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.gateway.web.Compression;
import org.calx.gateway.web.Exposure;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The downloads of a package with the real scripts, and with stand-ins for the jars and for Java. */
class DownloadRouteTest {
    private static final String ARCHIVE = "calx-" + Launcher.version() + ".tar";

    @TempDir
    private Path folder;

    private Path root;
    private WebServer server;

    @BeforeEach
    void serve() throws IOException {
        root = folder.resolve("package");
        for (String name : List.of(
                "LICENSE",
                "app/calx.jar",
                "app/lib/a.jar",
                "legal/a.txt",
                "python/src/calx/api/a.py",
                "python/examples/strategies/b.py",
                "app/master.key",
                "runtime/lib/security/own.p12")) {
            write(name, name);
        }
        for (String name : List.of("installed/install.sh", "installed/install.ps1", "launcher/common.sh")) {
            copy("packaging/" + name, "launcher/" + Path.of(name).getFileName());
        }
        copy("packaging/installed/calx", "bin/calx");
        copy("sdk/python/pyproject.toml", "python/pyproject.toml");
        write("runtime/bin/java", "#!/bin/sh\necho calx stand-in\n");
        HttpRouting.Builder http = HttpRouting.builder().get("/damaged/download/{name}", (request, response) -> {
            String name = request.path().pathParameters().get("name");
            response.send(get(name, ARCHIVE.equals(name) ? 1 : 0).body());
        });
        DownloadRoute.route(http, Exposure.UNRESTRICTED, new Installation(root, false, root.resolve("runtime")));
        server = WebServer.builder()
                .host("127.0.0.1")
                .shutdownHook(false)
                .contentEncoding(new Compression())
                .routing(http)
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    @Test
    void anArchiveResumesAtAnyOffsetAndLeavesAnOperatorsFilesOut() throws Exception {
        byte[] whole = get(ARCHIVE, 0).body();
        assertThat(new String(whole, UTF_8))
                .startsWith("LICENSE")
                .contains("app/lib/a.jar")
                .doesNotContain("master.key");
        for (int offset : List.of(1, 512, 515, whole.length - 1)) {
            assertThat(get(ARCHIVE, offset).body()).isEqualTo(Arrays.copyOfRange(whole, offset, whole.length));
        }
        assertThat(get(ARCHIVE, whole.length).statusCode()).isEqualTo(416);
        assertThat(get("LICENSE", 0).statusCode()).isEqualTo(404);
    }

    @Test
    void theWheelHasTheProjectsCommandsAndDependencies() throws Exception {
        String name = "calx_exchange-" + Launcher.version();
        Path file = Files.write(
                folder.resolve("wheel.zip"), get(name + "-py3-none-any.whl", 0).body());
        try (FileSystem wheel = FileSystems.newFileSystem(file)) {
            assertThat(wheel.getPath("calx/api/a.py")).exists();
            assertThat(wheel.getPath("calx/examples/strategies/b.py")).exists();
            assertThat(Files.readString(wheel.getPath(name + ".dist-info/METADATA")))
                    .contains("Name: calx-exchange\n", "Requires-Dist: websockets>=", "; extra == \"pandas\"\n");
            assertThat(Files.readString(wheel.getPath(name + ".dist-info/entry_points.txt")))
                    .contains("\ncalx = ", "\ncalx-compute = ");
        }
    }

    @Test
    void theWheelHasEverySourceOfThePythonClient() throws Exception {
        List<String> sources = sourcesOf("sdk/python/src");
        for (String source : sources) {
            copy("sdk/python/src/" + source, "python/src/" + source);
        }

        byte[] bytes = new Wheel(new Installation(root, false, root.resolve("runtime")).program()).bytes();

        try (FileSystem wheel = FileSystems.newFileSystem(Files.write(folder.resolve("wheel.zip"), bytes))) {
            assertThat(sources).contains("calx/__init__.py").allSatisfy(source -> assertThat(wheel.getPath(source))
                    .exists());
        }
    }

    /** Leaves out what Python and pip write into a checkout. */
    private static List<String> sourcesOf(String folder) throws IOException {
        Path top = Launcher.root().resolve(folder);
        try (Stream<Path> files = Files.walk(top)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> top.relativize(file).toString())
                    .filter(name -> !name.contains("__pycache__") && !name.contains(".egg-info"))
                    .toList();
        }
    }

    @Test
    @Tag("system")
    void theScriptInstallsTheAgentUnlessAChecksumDiffers() throws IOException {
        Path prefix = folder.resolve("100% mine");
        try (Running damaged = install(prefix, url() + "/damaged")) {
            assertThat(damaged.exitCode()).isEqualTo(1);
            assertThat(damaged.errors()).anyMatch(line -> line.contains("does not match its checksum"));
        }
        assertThat(prefix.resolve("lib/calx")).isEmptyDirectory();
        try (Running intact = install(prefix, url())) {
            assertThat(intact.exitCode()).as("%s", intact.errors()).isZero();
            assertThat(intact.errors()).anyMatch(line -> line.contains("installed calx stand-in"));
        }
        Path build = prefix.resolve("bin/calx").toRealPath().getParent().getParent();
        assertThat(build.resolve("app/lib/a.jar")).hasContent("app/lib/a.jar");
        assertThat(build.resolve("runtime/lib/security/own.p12")).doesNotExist();
    }

    @Test
    @Tag("system")
    void aDebianPackageDependsOnWhatItsRuntimeIsLinkedAgainst() throws IOException {
        write("runtime/lib/libjvm.so", "\0GLIBC_2.9\0GLIBC_2.34\0GLIBC_2.2.5\0libz.so.1\0");
        String script = Launcher.root().resolve("packaging/launcher/package.sh").toString();
        try (Running depends = Launcher.shell(
                Map.of("SCRIPT", script, "RUNTIME", root + "/runtime"),
                ". \"$SCRIPT\"; runtime_depends \"$RUNTIME\"; echo")) {
            assertThat(depends.exitCode()).isZero();
            assertThat(depends.output()).containsExactly("libc6 (>= 2.34), zlib1g");
        }
    }

    private static Running install(Path prefix, String url) {
        return Launcher.shell(
                Map.of("CALX_PREFIX", prefix.toString(), "URL", url),
                "curl -fsSL $URL/download/install.sh | sh -s $URL agent");
    }

    private String url() {
        return "http://127.0.0.1:" + server.port();
    }

    private HttpResponse<byte[]> get(String name, int offset) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url() + "/download/" + name))
                    .headers("Accept-Encoding", "gzip", "Range", "bytes=" + offset + "-")
                    .build();
            return client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        }
    }

    private void copy(String inCheckout, String name) throws IOException {
        write(name, Files.readString(Launcher.root().resolve(inCheckout)));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        assertThat(Files.writeString(root.resolve(name), text).toFile().setExecutable(text.startsWith("#!")))
                .isTrue();
    }
}
