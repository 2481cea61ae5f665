package grapevine.lab.code;

import grapevine.data.Source;
import grapevine.lab.code.CodeHash.Fingerprint;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The code of a user that a result depends on.
 *
 * @param parts the values in an experiment of which stored settings hold too little, such as records and lambdas
 * @param function one that has a name of its own, such as the trial of a claim; null: none
 */
public record UserCode(List<Object> parts, Object function) {

    /** The code of a function alone. */
    public static UserCode ofFunction(Object function) {
        return new UserCode(List.of(), function);
    }

    /** Identifies the code by its source where the kernel shows that, and by the values that it reads now. */
    public Fingerprint fingerprint() {
        return fingerprint(CodeHash.Basis.SOURCE);
    }

    /** The files of a source are data, which their checksum covers, and which a reader of published runs need not have. */
    public Fingerprint fingerprint(CodeHash.Basis basis) {
        Map<Boolean, List<Object>> sources =
                parts.stream().collect(Collectors.partitioningBy(Source.class::isInstance));
        return CodeHash.ofValues(sources.get(false), true, basis)
                .and(CodeHash.ofValues(sources.get(true), false, basis))
                .and(CodeHash.isFromCell(function) ? CodeHash.ofNamedFunction(function, basis) : Fingerprint.NONE);
    }

    /** The {@linkplain CodePieces pieces} of the code, each of which is tried before a stored run is reused. */
    public Set<String> pieces() {
        return CodePieces.in(Arrays.asList(parts, function)).collect(Collectors.toSet());
    }
}
