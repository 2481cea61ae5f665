package grapevine.base.files;

import java.util.List;

/** The limits of Java's XML parsers that differ between its versions. */
public final class XmlLimits {
    /**
     * From Java 24 on, these refuse a file with 100,000 escaped characters, such as ampersands. A parser without DTDs
     * cannot expand anything, so it sets them to 0, which is no limit.
     */
    public static final List<String> OF_ENTITIES =
            List.of("jdk.xml.totalEntitySizeLimit", "jdk.xml.maxGeneralEntitySizeLimit");

    private XmlLimits() {}
}
