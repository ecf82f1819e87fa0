package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Finds {@code synchronized} in the bytecode, which is the only place where a synchronized block is visible. */
class LockRulesTest {
    /** Reason: replicated state has one writer. A lock in it would hide a second one. */
    @Test
    void pureModulesHaveNoLock() {
        List<String> violations = new ArrayList<>();
        for (SourceModule module : SourceTree.here().pureModules()) {
            for (Path file : SourceTree.filesBelow(module.classes(), ".class")) {
                scan(file, violations);
            }
        }
        assertTrue(violations.isEmpty(), () -> String.join("\n", violations));
    }

    /** Reason: only one thread runs the replica at a time, and a lock would deadlock the single-threaded simulator. */
    @Test
    void theReplicaHasNoLock() {
        List<String> violations = new ArrayList<>();
        Path classes = SourceTree.here().module("pipeline").classes();
        for (String folder : SourceTree.REPLICA) {
            List<Path> files =
                    SourceTree.filesBelow(classes.resolve("io/zookit/" + folder.replace('.', '/')), ".class");
            assertFalse(files.isEmpty(), folder);
            files.forEach(file -> scan(file, violations));
        }
        assertTrue(violations.isEmpty(), () -> String.join("\n", violations));
    }

    /** Reason: a rule passes trivially if the scan finds nothing. */
    @Test
    void synchronizedMethodsAndBlocksAreDetected() throws URISyntaxException {
        List<String> violations = new ArrayList<>();
        scan(Path.of(Locked.class.getResource("LockRulesTest$Locked.class").toURI()), violations);
        assertEquals(2, violations.size(), violations::toString);
    }

    private static void scan(Path file, List<String> violations) {
        reader(file).accept(new Locks(file, violations), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    private static ClassReader reader(Path file) {
        try {
            return new ClassReader(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Examples of the locking that a pure module must not contain. */
    private static final class Locked {
        private int value;

        synchronized void method() {
            value++;
        }

        void block() {
            synchronized (this) {
                value++;
            }
        }
    }

    private static final class Locks extends ClassVisitor {
        private final Path file;
        private final List<String> violations;

        Locks(Path file, List<String> violations) {
            super(Opcodes.ASM9);
            this.file = file;
            this.violations = violations;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            if ((access & Opcodes.ACC_SYNCHRONIZED) != 0) {
                violations.add(file + " " + name + " is synchronized");
            }
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitInsn(int opcode) {
                    if (opcode == Opcodes.MONITORENTER) {
                        violations.add(file + " " + name + " has a synchronized block");
                    }
                }
            };
        }
    }
}
