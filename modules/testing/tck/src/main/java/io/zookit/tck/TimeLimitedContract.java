package io.zookit.tck;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.IncompleteExecutionException;

/**
 * Applies a timeout to each contract test. If the implementation breaks a rule, hangs, throws or unexpectedly returns {@code null},
 * the test fails with a message that names the rule. Tests that a plugin author adds are not affected.
 */
final class TimeLimitedContract implements InvocationInterceptor {
    private final Duration limit;

    private TimeLimitedContract(Duration limit) {
        this.limit = limit;
    }

    /**
     * Creates the interceptor. The limit is not a speed test and should far exceed the time needed on a busy machine.
     */
    static TimeLimitedContract within(Duration limit) {
        return new TimeLimitedContract(limit);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> context, ExtensionContext extension)
            throws Throwable {
        runRule(context.getExecutable(), invocation);
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> context, ExtensionContext extension)
            throws Throwable {
        runRule(context.getExecutable(), invocation);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> context, ExtensionContext extension)
            throws Throwable {
        runRule(context.getExecutable(), invocation);
    }

    /** Runs a contract method in its own thread, which can be abandoned because not every wait is interruptible. */
    void runRule(Method method, Invocation<Void> invocation) throws Throwable {
        if (!TimeLimitedContract.class
                .getPackage()
                .equals(method.getDeclaringClass().getPackage())) {
            invocation.proceed();
            return;
        }
        String rule = "The rule \"" + words(method.getName()) + "\" of "
                + method.getDeclaringClass().getSimpleName() + " is violated: ";
        FutureTask<Boolean> work = new FutureTask<>(() -> proceeded(invocation));
        Thread thread = new Thread(work, method.getName());
        thread.setDaemon(true);
        thread.start();
        try {
            work.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw overdue(rule, thread);
        } catch (ExecutionException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            throw judged(rule, FailureText.remedy(method, cause), cause);
        } finally {
            thread.interrupt();
        }
    }

    private static boolean proceeded(Invocation<Void> invocation) throws Exception {
        try {
            invocation.proceed();
            return true;
        } catch (Exception | Error failure) {
            throw failure;
        } catch (Throwable other) {
            throw new IllegalStateException(other);
        }
    }

    private AssertionError overdue(String rule, Thread thread) {
        StackTraceElement[] stack = thread.getStackTrace();
        StackTraceElement place = Stream.of(stack)
                .filter(frame -> !frame.getClassName().matches("(java|javax|jdk|sun|io\\.zookit\\.tck)\\..*"))
                .findFirst()
                .orElse(stack.length == 0 ? null : stack[0]);
        IllegalStateException where = new IllegalStateException("it waits here");
        where.setStackTrace(stack);
        return new AssertionError(
                rule + "it did not complete within " + limit.toSeconds() + " seconds"
                        + (place == null ? "" : "; it waits in " + place),
                where);
    }

    /** Returns the failure to report. Skipped tests are passed on. */
    private static Throwable judged(String rule, String remedy, Throwable failure) {
        if (failure instanceof AssertionError) {
            // A nested contract also has the interceptor of its enclosing one.
            String reason = RecentCalls.reason(failure);
            return reason.startsWith(rule)
                    ? failure
                    : report(rule + reason + FailureText.failedCheck(failure) + remedy, failure);
        }
        if (failure instanceof IncompleteExecutionException) {
            return failure;
        }
        boolean nullAnswer = failure instanceof NullPointerException
                && Stream.of(failure.getStackTrace())
                        .map(StackTraceElement::getClassName)
                        .filter(type -> !type.startsWith("java."))
                        .findFirst()
                        .filter(type -> type.startsWith(TimeLimitedContract.class.getPackageName() + "."))
                        .isPresent();
        return report(rule + (nullAnswer ? "a result is null. " : "it threw ") + failure + remedy, failure);
    }

    private static AssertionError report(String message, Throwable cause) {
        String shortened = FailureText.shortenMessage(message);
        if (shortened.equals(message)) {
            return new AssertionError(message, cause);
        }
        // A build also prints the messages of the causes, so only the location is kept.
        AssertionError report = new AssertionError(shortened);
        report.setStackTrace(Objects.requireNonNullElse(cause.getCause(), cause).getStackTrace());
        return report;
    }

    /** Converts a method name to a sentence. */
    private static String words(String name) {
        return name.replaceAll("([A-Z]|(?<![0-9])[0-9]+)", " $1").toLowerCase(Locale.ROOT);
    }
}
