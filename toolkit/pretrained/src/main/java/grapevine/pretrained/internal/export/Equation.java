package grapevine.pretrained.internal.export;

import static grapevine.base.Records.require;

import grapevine.pretrained.internal.files.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The equation of {@code einsum}, with its letters replaced by numbers.
 *
 * @param terms the indices of each operand, then those of the result
 */
record Equation(List<List<Integer>> terms) {

    static Equation of(String text) {
        String bare = text.replace(" ", "");
        require(
                bare.matches("[a-zA-Z]{0,8}(,[a-zA-Z]{0,8})?->[a-zA-Z]{0,8}"),
                "it calls einsum with " + Json.shown(text) + "; write it with one or two operands, -> and no ...");
        List<Integer> letters =
                bare.chars().filter(Character::isLetter).distinct().boxed().toList();
        List<List<Integer>> terms = new ArrayList<>();
        for (String term : bare.split(",|->", -1))
            terms.add(term.chars().mapToObj(letters::indexOf).toList());
        return new Equation(List.copyOf(terms));
    }

    List<List<Integer>> operands() {
        return terms.subList(0, terms.size() - 1);
    }

    List<Integer> result() {
        return terms.get(terms.size() - 1);
    }

    @Override
    public String toString() {
        return operands().stream().map(Equation::letters).collect(Collectors.joining(",")) + "->" + letters(result());
    }

    private static String letters(List<Integer> indices) {
        return indices.stream().map(index -> Character.toString('a' + index)).collect(Collectors.joining());
    }
}
