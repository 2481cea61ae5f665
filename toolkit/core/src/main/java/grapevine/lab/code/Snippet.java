package grapevine.lab.code;

import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A statement or declaration of a cell, with what its names mean. Imports that it does not use do not count.
 *
 * @param hash that of its tokens, and of what they import
 * @param classes those that it names, or whose static members it imports
 */
record Snippet(String hash, Set<Class<?>> classes, SourceTokens tokens) {
    private static final Pattern IMPORT = Pattern.compile("import (static )?([^;]+) \\. (\\S+) ;");

    private record Import(boolean isStatic, String owner, String name) {
        /** The class of this name that it brings, or the one whose static member it is. */
        Optional<Class<?>> give(String wanted, ClassLoader loader) {
            return find(owner + "." + wanted, loader)
                    .or(() -> isStatic ? find(owner, loader).filter(type -> has(type, wanted)) : Optional.empty());
        }
    }

    /** Resolves the names of a snippet with the imports of the file in which it was compiled. */
    static Snippet of(SourceTokens tokens, String file, ClassLoader loader) {
        String head = String.join(
                " ",
                SourceTokens.split(file).values().stream()
                        .takeWhile(token -> !token.equals("class"))
                        .toList());
        List<Import> imports = IMPORT.matcher(head)
                .results()
                .map(line -> new Import(line.group(1) != null, line.group(2).replace(" ", ""), line.group(3)))
                .toList();
        SortedSet<String> meanings = new TreeSet<>();
        Set<Class<?>> classes = new HashSet<>();
        for (Import line : imports)
            if (tokens.variableNames().contains(line.name()))
                line.give(line.name(), loader).filter(CellBytecode::isFromCell).ifPresent(classes::add);
        for (String name : tokens.freeNames()) {
            if (name.contains(".")) {
                find(name, loader).ifPresent(classes::add);
                continue;
            }
            String form = imports.stream().anyMatch(line -> line.name().equals(name)) ? name : "*";
            for (Import line : imports)
                if (line.name().equals(form))
                    line.give(name, loader).ifPresent(found -> {
                        classes.add(found);
                        if (!CellBytecode.isFromCell(found)) meanings.add(name + " " + found.getName());
                    });
        }
        return new Snippet(DigestUtils.sha256Hex(tokens.text() + meanings), classes, tokens);
    }

    /** Whether a library's class has a static member of this name. */
    private static boolean has(Class<?> type, String name) {
        return !CellBytecode.isFromCell(type)
                && Stream.<Member>concat(Stream.of(type.getMethods()), Stream.of(type.getFields()))
                        .anyMatch(member -> member.getName().equals(name) && Modifier.isStatic(member.getModifiers()));
    }

    /** The class that cells can reach by this qualified name. */
    private static Optional<Class<?>> find(String name, ClassLoader loader) {
        Class<?> type = CellCode.load(name, loader);
        if (type != Object.class)
            return Optional.<Class<?>>of(type)
                    .filter(found -> Modifier.isPublic(found.getModifiers()) || CellBytecode.isFromCell(found));
        int dot = name.lastIndexOf('.');
        return dot < 0 ? Optional.empty() : find(name.substring(0, dot) + "$" + name.substring(dot + 1), loader);
    }
}
