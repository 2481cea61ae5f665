package grapevine.data.internal.tables.formats;

import grapevine.base.internal.files.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.io.input.ProxyInputStream;

/** Streams the elements of a part of a workbook. It defines no entities, and no tag or text can fill the heap. */
final class XmlPart implements AutoCloseable {
    private static final int MAX_TOKEN = 1 << 20, MAX_DEPTH = 100; // Excel allows 32,767 characters in a cell
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private final InputStream bytes;
    private final XMLStreamReader xml;
    private final long size;
    private long sinceEvent, read;
    private int depth;

    XmlPart(InputStream content, long size) throws IOException {
        this.size = size;
        bytes = new ProxyInputStream(content) {
            @Override
            protected void afterRead(int count) throws IOException {
                sinceEvent += count;
                read += count;
                if (sinceEvent > MAX_TOKEN) throw new IOException("a tag of more than 1 MB");
                TypedRows.requireNoInterrupt();
            }
        };
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        XmlLimits.OF_ENTITIES.forEach(limit -> factory.setProperty(limit, 0));
        factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH + 1); // so that our own error comes first
        try {
            xml = factory.createXMLStreamReader(bytes);
        } catch (XMLStreamException e) {
            throw failure(e);
        }
    }

    private static IOException failure(XMLStreamException e) {
        return e.getNestedException() instanceof IOException cause ? cause : new IOException("invalid XML", e);
    }

    private int advance() throws IOException {
        sinceEvent = 0;
        try {
            int event = xml.next();
            if (event == XMLStreamConstants.DTD) throw new IOException("XML with a DOCTYPE");
            if (event == XMLStreamConstants.END_ELEMENT) depth--;
            if (event == XMLStreamConstants.START_ELEMENT && ++depth > MAX_DEPTH)
                throw new IOException("XML with more than " + MAX_DEPTH + " levels");
            return event;
        } catch (XMLStreamException e) {
            throw failure(e);
        }
    }

    /** The share of the part that has been read. */
    double share() {
        return (double) read / (double) size;
    }

    /** The number of elements that are open. */
    int depth() {
        return depth;
    }

    /** Moves to the next element within the one at this depth, or within the file for 0; false at its end. */
    boolean nextWithin(int parent) throws IOException {
        while (true) {
            int event = advance();
            if (event == XMLStreamConstants.START_ELEMENT) return true;
            if (depth < parent || event == XMLStreamConstants.END_DOCUMENT) return false;
        }
    }

    boolean is(String element) {
        return xml.getLocalName().equals(element);
    }

    /** An attribute in any namespace; empty if there is none. */
    String attribute(String name) {
        String value = xml.getAttributeValue(null, name);
        return value == null ? "" : value;
    }

    boolean flag(String name) {
        return attribute(name).equals("1") || attribute(name).equals("true");
    }

    /** The text of this element, to whose end it moves. */
    String text() throws IOException {
        String text = "";
        for (int own = depth; advance() != XMLStreamConstants.END_ELEMENT || depth >= own; )
            if (xml.isCharacters()) text = joined(text, xml.getText());
        return text;
    }

    /** The text of a string with several fonts, without the phonetic guides of Japanese. */
    String richText() throws IOException {
        String text = "";
        for (int own = depth; nextWithin(own); ) {
            if (is("t")) text = joined(text, text());
            else if (is("rPh")) text();
        }
        return unescaped(text);
    }

    private static String joined(String text, String more) throws IOException {
        if (text.length() + more.length() > 1 << 16) throw new IOException("a cell of more than 65,536 characters");
        return text.isEmpty() ? more : text + more;
    }

    /** Excel writes a carriage return as _x000D_. */
    static String unescaped(String text) {
        if (!text.contains("_x")) return text;
        return ESCAPE.matcher(text)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
