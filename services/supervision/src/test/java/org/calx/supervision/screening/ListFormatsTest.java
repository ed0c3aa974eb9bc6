package org.calx.supervision.screening;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parties are invented, in the layouts of the published files. */
class ListFormatsTest {
    private static final String ENHANCED = """
        <sanctionsData xmlns="https://sanctionslistservice.ofac.treas.gov/api/PublicationPreview/exports/ENHANCED_XML"><entities>
        <entity id="7"><generalInfo><entityType refId="600">Individual</entityType></generalInfo>
        <sanctionsPrograms><sanctionsProgram>TEST</sanctionsProgram></sanctionsPrograms><names>
        <name><isPrimary>false</isPrimary><isLowQuality>true</isLowQuality><translations><translation>
          <formattedFullName>El Flaco</formattedFullName></translation></translations></name>
        <name><isPrimary>true</isPrimary><isLowQuality>false</isLowQuality><translations><translation>
          <formattedFullName>ORTUNO, Ramiro</formattedFullName></translation></translations></name></names>
        <features><feature><type>Birthdate</type><value>1971 to 1972</value></feature>
        <feature><type>Citizenship Country</type><value>Peru</value></feature>
        <feature><type>Phone Number</type><value>5551234</value></feature></features>
        <identityDocuments><identityDocument><type>Passport</type><name>ORTUNO, Ramiro</name><documentNumber>U0024</documentNumber>
        </identityDocument></identityDocuments></entity></entities></sanctionsData>""";
    private static final String CSV = """
        _id,source,entity_number,type,programs,name,addresses,alt_names,citizenships,dates_of_birth,nationalities,ids
        7,Specially Designated Nationals (SDN) - Treasury Department,7,Individual,TEST,"ORTUNO, Ramiro",,,PE,1971-12-05; 1972,,\
        "Passport, U0024, PE, 2009-08-31; Gender, Male; Secondary sanctions risk:, sections 510.201"
        a1,Entity List (EL) - Bureau of Industry and Security,,,,"Norda Compute Institute (NORCI); and any successor thereof","1 Road
        Town","Norda (Hamburg) Chips Ltd.; and Nordatek",,,,
        """;
    private static final String JSON = """
        {"total": 2, "results": [{"source": "Specially Designated Nationals (SDN) - Treasury Department", "entity_number": 7,
        "type": "Individual", "programs": ["TEST"], "name": "ORTUNO, Ramiro", "alt_names": null, "citizenships": ["PE"],
        "dates_of_birth": ["1971-12-05", "1972"], "ids": [{"type": "Passport", "number": "U0024"}, {"type": "Gender", "number": "Male"}]},
        {"source": "Entity List (EL) - Bureau of Industry and Security", "name": "Norda Compute Institute (NORCI); and any successor thereof",
        "alt_names": ["Norda (Hamburg) Chips Ltd.", "and Nordatek"]}]}""";

    @TempDir
    Path folder;

    private List<ListEntry> read(String text) throws IOException {
        return SanctionsLists.read(List.of(Files.writeString(folder.resolve("list"), text)))
                .entries();
    }

