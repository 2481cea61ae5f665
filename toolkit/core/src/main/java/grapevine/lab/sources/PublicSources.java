package grapevine.lab.sources;

import grapevine.data.Derived;
import grapevine.data.Drawn;
import grapevine.data.EachSeed;
import grapevine.data.LibSvm;
import grapevine.data.Source;
import grapevine.data.privacy.PublicData;
import java.util.List;

/** Tells the data that anybody can have from a user's own. */
public final class PublicSources {
    private PublicSources() {}

    /** Whether a source is published or synthetic, or is made from one that is. */
    public static boolean isPublic(Source source) {
        if (source instanceof PublicData || source instanceof Drawn) return true;
        if (source instanceof Derived outer) return isPublic(outer.source());
        if (source instanceof EachSeed outer) return isPublic(outer.source());
        return List.of(LibSvm.a9a(), LibSvm.w8a()).contains(source);
    }
}
