package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules about classes that wrap an implementation of a contract. */
@Tag("slow")
class WrappingRulesTest {
    /**
     * Reason: contracts are extended with default methods. A wrapper that does not delegate such a method still
     * compiles, but hides the wrapped implementation of it.
     */
    @Test
    void aWrapperDelegatesEveryMethodOfItsContract() {
        assertEquals(List.of(), forgotten(SourceTree.here().classes()));
    }

    /** Reason: a rule passes trivially if the scan finds nothing. */
    @Test
    void aMissingDelegationIsDetected() {
        Collection<JavaClass> here = new ClassFileImporter().importClasses(Contract.class, Wrapper.class);
        assertEquals(
                List.of(Wrapper.class.getName() + " does not hand on Contract.added()"),
                forgotten(here, Contract.class.getPackageName()));
    }

    private static List<String> forgotten(Iterable<JavaClass> classes) {
        return forgotten(classes, "io.zookit.spi");
    }

    private static List<String> forgotten(Iterable<JavaClass> classes, String contracts) {
        List<String> forgotten = new ArrayList<>();
        for (JavaClass type : classes) {
            for (JavaClass contract : type.getAllRawInterfaces()) {
                if (contract.getPackageName().startsWith(contracts) && wraps(type, contract)) {
                    contract.getMethods().stream()
                            .filter(method -> !method.getModifiers().contains(JavaModifier.STATIC))
                            .filter(method -> !declares(type, method) && !declinesBlocks(type, method))
                            .map(method -> type.getName() + " does not hand on " + contract.getSimpleName() + "."
                                    + method.getName() + "()")
                            .forEach(forgotten::add);
                }
            }
        }
        return forgotten.stream().sorted().toList();
    }

    private static boolean wraps(JavaClass type, JavaClass contract) {
        // ExporterView is a filter: it must not forward management access that is added later.
        return !type.getModifiers().contains(JavaModifier.ABSTRACT)
                && !type.getName().equals("io.zookit.kernel.ExporterView")
                && type.getFields().stream()
                        .anyMatch(field -> field.getRawType().equals(contract));
    }

    /** These sinks inspect each znode, so the storage must decode blocks for them. */
    private static boolean declinesBlocks(JavaClass type, JavaMethod method) {
        return type.getName().matches(".*\\.(AclRecordingSink|CheckedSnapshot\\$1)")
                && List.of("acceptsBlocks", "block").contains(method.getName());
    }

    private static boolean declares(JavaClass type, JavaMethod method) {
        String[] parameters =
                method.getRawParameterTypes().stream().map(JavaClass::getName).toArray(String[]::new);
        return Stream.concat(
                        Stream.of(type),
                        type.getRawInterfaces().stream()
                                .filter(base -> base.getSimpleName().startsWith("Forwarding")))
                .anyMatch(owner ->
                        owner.tryGetMethod(method.getName(), parameters).isPresent());
    }

    private interface Contract {
        void first();

        default void added() {}
    }

    private record Wrapper(Contract wrapped) implements Contract {
        @Override
        public void first() {
            wrapped.first();
        }
    }
}