    @Test
    void readsOfacsEnhancedXmlFromItsZipFile() throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("SDN_ENHANCED.ZIP")))) {
            zip.putNextEntry(new ZipEntry("SDN_ENHANCED.XML"));
            zip.write(ENHANCED.getBytes(UTF_8));
        }
        assertThat(SanctionsLists.read(List.of(folder)).entries())
                .containsExactly(new ListEntry(
                        "OFAC-7",
                        true,
                        List.of("ORTUNO, Ramiro"),
                        List.of("El Flaco"),
                        List.of(1971, 1972),
                        List.of("Peru"),
                        List.of("U0024"),
                        List.of("TEST")));
    }

    @ParameterizedTest
    @ValueSource(strings = {CSV, JSON})
    void readsTheConsolidatedScreeningList(String text) throws IOException {
        List<ListEntry> entries = read(text);
        assertThat(entries.getFirst())
                .isEqualTo(new ListEntry(
                        "OFAC-7",
                        true,
                        List.of("ORTUNO, Ramiro"),
                        List.of(),
                        List.of(1971, 1972),
                        List.of("PE"),
                        List.of("U0024"),
                        List.of("SDN", "TEST")));
        Screener screener = new Screener(entries);
        assertThat(List.of("Norda Compute Institute", "NORCI", "Norda Chips GmbH", "Nordatek"))
                .allMatch(name -> screener.screen(Screener.Party.named(name))
                        .getFirst()
                        .entry()
                        .programs()
                        .equals(List.of("EL")));
        assertThat(screener.screen(Screener.Party.named("Hamburg"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Norda Technology Co., Ltd., and Nordatek|Norda Technology Co., Ltd.|Nordatek
        Norda Academy, and Nordatek|Norda Academy|Nordatek
        Bureau of Chips, Boards, and Cables; Nordatek|Bureau of Chips, Boards, and Cables|Nordatek
        """)
    void aliasesThatAreJoinedByAndAreSeparate(String written, String first, String second) throws IOException {
        assertThat(read(CSV.replace("Norda (Hamburg) Chips Ltd.; and Nordatek", written))
                        .getLast()
                        .names())
                .endsWith(first, second);
    }

    @Test
    void aPartOfTheConsolidatedListIsRejected() {
        assertThatThrownBy(() -> read(JSON.replace("\"total\": 2", "\"total\": 900")))
                .hasMessageContaining("2 of its 900");
        assertThatThrownBy(() -> read(CSV.replace("1971-12-05", "26272"))).hasMessageContaining("day number");
        assertThatThrownBy(() -> read(JSON.substring(0, 300))).hasMessageContaining("JSON");
        assertThatThrownBy(() -> read(CSV.substring(0, CSV.indexOf(",,,PE")))).hasMessageContaining("columns");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Italian Fiscal Code: RSSMRA80A01H501U (Italy)|RSSMRA80A01H501U
        RFC ABC800101XY1 (Mexico)|ABC800101XY1
        Unified Social Credit Code (USCC) 91110000100000001X (China)|91110000100000001X
        alt. Personal ID Card 0412345678 issued 1999|0412345678
        Phone No. 5551234; DOB 12 Mar 1970; Executive Order 13662; License 774411|774411
        """)
    void readsAnyLabelledNumberOfOfacsRemarks(String remarks, String number) throws IOException {
        assertThat(read("1,\"DOE, Jan\",individual,TEST" + ",-0- ".repeat(7) + ",\"" + remarks + ".\"")
                        .getFirst()
                        .identifiers())
                .containsExactly(number);
    }

    @Test
    void aBadFileKeepsItsLastContentWhileOthersChange() throws IOException {
        ListCache cache = new ListCache(List.of(folder));
        Path xml = Files.writeString(folder.resolve("a.xml"), ENHANCED);
        Path sdn = Files.writeString(folder.resolve("sdn.csv"), "8,\"B\"" + ",-0- ".repeat(10));
        Files.writeString(folder.resolve("alt.csv"), "8,1,\"aka\",\"C\",-0- ");
        assertThat(cache.refresh().orElseThrow().lists()).isEqualTo(SanctionsLists.read(List.of(folder)));
        assertThat(cache.refresh()).isEmpty();

        Files.writeString(xml, "<sanctionsData><enti");
        Files.writeString(sdn, "90,\"D\"" + ",-0- ".repeat(10));
        Files.writeString(folder.resolve("junk.csv"), "503 Service Unavailable");
        ListCache.State state = cache.refresh().orElseThrow();
        assertThat(state.lists().entries())
                .extracting(ListEntry::id)
                .containsExactlyInAnyOrder("OFAC-7", "OFAC-8", "OFAC-90");
        assertThat(state.failures()).hasSize(3);
        Files.delete(xml);
        Files.delete(folder.resolve("junk.csv"));
        state = cache.refresh().orElseThrow();
        assertThat(state.lists().entries()).hasSize(3);
        assertThat(state.failures()).hasSize(2).anyMatch(failure -> failure.contains("no file " + xml));
        assertThat(new ListCache(List.of(folder))
                        .refresh()
                        .orElseThrow()
                        .lists()
                        .entries())
                .extracting(ListEntry::id)
                .containsExactly("OFAC-90");
    }

    @Test
    void anEntryThatIsOnlyAnAddressMatchesItsSpellings() throws IOException {
        String source = "Entity List (EL) - Bureau of Industry and Security";
        String street = "Unit 803, 8/F, Norda Centre, 45-51 Harbour Road, Wan Chai";
        for (String text : List.of(
                CSV + "a2," + source + ",,,,Address 01,\"" + street + ", Hong Kong, HK\",,,,,\n",
                "[{'source': '%s', 'name': 'Address 01', 'addresses': [{'address': '%s', 'city': 'Hong Kong', 'country': 'HK'}]}]"
                        .replace('\'', '"')
                        .formatted(source, street))) {
            Screener screener = new Screener(read(text));
            assertThat(List.of(street, "RM 803 8th Floor NORDA CENTER 45-51 Harbour Rd, Wanchai, Hongkong"))
                    .allSatisfy(address -> assertThat(screener.screenAddress(address))
                            .singleElement()
                            .matches(hit -> !hit.restricts()));
            assertThat(List.of("", "Unit 2, 8/F, 300 Harbour Road, Wan Chai, Hong Kong", "1 Road Town"))
                    .allMatch(address -> screener.screenAddress(address).isEmpty());
            assertThat(screener.screen(Screener.Party.named("Norda Centre")))
                    .noneMatch(hit -> hit.matchedName().contains("803"));
        }
    }

    @Test
    void aDenialRestrictsUntilItEnds() {
        String entry =
                "[{\"source\": \"Denied Persons List (DPL)\", \"name\": \"Zorvath Quillon Avionics Ltd\", \"end_date\": \"%s\"}]";
        List<Screener.Hit> hits = Stream.of("2999-01-01", "2001-01-01")
                .map(day -> new Screener(ConsolidatedList.ofJson("list", entry.formatted(day)))
                        .screen(Screener.Party.named("Zorvath Quillon Avionics Ltd"))
                        .getFirst())
                .toList();
        assertThat(hits).map(Screener.Hit::restricts).containsExactly(true, false);
        assertThat(hits.getLast().reasons()).contains("the denial ended on 2001-01-01");
    }
}
