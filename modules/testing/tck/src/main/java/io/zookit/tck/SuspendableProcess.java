package io.zookit.tck;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Field;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.IntegerValue;
import com.sun.jdi.LongValue;
import com.sun.jdi.Method;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.Value;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.LocatableEvent;
import com.sun.jdi.event.VMDeathEvent;
import com.sun.jdi.event.VMDisconnectEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.MethodEntryRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A child Java process that is suspended wherever a test simulates power loss: before each force to disk, and after
 * each storage call that guarantees durability (see {@link CallCount}). The process is controlled through the Java
 * Debug Interface, so the code that writes the files needs no instrumentation. Forces in native code are not detected.
 */
final class SuspendableProcess implements AutoCloseable {
    /** The classes and methods through which all Java code forces data to disk. */
    private static final Map<String, String> FORCING = Map.of(
            "sun.nio.ch.FileChannelImpl", "force",
            "java.io.FileDescriptor", "sync",
            "java.nio.MappedMemoryUtils", "force");

    private static final String COUNTING = CallCount.class.getName();
    private static final String PROMISED = "promised";
    private static final long PATIENCE_MILLIS = 60_000;
    private static final long PAGE_BYTES = 4096;
    /** Matches start, end, file offset and inode: {@code 7f00-7f10 rw-s 00001000 08:01 1234 /path}. */
    private static final Pattern MAPPING =
            Pattern.compile("(\\p{XDigit}+)-(\\p{XDigit}+) \\S+ (\\p{XDigit}+) \\S+ (\\d+)");

    private static final Pattern FLAGS = Pattern.compile("flags:\\s*([0-7]+)");
    /**
     * The open flag {@code O_DSYNC}, which is also part of {@code O_SYNC}. {@code RandomAccessFile} sets these flags in
     * the modes rwd and rws.
     */
    private static final int WRITTEN_THROUGH = 0x1000;

    /** Callbacks that run while the process is suspended. */
    interface Observer {
        /**
         * Called before a force takes effect, or after a call that guarantees durability.
         *
         * @param writtenThrough the inodes of the files that are open for synchronous writes
         */
        void stopped(int callsBegun, int callsReturned, List<Long> writtenThrough) throws IOException;

        /** Called when a file or directory is forced. */
        void forced(long inode) throws IOException;

        /** Called when a range of a mapped file is forced. */
        void forced(long inode, long start, long end) throws IOException;
    }

    private final Process process;
    private final VirtualMachine machine;
    private final Observer observer;
    private @Nullable ObjectReference count;

    private SuspendableProcess(Process process, VirtualMachine machine, Observer observer) {
        this.process = process;
        this.machine = machine;
        this.observer = observer;
    }

    /** Returns whether this platform is supported. Files are identified through the Linux proc file system. */
    static boolean isPossible() {
        return Files.isDirectory(Path.of("/proc/self/fd"));
    }

