package grapevine.kernel.internal.docs;

import com.sun.source.doctree.BlockTagTree;
import com.sun.source.doctree.DeprecatedTree;
import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.EndElementTree;
import com.sun.source.doctree.EntityTree;
import com.sun.source.doctree.IndexTree;
import com.sun.source.doctree.InheritDocTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.ReferenceTree;
import com.sun.source.doctree.ReturnTree;
import com.sun.source.doctree.SeeTree;
import com.sun.source.doctree.SinceTree;
import com.sun.source.doctree.SnippetTree;
import com.sun.source.doctree.StartElementTree;
import com.sun.source.doctree.SummaryTree;
import com.sun.source.doctree.SystemPropertyTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.doctree.ThrowsTree;
import com.sun.source.doctree.UnknownBlockTagTree;
import com.sun.source.util.DocTrees;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Converts a documentation comment to HTML with only harmless elements and no attributes. */
public final class Javadoc {

    private static final Set<String> ELEMENTS = Set.of(
            ("p pre ul ol li dl dt dd b strong i em code tt br blockquote table thead tbody tr td th caption h1 h2 h3 h4 h5 h6"
                            + " sub sup hr var cite kbd samp small")
                    .split(" "));
    private static final Map<String, String> NOTES = Map.of(
            "apiNote", "Note", "implSpec", "Implementation", "implNote", "Implementation note", "jls", "See also");

    private final DocTrees trees;
    private final StringBuilder html = new StringBuilder();
    private String heading = "";

    private Javadoc(DocTrees trees) {
        this.trees = trees;
    }

    /** Converts a comment, given without its slashes and stars. */
    public static String html(String comment) {
        SourceFile file = new SourceFile("/**\n" + comment + "\n*/\nclass Documented {}");
        DocCommentTree tree = file.trees().getDocCommentTree(file.first());
        if (tree == null) return "";
        Javadoc javadoc = new Javadoc(file.trees());
        javadoc.add(tree.getFullBody());
        javadoc.add(tree.getBlockTags());
        if (!javadoc.heading.isEmpty()) javadoc.html.append("</dl>");
        return javadoc.html.toString();
    }

    /** Escapes text for HTML. */
    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    private void add(List<? extends DocTree> parts) {
        parts.forEach(this::add);
    }

    private void add(DocTree tree) {
        switch (tree) {
            case TextTree text -> text(text.getBody());
            case EntityTree entity -> text(Objects.requireNonNullElse(trees.getCharacters(entity), entity.toString()));
            case StartElementTree start -> element(start.getName().toString(), "<");
            case EndElementTree end -> element(end.getName().toString(), "</");
            case LiteralTree literal
            when tree.getKind() == DocTree.Kind.CODE -> code(literal.getBody().getBody());
            case LiteralTree literal -> add(literal.getBody());
            case LinkTree link ->
                add(
                        link.getLabel().isEmpty()
                                ? Stream.ofNullable(link.getReference()).toList()
                                : link.getLabel());
            case ReferenceTree name ->
                code(name.getSignature().replaceFirst("^#", "").replace('#', '.'));
            case SummaryTree summary -> add(summary.getSummary());
            case IndexTree index -> add(index.getSearchTerm());
            case SystemPropertyTree property -> code(property.getPropertyName().toString());
            case InheritDocTree _ -> {} // the text is with the overridden method
            case ReturnTree result when result.isInline() -> between("Returns ", result.getDescription(), ".");
            case BlockTagTree tag -> addTag(tag);
            case SnippetTree _ -> html.append("<pre>" + escaped(snippet(tree.toString())) + "</pre>");
            default -> text(tree.toString());
        }
    }

    private void addTag(BlockTagTree tag) {
        switch (tag) {
            case ParamTree param -> {
                String name = param.getName().toString();
                entry("Parameters", param.isTypeParameter() ? "<" + name + ">" : name, param.getDescription());
            }
            case ReturnTree result -> entry("Returns", "", result.getDescription());
            case ThrowsTree error -> entry("Throws", error.getExceptionName().getSignature(), error.getDescription());
            case SeeTree see -> entry("See also", "", see.getReference());
            case SinceTree since -> entry("Since", "", since.getBody());
            case DeprecatedTree deprecated -> entry("Deprecated", "", deprecated.getBody());
            case UnknownBlockTagTree note
            when NOTES.containsKey(note.getTagName()) -> entry(NOTES.get(note.getTagName()), "", note.getContent());
            default -> {} // @author, @version, @serial: nothing that helps while typing
        }
    }

    private void text(String text) {
        html.append(escaped(text));
    }

    private void code(String text) {
        html.append("<code>").append(escaped(text)).append("</code>");
    }

    private static String snippet(String source) {
        return source.replaceFirst("(?s)^\\{@snippet[^:\n]*:?\\s*?\n", "")
                .replaceFirst("\\s*}$", "")
                .replaceAll("\\s*// @\\w+.*", "")
                .stripIndent();
    }

    private void element(String name, String open) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (ELEMENTS.contains(lower)) html.append(open).append(lower).append('>');
    }

    /** Entries in a row with the same heading share it. */
    private void entry(String heading, String name, List<? extends DocTree> content) {
        if (this.heading.isEmpty()) html.append("<dl>");
        if (!heading.equals(this.heading)) html.append("<dt>").append(heading).append("</dt>");
        this.heading = heading;
        between(name.isEmpty() ? "<dd>" : "<dd><code>" + escaped(name) + "</code>: ", content, "</dd>");
    }

    private void between(String before, List<? extends DocTree> content, String after) {
        html.append(before);
        add(content);
        html.append(after);
    }
}
