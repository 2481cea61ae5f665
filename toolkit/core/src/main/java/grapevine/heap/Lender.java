package grapevine.heap;

import ai.djl.Device;
import ai.djl.engine.Engine;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.machine.engines.MklDispatch;
import grapevine.machine.gpu.Devices;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.Buffer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Passes operations that are missing here, such as sorting, on to another engine: copies the numbers there and the
 * result back. DJL takes an array of this class for one of the other engine.
 */
record Lender(HeapArray array) implements InvocationHandler {
    /** DJL asks it for the other engine's arrays. */
    static final NDManager MANAGER = proxy(NDManager.class, (proxy, method, arguments) -> {
        if (!method.getName().equals("from")) throw new UnsupportedOperationException("Bug: only from(array) is lent");
        return arguments[0] instanceof HeapArray array ? of(array) : arguments[0];
    });

    /** The array as one whose operations the other engine does. */
    static NDArray of(HeapArray array) {
        return proxy(NDArray.class, new Lender(array));
    }

    static <T> T proxy(Class<T> face, InvocationHandler handler) {
        return face.cast(Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, handler));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        boolean copies = method.getName().equals("close")
                || method.getName().equals("set") && arguments.length == 1 && arguments[0] instanceof Buffer;
        return copies ? null : lend(array, scope -> scope.from(array), method, arguments); // copied below, when needed
    }

    /** Calls a method on the other engine, of the array or of its NDArrayEx. */
    static Object lend(HeapArray array, Function<NDManager, Object> target, Method method, Object[] arguments)
            throws Throwable {
        Engine other = Devices.loadWithoutTrial(() -> Engine.getEngine(engine(method)));
        MklDispatch.settle(other);
        try (NDManager scope = other.newBaseManager(Device.cpu())) {
            Object[] there = arguments == null ? new Object[0] : arguments.clone();
            for (int k = 0; k < there.length; k++) there[k] = copied(there[k], scope);
            return copied(method.invoke(target.apply(scope), there), array.getManager());
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static String engine(Method method) {
        return Stream.of("PyTorch", "MXNet")
                .filter(Engine::hasEngine)
                .findFirst()
                .orElseThrow(() -> new UnsupportedOperationException(
                        method.getName() + " on engine(\"Java\") needs PyTorch or MXNet to do it, got neither"));
    }

    /** An argument or a result, with its arrays copied to a manager. */
    private static Object copied(Object value, NDManager manager) {
        if (value instanceof NDList list)
            return new NDList(list.stream().map(manager::from).toList());
        if (!(value instanceof NDArray array)) return value;
        boolean lent = Proxy.isProxyClass(array.getClass());
        return manager.from(lent ? ((Lender) Proxy.getInvocationHandler(array)).array : array);
    }
}
