package grapevine.machine.engines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdkAdviceTest {
    @ParameterizedTest
    @CsvSource({
        "PyTorch, Windows 11, aarch64, winget install --architecture x64",
        "MXNet, Windows 10, x86, winget install --architecture x64",
        "PyTorch, Mac OS X, x86_64, install one for aarch64",
        "PyTorch, Linux, arm, install a 64-bit one"
    })
    void aJdkWithoutTheEngineIsToldOfOneThatHasIt(String engine, String system, String processor, String remedy) {
        String advice = JdkAdvice.forEngine(engine, system, processor).orElseThrow();
        assertTrue(advice.startsWith("this JDK is for " + processor) && advice.contains(remedy), advice);
    }

    @ParameterizedTest
    @CsvSource({
        "MXNet, Linux, aarch64",
        "MXNet, Mac OS X, aarch64",
        "PyTorch, Windows 11, amd64",
        "PyTorch, Linux, riscv64"
    })
    void noJdkIsAdvisedWhereAnotherWouldNotHelp(String engine, String system, String processor) {
        assertEquals(Optional.empty(), JdkAdvice.forEngine(engine, system, processor));
    }
}
