package io.zookit.growth;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.HashSet;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A Java agent that makes the server and the collections of the JDK report their work to {@link StepCounter}. A step is a method
 * call, an iteration of a loop, or an element that {@link System#arraycopy} copies.
 */
public final class StepAgent implements ClassFileTransformer {
    private static final String COUNTER = Type.getInternalName(StepCounter.class);

    private StepAgent() {}

    /** Writes the jar for the option {@code -javaagent}. The agent itself is loaded from the class path. */
    static void writeJar(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", StepAgent.class.getName());
        attributes.putValue("Can-Retransform-Classes", "true");
        attributes.putValue("Boot-Class-Path", jar.getFileName().toString());
        try (JarOutputStream output = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream counter = StepAgent.class.getResourceAsStream("/" + COUNTER + ".class")) {
            output.putNextEntry(new JarEntry(COUNTER + ".class"));
            counter.transferTo(output);
        }
    }

    public static void premain(String arguments, Instrumentation instrumentation)
            throws IOException, UnmodifiableClassException {
        // The JVM does not transform a class that a transformation loads, so load those first.
        try (InputStream sample = Object.class.getResourceAsStream("/java/util/HashMap.class")) {
            instrument(sample.readAllBytes());
        }
        Class<?>[] loaded = Stream.of(instrumentation.getAllLoadedClasses())
                .filter(type -> isCounted(Type.getInternalName(type)) && instrumentation.isModifiableClass(type))
                .toArray(Class<?>[]::new);
        instrumentation.addTransformer(new StepAgent(), true);
        instrumentation.retransformClasses(loaded);
    }

    private static boolean isCounted(String name) {
        return name.startsWith("java/util/")
                || (name.startsWith("io/zookit/") && !name.startsWith("io/zookit/growth/"));
    }

    @Override
    public byte[] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        try {
            return name != null && isCounted(name) ? instrument(bytes) : null;
        } catch (RuntimeException failure) {
            // The JVM would ignore the exception, and the class would not be counted.
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
            throw failure;
        }
    }

    private static byte[] instrument(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        return new CountingMethod(super.visitMethod(access, name, descriptor, signature, exceptions));
                    }
                },
                0);
        return writer.toByteArray();
    }

    private static final class CountingMethod extends MethodVisitor {
        private final Set<Label> earlierLabels = new HashSet<>();

        CountingMethod(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            step();
        }

        @Override
        public void visitLabel(Label label) {
            earlierLabels.add(label);
            super.visitLabel(label);
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            if (earlierLabels.contains(target)) {
                step();
            }
            super.visitJumpInsn(opcode, target);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (owner.equals("java/lang/System") && name.equals("arraycopy")) {
                // The length is the last argument.
                super.visitInsn(Opcodes.DUP);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, COUNTER, "add", "(I)V", false);
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        private void step() {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, COUNTER, "step", "()V", false);
        }
    }
}
