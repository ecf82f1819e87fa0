package io.zookit.cli.rollout;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the signals that would end the JVM. A shutdown hook would not see a second one. Uses reflection, because the compiler's warning about
 * {@code sun.misc.Signal} cannot be suppressed. Thread-safe.
 */
final class Signals {
    static final int INTERRUPT = 2;

    private static final Map<String, Integer> NUMBERS = Map.of("HUP", 1, "INT", INTERRUPT, "TERM", 15);

    private final Map<String, Object> replaced = new HashMap<>();

    /** Passes the number of each signal to a listener, on another thread, until {@link #restore} is called. */
    synchronized void redirect(IntConsumer listener) {
        try {
            MethodHandle accept = MethodHandles.publicLookup()
                    .findVirtual(IntConsumer.class, "accept", MethodType.methodType(void.class, int.class));
            for (Map.Entry<String, Integer> signal : NUMBERS.entrySet()) {
                MethodHandle call = MethodHandles.insertArguments(accept, 0, listener, signal.getValue());
                Object handler = MethodHandleProxies.asInterfaceInstance(
                        type("SignalHandler"), MethodHandles.dropArguments(call, 0, Object.class));
                replaced.computeIfAbsent(signal.getKey(), name -> handle(name, handler));
            }
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException(missing);
        }
    }

    /** Lets the signals end the JVM again. */
    synchronized void restore() {
        replaced.forEach(Signals::handle);
        replaced.clear();
    }

    /** Returns the previous handler, or {@code null} if Java does not handle the signal, as with {@code -Xrs}. */
    private static @Nullable Object handle(String name, Object handler) {
        try {
            Class<?> signal = type("Signal");
            return signal.getMethod("handle", signal, type("SignalHandler"))
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), handler);
        } catch (InvocationTargetException reserved) {
            return null;
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException("This Java runtime lacks the module jdk.unsupported", missing);
        }
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("sun.misc." + name);
    }
}
