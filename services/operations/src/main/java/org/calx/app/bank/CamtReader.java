package org.calx.app.bank;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.calx.app.ExitCode;
import org.calx.app.SafeXml;
import org.calx.app.UserError;
import org.calx.model.Currency;

/**
 * Reads bank statements by ISO 20022, camt.053 of any version. Nothing outside the file is read for it: document types and entities are
 * refused.
 */
public final class CamtReader {
    private static final int GZIP = 0x1f8b;
    private static final int DECLARATION_BYTES = 128;
    private static final Pattern ENCODING = Pattern.compile("<\\?xml[^>]*encoding\\s*=\\s*[\"']([^\"']+)");
    private static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";
    private static final int MOST_BLANKS = 256;
    private static final int MOST_DEPTH = 64;
    private static final int MOST_ELEMENTS = 20_000_000;

    /** A camt.052 differs from a camt.053 in these names. */
    private static final Map<String, String> AS_STATEMENT = Map.of("BkToCstmrAcctRpt", "BkToCstmrStmt", "Rpt", "Stmt");

    private final Path file;
    private final CamtFile shared;
    private int elements;

    private CamtReader(Path file, BigDecimal opening, BigDecimal closing) {
        this.file = file;
        shared = new CamtFile(file, opening, closing);
    }

    /** All statements of the file. @throws UserError with file, place and reason */
    public static List<BankStatement> read(Path file) {
        return read(file, null, null);
    }

    /**
     * The file's statements in the exchange's currencies; the others are skipped with a notice.
     *
     * @param opening balance of the first statement that has no booked opening balance; null to compute it
     * @param closing likewise
     * @throws UserError with file, place and reason
     */
    public static List<BankStatement> read(Path file, BigDecimal opening, BigDecimal closing) {
        CamtReader reader = new CamtReader(file, opening, closing);
        return parse(reader, xml -> reader.statements(xml, false));
    }

    /**
     * As {@link BankStatement#read}, and also takes the intraday reports of camt.052.
     *
     * @param currency of a table without a currency column
     */
    public static List<BankStatement> readIntraday(Path file, Currency currency) {
        CamtReader reader = new CamtReader(file, null, null);
        return isXml(file)
                ? parse(reader, xml -> reader.statements(xml, true))
                : StatementTable.read(file, "", currency.name(), null, null);
    }

    /** The root element of any XML file, read with the same care. */
    static XmlNode document(Path file) {
        CamtReader reader = new CamtReader(file, null, null);
        return parse(reader, xml -> {
            xml.nextTag();
            return reader.element(xml, 1);
        });
    }

    private interface Content<T> {
        T read(XMLStreamReader xml) throws XMLStreamException;
    }

