package grapevine.kernel.internal.values;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A variable or a method of the notebook, as bytecode refers to it.
 *
 * @param wrapper the class that declares this version of it
 */
record MemberReference(String wrapper, String name, String descriptor) {
    private static final Pattern GENERATED = Pattern.compile("\\$(\\d+|UNNAMED|assertionsDisabled)|do_it\\$.*");

    /** Empty if the member belongs to another class, or to JShell itself. */
    static Optional<MemberReference> of(String owner, String name, String descriptor) {
        if (!WrapperNames.isWrapper(owner) || isGenerated(name)) return Optional.empty();
        return Optional.of(new MemberReference(WrapperNames.wrapperOf(owner), name, descriptor));
    }

    static boolean isGenerated(String name) {
        return GENERATED.matcher(name).matches();
    }

    boolean isMethod() {
        return descriptor.startsWith("(");
    }
}