    /**
     * Starts a process, which stays suspended until {@link #run} is called.
     *
     * @param command builds the command from the JVM options that enable debugging
     */
    static SuspendableProcess start(Function<List<String>, List<String>> command, Observer observer)
            throws IOException {
        ListeningConnector connector = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(each -> each.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Objects.requireNonNull(arguments.get("localAddress")).setValue("127.0.0.1");
        Objects.requireNonNull(arguments.get("timeout")).setValue(Long.toString(PATIENCE_MILLIS));
        try {
            String address = connector.startListening(arguments);
            String port = address.substring(address.lastIndexOf(':') + 1);
            Process process = new ProcessBuilder(command.apply(List.of(
                            "-XX:TieredStopAtLevel=1",
                            "-agentlib:jdwp=transport=dt_socket,server=n,suspend=y,address=127.0.0.1:" + port)))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try {
                return new SuspendableProcess(process, connector.accept(arguments), observer);
            } catch (IOException | IllegalConnectorArgumentsException e) {
                process.destroyForcibly();
                throw e;
            } finally {
                connector.stopListening(arguments);
            }
        } catch (IllegalConnectorArgumentsException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Runs the process until it exits, and returns whether its output contains the given line. */
    boolean run(String line) throws IOException, InterruptedException {
        FORCING.keySet().forEach(this::watch);
        watch(COUNTING);
        process.getOutputStream().close();
        while (true) {
            EventSet events = machine.eventQueue().remove(PATIENCE_MILLIS);
            if (events == null) {
                throw new IOException("the storage's process has made no call for " + PATIENCE_MILLIS + " ms");
            }
            for (Event event : events) {
                if (event instanceof VMDeathEvent || event instanceof VMDisconnectEvent) {
                    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains(line);
                }
                handle(event);
            }
            events.resume();
        }
    }

    private void watch(String type) {
        List<ReferenceType> loaded = machine.classesByName(type);
        if (loaded.isEmpty()) {
            ClassPrepareRequest request = machine.eventRequestManager().createClassPrepareRequest();
            request.addClassFilter(type);
            request.setSuspendPolicy(EventRequest.SUSPEND_ALL);
            request.enable();
        } else {
            loaded.forEach(this::stopIn);
        }
    }

    private void stopIn(ReferenceType type) {
        String name = FORCING.getOrDefault(type.name(), PROMISED);
        for (Method method : type.methodsByName(name)) {
            if (method.isNative()) {
                // A native method cannot have a breakpoint, so suspend on method entry events of its class instead.
                MethodEntryRequest request = machine.eventRequestManager().createMethodEntryRequest();
                request.addClassFilter(type);
                request.setSuspendPolicy(EventRequest.SUSPEND_ALL);
                request.enable();
            } else {
                EventRequest request = machine.eventRequestManager().createBreakpointRequest(method.location());
                request.setSuspendPolicy(EventRequest.SUSPEND_ALL);
                request.enable();
            }
        }
    }

    private void handle(Event event) throws IOException {
        if (event instanceof ClassPrepareEvent prepared) {
            stopIn(prepared.referenceType());
        } else if (event instanceof LocatableEvent stop) {
            Method method = stop.location().method();
            String type = method.declaringType().name();
            boolean promise = type.equals(COUNTING);
            if (!promise && !method.name().equals(FORCING.get(type))) {
                return;
            }
            try {
                StackFrame frame = stop.thread().frame(0);
                if (promise) {
                    count = frame.thisObject();
                }
                observer.stopped(counted("begun"), counted("returned"), openFiles(WRITTEN_THROUGH));
                if (method.isNative()) {
                    // The file cannot be identified here, so treat every open file as forced.
                    for (long inode : openFiles(0)) {
                        observer.forced(inode);
                    }
                } else if (!promise) {
                    force(frame);
                }
            } catch (IncompatibleThreadStateException impossible) {
                throw new IllegalStateException("the thread is suspended", impossible);
            }
        }
    }

    /** Returns the inodes of the files that the process has open with all the given flags. */
    private List<Long> openFiles(int wanted) throws IOException {
        List<Long> inodes = new ArrayList<>();
        Path descriptors = Path.of("/proc/" + process.pid() + "/fd");
        try (DirectoryStream<Path> open = Files.newDirectoryStream(descriptors)) {
            for (Path descriptor : open) {
                Path facts = descriptors.resolveSibling("fdinfo").resolve(String.valueOf(descriptor.getFileName()));
                Matcher flags = FLAGS.matcher(Files.readString(facts));
                if (flags.find() && (Long.parseLong(flags.group(1), 8) & wanted) == wanted) {
                    inodes.add(PowerLossDirectory.inode(descriptor));
                }
            }
        }
        return inodes;
    }

    private int counted(String field) {
        ObjectReference object = count;
        return object == null ? 0 : ((IntegerValue) field(object, field)).value();
    }

    private static Value field(ObjectReference object, String name) {
        ReferenceType type = object.referenceType();
        Field field = type.fieldByName(name);
        if (field == null) {
            throw new IllegalStateException(type.name() + " has no field " + name + " in this Java");
        }
        return object.getValue(field);
    }

    private void force(StackFrame frame) throws IOException {
        ObjectReference forced = frame.thisObject();
        if (forced == null) {
            forceMapped(frame.getArgumentValues());
            return;
        }
        ObjectReference descriptor = forced.referenceType().name().equals("java.io.FileDescriptor")
                ? forced
                : (ObjectReference) field(forced, "fd");
        int number = ((IntegerValue) field(descriptor, "fd")).value();
        if (number >= 0) {
            observer.forced(PowerLossDirectory.inode(Path.of("/proc/" + process.pid() + "/fd/" + number)));
        }
    }

    /** The arguments are the file, the mapping's address, whether it is persistent memory, the start and the length. */
    private void forceMapped(List<Value> arguments) throws IOException {
        long start = ((LongValue) arguments.get(1)).value() + ((LongValue) arguments.get(3)).value();
        long length = ((LongValue) arguments.get(4)).value();
        for (String line : Files.readAllLines(Path.of("/proc/" + process.pid() + "/maps"))) {
            Matcher region = MAPPING.matcher(line);
            if (region.lookingAt()) {
                long from = Long.parseUnsignedLong(region.group(1), 16);
                if (from <= start && start < Long.parseUnsignedLong(region.group(2), 16)) {
                    // The operating system forces whole pages.
                    long offset = (start - from + Long.parseLong(region.group(3), 16)) & -PAGE_BYTES;
                    observer.forced(Long.parseLong(region.group(4)), offset, offset + length + PAGE_BYTES);
                    return;
                }
            }
        }
    }

    @Override
    public void close() {
        try {
            machine.dispose();
        } catch (VMDisconnectedException ended) {
            // The process has already exited.
        }
        process.destroyForcibly();
    }
}
