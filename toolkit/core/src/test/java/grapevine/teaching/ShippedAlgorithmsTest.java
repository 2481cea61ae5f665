package grapevine.teaching;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.fixtures.TestSize;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls {@link Laws} as a user does, on algorithms with their defaults. The package is scanned. */
@Tag("slow")
class ShippedAlgorithmsTest {

    static Stream<Class<?>> shipped() {
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("grapevine.algorithms").stream()
                        .filter(type ->
                                type.isAssignableTo(Algorithm.class) && type.isRecord() && type.isTopLevelClass())
                        .map(JavaClass::reflect);
    }

    /** Every fourth, and all in the long run. AlgorithmLawsTest tries the single laws on all of them. */
    static Stream<Class<?>> sample() {
        List<Class<?>> all =
                shipped().sorted(Comparator.comparing(Class::getName)).toList();
        return all.stream().filter(type -> TestSize.LONG || all.indexOf(type) % 4 == 0);
    }

    @ParameterizedTest
    @MethodSource("sample")
    void aShippedAlgorithmKeepsTheLawsThatItPromises(Class<?> type) throws ReflectiveOperationException {
        Algorithm<?> algorithm = (Algorithm<?>) type.getConstructor().newInstance();
        Laws laws = Laws.of(algorithm);
        assertFalse(laws.toString().contains("no   "), () -> algorithm + "\n" + laws);
        assertEquals(
                Set.of(),
                Set.copyOf(promised(algorithm).stream()
                        .filter(law -> !laws.hold(law))
                        .toList()),
                algorithm::toString);
    }

    private static Set<Law> promised(Algorithm<?> algorithm) {
        Set<Law> laws = EnumSet.of(Law.STEPS, Law.REPEATS, Law.ONE_LINK);
        Set<Promise> promises = algorithm.promises();
        if (promises.contains(Promise.CONSENSUS_STAYS)) laws.add(Law.CONSENSUS_STAYS);
        if (promises.contains(Promise.MEAN_STAYS)) laws.add(Law.MEAN_STAYS);
        if (promises.contains(Promise.AGREEMENT)) laws.addAll(Set.of(Law.AGREEMENT, Law.OPTIMUM));
        if (Records.components((Record) algorithm).containsKey("learningRate")) laws.add(Law.SCHEDULE);
        return laws;
    }
}