    private static <T> T parse(CamtReader reader, Content<T> content) {
        Path file = reader.file;
        try (InputStream bytes = new BufferedInputStream(open(file))) {
            return content.read(SafeXml.inputFactory().createXMLStreamReader(reader.decoded(bytes)));
        } catch (XMLStreamException e) {
            int line = e.getLocation() == null ? 0 : e.getLocation().getLineNumber();
            boolean isEncoding = e.getNestedException() instanceof CharacterCodingException;
            throw isEncoding
                    ? reader.refuse(0, "has bytes that are not in its declared encoding (UTF-8 if it declares none)")
                    : reader.refuse(line, "is no whole XML: " + firstLine(e));
        } catch (ArithmeticException e) {
            throw reader.refuse(0, "its amounts are too large to add up");
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Whether the file's first character that shows is that of a tag. */
    static boolean isXml(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new UserError(ExitCode.NOT_FOUND, "there is no file " + file);
        }
        try (Reader text = firstBytes(file)) {
            int first = text.read();
            for (int i = 0; i < MOST_BLANKS && first >= 0 && (first <= ' ' || first > '~'); i++) {
                first = text.read();
            }
            return first == '<';
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The file's bytes as characters, to see what it is: those of a tag are alike in all encodings, but for zeros between them. */
    private static Reader firstBytes(Path file) throws IOException {
        return new InputStreamReader(open(file), StandardCharsets.ISO_8859_1);
    }

    private static InputStream open(Path file) throws IOException {
        InputStream bytes = new BufferedInputStream(Files.newInputStream(file));
        bytes.mark(2);
        int magic = bytes.read() << 8 | bytes.read();
        bytes.reset();
        return magic == GZIP ? new GZIPInputStream(bytes) : bytes;
    }

    /** Decodes by byte-order mark or declaration. Given bytes, the JDK's parser would print its own message for malformed ones. */
    private Reader decoded(InputStream bytes) throws IOException {
        bytes.mark(DECLARATION_BYTES);
        String start = new String(bytes.readNBytes(DECLARATION_BYTES), StandardCharsets.ISO_8859_1);
        bytes.reset();
        Matcher declared = ENCODING.matcher(start);
        Charset charset = StandardCharsets.UTF_8;
        if (start.startsWith(UTF_8_MARK)) {
            bytes.skipNBytes(UTF_8_MARK.length());
        } else if (start.startsWith("<\0")) {
            charset = StandardCharsets.UTF_16LE;
        } else if (start.startsWith("\0<") || start.startsWith("\u00fe\u00ff") || start.startsWith("\u00ff\u00fe")) {
            charset = StandardCharsets.UTF_16;
        } else if (declared.lookingAt()) {
            charset = Charset.forName(declared.group(1), null);
            if (charset == null) {
                throw refuse(1, "has the unknown encoding " + declared.group(1));
            }
        }
        return new InputStreamReader(bytes, charset.newDecoder());
    }

    /** The parser's own message stands after its place. */
    private static String firstLine(XMLStreamException e) {
        String[] lines = String.valueOf(e.getMessage()).split("\\R");
        return lines[lines.length - 1].replaceFirst("^Message: ", "").strip();
    }

    private UserError refuse(int line, String reason) {
        return new UserError(ExitCode.USAGE, file + (line > 0 ? ", line " + line : "") + ": " + reason);
    }

    private List<BankStatement> statements(XMLStreamReader xml, boolean takesReports) throws XMLStreamException {
        List<BankStatement> statements = new ArrayList<>();
        boolean isStatement = false;
        boolean hasStatement = false;
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.DTD) {
                throw refuse(xml.getLocation().getLineNumber(), "has a document type, which no bank statement has");
            }
            if (event != XMLStreamConstants.START_ELEMENT) {
                continue;
            }
            String name = xml.getLocalName();
            switch (takesReports ? AS_STATEMENT.getOrDefault(name, name) : name) {
                case "Document", "BizMsgEnvlp" -> {}
                case "BkToCstmrStmt" -> isStatement = true;
                case "Stmt" -> {
                    hasStatement = true;
                    statements.addAll(new CamtStatement(shared, element(xml, 1)).read());
                }
                case "AppHdr", "GrpHdr", "SplmtryData" -> element(xml, 1);
                default -> {
                    if (!isStatement) {
                        throw refuse(
                                xml.getLocation().getLineNumber(),
                                "begins with " + xml.getLocalName() + "; a bank statement is camt.053 (BkToCstmrStmt)");
                    }
                    element(xml, 1);
                }
            }
        }
        if (!hasStatement) {
            throw refuse(0, "has no statement");
        }
        return statements;
    }

    /** The element that has just begun, with all that is in it. */
    private XmlNode element(XMLStreamReader xml, int depth) throws XMLStreamException {
        if (depth > MOST_DEPTH || ++elements > MOST_ELEMENTS) {
            throw refuse(xml.getLocation().getLineNumber(), "has more elements, or deeper ones, than a bank statement");
        }
        String currency = xml.getAttributeValue(null, "Ccy");
        XmlNode node =
                new XmlNode(xml.getLocalName(), xml.getLocation().getLineNumber(), currency == null ? "" : currency);
        while (xml.next() != XMLStreamConstants.END_ELEMENT) {
            if (xml.isStartElement()) {
                node.add(element(xml, depth + 1));
            } else if (xml.isCharacters()) {
                node.add(xml.getText());
            } else if (xml.getEventType() == XMLStreamConstants.ENTITY_REFERENCE) {
                throw refuse(xml.getLocation().getLineNumber(), "has an entity, which no bank statement has");
            }
        }
        return node;
    }
}
