package grapevine.charts.render;

import grapevine.charts.internal.text.Typeface;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import org.apache.batik.svggen.DOMGroupManager;
import org.apache.batik.svggen.SVGGraphics2D;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** An SVG whose texts name our fonts, also where those are not installed, and which embeds the letters it uses. */
final class SvgGraphics extends SVGGraphics2D implements Surface.Letters {
    private final Map<Typeface, String> used = new EnumMap<>(Typeface.class);

    SvgGraphics(Document document) {
        super(document);
    }

    @Override
    public void write(Typeface face, String text, float size, float x, float y) {
        used.merge(face, text, String::concat);
        Element element = getDOMFactory().createElementNS(SVG_NAMESPACE_URI, "text");
        element.setAttributeNS(null, "x", generatorCtx.doubleString(x));
        element.setAttributeNS(null, "y", generatorCtx.doubleString(y));
        element.setAttributeNS(null, "font-family", face.css());
        element.setAttributeNS(null, "font-size", generatorCtx.doubleString(size));
        element.setAttributeNS(XML_NAMESPACE_URI, XML_SPACE_QNAME, XML_PRESERVE_VALUE);
        element.setTextContent(text);
        domGroupManager.addElement(element, DOMGroupManager.FILL);
    }

    /** A style sheet with the letters that were written. */
    Element fonts() {
        StringBuilder css = new StringBuilder();
        used.forEach((face, text) -> css.append("@font-face{font-family:" + face.family()
                + ";src:url(data:font/ttf;base64," + Base64.getEncoder().encodeToString(face.subset(text)) + ")}"));
        Element style = getDOMFactory().createElementNS(SVG_NAMESPACE_URI, "style");
        style.setTextContent(css.toString());
        return style;
    }
}
