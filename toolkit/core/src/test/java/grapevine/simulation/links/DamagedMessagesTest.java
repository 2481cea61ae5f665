package grapevine.simulation.links;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.channel.Channel;
import grapevine.channel.Quantized;
import grapevine.core.Compression;
import grapevine.core.Engines;
import grapevine.core.RandomStreams;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DamagedMessagesTest {
    private static final int SENDER = 1, RECEIVER = 0;

    @ParameterizedTest
    @CsvSource({"Java,FLOAT64", "Java,FLOAT32", "PyTorch,INT64", "Java,INT32", "PyTorch,FLOAT16", "PyTorch,INT32"})
    void aBitFlipChangesOneBitOfANumberAsItWasSent(String engine, DataType type) {
        try (NDManager manager = Engines.manager(engine)) {
            NDList said = new NDList(manager.arange(1, 7, 1, type).reshape(new Shape(2, 3)));
            BitSet sent = bits(said.head().get("1:2"));
            for (int round = 0; round < 50; round++) {
                NDArray heard = heard(round, null, said);
                BitSet changed = bits(heard);
                changed.xor(sent);
                assertEquals(1, changed.cardinality(), "round " + round);
                assertEquals(type, heard.getDataType());
            }
            assertEquals(sent, bits(said.head().get("1:2")), "the sender keeps what it has");
        }
    }

    /** Two bits for 0, 1, 2 and 3: a flip moves a number by 1 or by 2. */
    @Test
    void aBitFlipInAQuantizedMessageGivesAnotherOfItsValues() {
        try (NDManager manager = Engines.manager("Java")) {
            NDArray numbers = manager.create(new double[][] {{0, 0, 0}, {0, 2.1, 3}});
            NDList said = new NDList(new Quantized(2).sent(numbers, null));
            Set<List<Double>> all = new HashSet<>();
            for (int round = 0; round < 200; round++) {
                double[] heard = heard(round, new Quantized(2), said).toDoubleArray();
                all.add(Arrays.stream(heard).boxed().toList());
            }
            assertEquals(
                    Set.of(
                            List.of(1.0, 2.0, 3.0),
                            List.of(2.0, 2.0, 3.0),
                            List.of(0.0, 3.0, 3.0),
                            List.of(0.0, 0.0, 3.0),
                            List.of(0.0, 2.0, 2.0),
                            List.of(0.0, 2.0, 1.0)),
                    all);
        }
    }

    private static NDArray heard(int round, Compression compression, NDList said) {
        FaultDraws fates = new FaultDraws(new Channel().flipBits(0.5), new RandomStreams(0), round, 0);
        Delivery.Odd flip = new Delivery.Odd(RECEIVER, SENDER, 0.5, Delivery.Kind.FLIPPED);
        DamagedMessages oddities = new DamagedMessages(fates, 0, null, compression, Map.of());
        return oddities.heardBy(RECEIVER, List.of(flip), said).get(SENDER).head();
    }

    private static BitSet bits(NDArray row) {
        return BitSet.valueOf(row.toByteBuffer());
    }
}
