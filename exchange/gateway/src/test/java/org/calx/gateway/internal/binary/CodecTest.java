package org.calx.gateway.internal.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.testkit.process.ForeignProgram;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import uk.co.real_logic.sbe.SbeTool;
import uk.co.real_logic.sbe.xml.IrGenerator;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

class CodecTest {
    private static final Path ROOT = Launcher.root();

    /** With {@code -Dgolden.regenerate=true} it writes them. */
    @Test
    void theSdksMessagesAreThoseOfTheSchema() throws Exception {
        if (Boolean.getBoolean("golden.regenerate")) {
            CodecGenerator.main(new String[] {ROOT.toString()});
        }
        CodecGenerator.generate(ROOT).forEach((name, source) -> assertThat(
                        ROOT.resolve(CodecGenerator.SOURCES).resolve(name))
                .hasContent(source));
    }

    /** The gateway copies these codes. The exchange may have more values. */
    @Test
    void enumsHaveTheExchangesCodes() throws ClassNotFoundException {
        for (String name :
                List.of("Side", "TimeInForce", "SelfMatch", "AuctionOnly", "PositionEffect", "CancelReason")) {
            assertThat(names("org.calx.model." + name)).startsWith(names("org.calx.sdk.binary." + name));
        }
        assertThat(names("org.calx.model.TriggerPrice")).startsWith(names("org.calx.sdk.binary.TriggerSource"));
    }

    private static String[] names(String type) throws ClassNotFoundException {
        return Stream.of(Class.forName(type).getEnumConstants())
                .map(Object::toString)
                .toArray(String[]::new);
    }

    @Test
    void aCppClientGeneratedFromThePublishedSchemaTrades(@TempDir Path folder) throws Exception {
        try (BinaryVenue venue = new BinaryVenue();
                InputStream published = URI.create(
                                "http://127.0.0.1:" + venue.first.server.port() + "/binary/calx-binary.xml")
                        .toURL()
                        .openStream()) {
            Path schema = folder.resolve("calx-binary.xml");
            Files.copy(published, schema);
            generateCpp(schema, folder);
            ForeignProgram.Run build = ForeignProgram.run(
                    folder,
                    Map.of(),
                    "g++",
                    "-std=c++17",
                    "-I.",
                    ROOT.resolve("sdk/cpp/trade.cpp").toString(),
                    "-o",
                    "trade");
            assertThat(build.status()).as(build.output()).isZero();

            ForeignProgram.Run run = ForeignProgram.run(
                    folder,
                    Map.of("CALX_CLIENT_ID", SmallVenue.KEY, "CALX_CLIENT_SECRET", SmallVenue.SECRET),
                    folder.resolve("trade").toString(),
                    "127.0.0.1",
                    Integer.toString(venue.first.binary.address().port()),
                    SmallVenue.SYMBOL,
                    "2520000");
            assertThat(run.output()).startsWith("filled 1 at 251 ticks\n");
            assertThat(run.status()).isZero();
            assertThat(venue.traderPrices()).containsExactly(252L);
        }
    }

    private static void generateCpp(Path schema, Path folder) throws Exception {
        try (InputStream in = Files.newInputStream(schema)) {
            ParserOptions strict = ParserOptions.builder()
                    .stopOnError(true)
                    .warningsFatal(true)
                    .build();
            SbeTool.generate(new IrGenerator().generate(XmlSchemaParser.parse(in, strict)), folder.toString(), "Cpp");
        }
    }
}
