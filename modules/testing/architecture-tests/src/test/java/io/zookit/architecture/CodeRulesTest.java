package io.zookit.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasModifiers.Predicates.modifier;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules about the bytecode of the production classes. */
@Tag("slow")
class CodeRulesTest {
    private static final SourceTree SOURCE_TREE = SourceTree.here();
    private static final JavaClasses CLASSES = SOURCE_TREE.classes();
    private static final String[] PURE_PACKAGES = SourceTree.packagesOf(SOURCE_TREE.pureModules());
    private static final Set<String> MAINS = Set.of(
            "io.zookit.server.Main",
            "io.zookit.server.FoldersMain",
            "io.zookit.server.distribution.PluginConfigMain",
            "io.zookit.cli.Main",
            "io.zookit.cli.assembly.Main",
            "io.zookit.gateway.Main",
            "io.zookit.shell.Main",
            "io.zookit.launchers.Tools",
            "io.zookit.launchers.PodMain",
            "io.zookit.launchers.ServerStatusMain",
            "io.zookit.launchers.ServerStatusMain$Tls",
            "io.zookit.tck.ServerProcess",
            "io.zookit.tck.StorageProcess");

    private static final DescribedPredicate<JavaClass> PIPELINE_STAGES = resideInAPackage("io.zookit.pipeline.*..")
            .and(resideOutsideOfPackages("io.zookit.pipeline.member..", "io.zookit.pipeline.operator.."));

    /** Reason: a standalone server must be complete without the packages of ensembles and operators, which share its module. */
    @Test
    void thePackagesOfThePipelineModuleUseOnlyEarlierOnes() {
        List<DescribedPredicate<JavaClass>> order = List.of(
                PIPELINE_STAGES,
                resideInAPackage("io.zookit.pipeline.member.."),
                resideInAPackage("io.zookit.pipeline.operator.."),
                resideInAPackage("io.zookit.pipeline"));
        for (int i = 1; i < order.size(); i++) {
            noClasses()
                    .that(DescribedPredicate.or(order.subList(0, i)))
                    .should()
                    .dependOnClassesThat(order.get(i))
                    .check(CLASSES);
        }
    }

    /** Reason: the simulator and log replay require that the same input yields the same state on every machine. */
    @Test
    void pureModulesUseNoImpureApi() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE_PACKAGES)
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "java.net..",
                                "java.nio.channels..",
                                "java.nio.file..",
                                "java.util.concurrent..",
                                "java.util.logging..",
                                "java.util.random..",
                                "java.time..",
                                "org.slf4j..")
                        .or(named(
                                "java.lang.Thread",
                                "java.lang.ThreadLocal",
                                "java.lang.Runtime",
                                "java.lang.Process",
                                "java.lang.ProcessBuilder",
                                "java.io.File",
                                "java.io.FileInputStream",
                                "java.io.FileOutputStream",
                                "java.io.RandomAccessFile",
                                "java.util.Timer",
                                "java.util.Date",
                                "java.security.SecureRandom")))
                .because("a pure module uses no thread, lock, socket, file, clock, random or logger")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAnyPackage(PURE_PACKAGES)
                .should()
                .callMethodWhere(calls(
                        "java.lang.System.currentTimeMillis",
                        "java.lang.System.nanoTime",
                        "java.lang.System.identityHashCode",
                        "java.lang.System.getLogger",
                        "java.lang.Math.random",
                        "java.util.UUID.randomUUID",
                        "java.util.Collections.shuffle",
                        "java.lang.Object.wait",
                        "java.lang.Object.notify",
                        "java.lang.Object.notifyAll"))
                .because("time and randomness are injected")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAnyPackage(PURE_PACKAGES)
                .should()
                .callConstructor(java.util.Random.class)
                .because("randomness must come from an injected seed")
                .check(CLASSES);
    }

    /**
     * Reason: the simulator runs the production code, so it must not start threads, block, read the clock or create
     * randomness.
     */
    @Test
    void theReplicaUsesNoThreadsClockOrRandomness() {
        String[] replica = SourceTree.REPLICA.stream()
                .map(folder -> "io.zookit." + folder + "..")
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAnyPackage(replica)
                .or(named(
                        "io.zookit.pipeline.MemberPipeline",
                        "io.zookit.pipeline.MemberReplica",
                        "io.zookit.pipeline.MemberEventHandler"))
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "com.lmax..",
                                "java.net..",
                                "java.nio.channels..",
                                "java.nio.file..",
                                "java.time..",
                                "java.util.concurrent.locks..")
                        .or(named(
                                "java.lang.Thread",
                                "java.lang.ThreadLocal",
                                "java.lang.Process",
                                "java.io.File",
                                "java.util.Random",
                                "java.util.Timer",
                                "java.util.concurrent.CountDownLatch",
                                "java.util.concurrent.Semaphore"))
                        .or(assignableTo(Executor.class))
                        .or(assignableTo(Future.class))
                        .or(assignableTo(BlockingQueue.class)))
                .orShould()
                .callMethodWhere(calls(
                        "java.lang.System.currentTimeMillis",
                        "java.lang.System.nanoTime",
                        "java.lang.Math.random",
                        "java.lang.Object.wait"))
                .because("threads, ring buffers, clocks and randomness are injected")
                .check(CLASSES);
    }

    /** Reason: the module graph cannot show this, because the pipeline shares spi, wire and monitoring with the modules that attach to it. */
    @Test
    void thePipelineUsesNoProtocolOfMembersRelaysOrOperators() {
        noClasses()
                .that(PIPELINE_STAGES)
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "io\\.zookit\\.(spi\\.consensus\\.(Ensemble|ReplicaEvent|ConsensusEvent|MemberReport|Forwarded|Channel|Lease)|wire\\.(Relay|MemberQuery)|health\\.|monitoring\\.(admin\\.|Inspection)).*")
                .check(CLASSES);
    }

    /** Reason: a distribution may omit the module, and the other commands must still load. */
    @Test
    void oneGroupOfCommandsUsesTheHistory() {
        noClasses()
                .that()
                .resideInAPackage("io.zookit.cli..")
                .and()
                .resideOutsideOfPackage("io.zookit.cli.history")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.zookit.history..")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage("io.zookit.cli.*")
                .and()
                .resideOutsideOfPackage("io.zookit.cli.history")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.zookit.cli.history")
                .check(CLASSES);
    }

    /**
     * Reason: the state can be rebuilt, and a reference to the previous tree would retain a second copy of all data.
     */
    @Test
    void aServerKeepsOneTree() {
        fields().that()
                .haveRawType(named("io.zookit.tree.DataTree", "io.zookit.snapshotting.Recovery$Recovered"))
                .and()
                .areDeclaredInClassesThat()
                .resideInAnyPackage("io.zookit.pipeline..", "io.zookit.moves..", "io.zookit.diagnostics..")
                .should()
                // An EarlierTree exists only during one read.
                .beDeclaredInClassesThat(named("io.zookit.pipeline.state.ReplicaState", "io.zookit.moves.EarlierTree"))
                .check(CLASSES);
    }

    /** Reason: a contract that exposes a library type makes every implementation depend on that library. */
    @Test
    void theContractsExposeNoLibraryTypes() {
        noClasses()
                .that()
                .resideInAPackage("io.zookit.spi..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.netty..", "org.mapdb..", "com.lmax..", "org.slf4j..", "kotlin..")
                .because("the next implementation uses another library")
                .check(CLASSES);
    }

    /** Reason: other modules implement or use the contracts, and would all inherit any behavior in an SPI class. */
    @Test
    void theContractsAreInterfacesValuesAndExceptions() {
        ArchRuleDefinition.classes()
                .that()
                .resideInAPackage("io.zookit.spi..")
                .and()
                .areTopLevelClasses()
                .and()
                .doNotHaveSimpleName("package-info")
                .should(ArchCondition.from(DescribedPredicate.<JavaClass>describe(
                        "be an interface, a record, an enum or an exception",
                        type -> type.isInterface()
                                || type.isRecord()
                                || type.isEnum()
                                || type.isAssignableTo(Throwable.class))))
                .check(CLASSES);
    }

    /** Reason: two servers in one JVM share nothing. */
    @Test
    void noStaticFieldCanChange() {
        fields().that()
                .areStatic()
                .should()
                .beFinal()
                .because("two servers in one JVM share nothing")
                .check(CLASSES);
        fields().that()
                .areStatic()
                .and(not(modifier(JavaModifier.SYNTHETIC)))
                .should(holdAnImmutableValue())
                .because("a final reference to a mutable object is still shared state")
                .check(CLASSES);
    }

    /** Reason: configuration is passed in as a value, because two servers in one JVM share the system properties. */
    @Test
    void onlyConfigurationReadsSystemProperties() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.zookit.config")
                // The JDK's revocation settings apply to the whole JVM.
                .and(not(named("io.zookit.tls.Revocation")))
                // Logback configures itself, so no program can pass it the environment.
                .and(not(named("io.zookit.launchers.JournalEncoder")))
                .and(not(aProgram()))
                .should()
                .callMethodWhere(calls(
                        "java.lang.System.getProperty",
                        "java.lang.System.getProperties",
                        "java.lang.System.setProperty",
                        "java.lang.System.getenv",
                        "java.lang.Integer.getInteger",
                        "java.lang.Long.getLong",
                        "java.lang.Boolean.getBoolean"))
                .check(CLASSES);
    }

    /** Reason: an embedded server must not exit the host JVM, and its messages belong in the host's log. */
    @Test
    void onlyTheCommandLineExitsAndPrints() {
        noClasses()
                .that(not(aProgram()))
                .should()
                .callMethodWhere(calls("java.lang.System.exit", "java.lang.Runtime.exit", "java.lang.Runtime.halt"))
                .because("an embedded server must not end its host")
                .check(CLASSES);
        noClasses()
                .that(not(aProgram()))
                .should()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .orShould()
                .accessField(System.class, "in")
                .orShould()
                .callMethodWhere(calls("java.lang.Throwable.printStackTrace"))
                .because("a library has no console")
                .check(CLASSES);
    }

    /**
     * Reason: every thread must be named, owned and stopped, so it comes from the injected factory. Contract tests are
     * exempt because they act as callers, which have their own threads. So is the client, which runs in programs
     * without a server. The simulator runs blocking recipes on threads that it schedules and stops itself.
     */
    @Test
    void threadsComeFromTheGivenFactory() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.zookit.kernel", "io.zookit.tck", "io.zookit.client")
                .and(not(named("io.zookit.simulator.SimulatedThread")))
                .and(not(aProgram()))
                .should()
                .callConstructorWhere(
                        describe("makes a thread", call -> call.getTargetOwner().isAssignableTo(Thread.class)))
                .because("the kernel's factories name and track the threads of a server")
                .check(CLASSES);
        noClasses()
                .that()
                .resideOutsideOfPackage("io.zookit.tck")
                .should()
                .callMethodWhere(
                        describe("makes an executor with threads of its own", CodeRulesTest::usesDefaultThreads))
                .orShould()
                .callMethodWhere(calls(
                        "java.util.concurrent.ForkJoinPool.commonPool",
                        "java.util.Collection.parallelStream",
                        "java.util.stream.BaseStream.parallel"))
                .orShould()
                .dependOnClassesThat(named("java.util.Timer"))
                .because("a pool without our factory has threads that are never ended")
                .check(CLASSES);
    }

    /**
     * Reason: a public type implies a stable API, and only exported packages are stable. The exceptions remain
     * inaccessible to other modules: providers, which ServiceLoader requires to be public; launchers, which the JVM
     * starts by name; and the internal packages below a module's exported package, which need access to each other.
     */
    @Test
    void publicTypesAreOnlyInExportedPackages() {
        Set<String> exported = new HashSet<>();
        Set<String> providers = new HashSet<>();
        for (SourceModule part : SOURCE_TREE.all()) {
            if (part.name().equals("launchers")) {
                exported.addAll(part.descriptor().packages());
            }
            part.descriptor().exports().forEach(exports -> exported.add(exports.source()));
            part.descriptor().provides().forEach(provides -> providers.addAll(provides.providers()));
        }
        ArchRuleDefinition.classes()
                .that(describe(
                        "are top-level classes outside of exported packages and their inner ones, but no providers",
                        type -> type.isTopLevelClass()
                                && !providers.contains(type.getName())
                                && exported.stream().noneMatch(name -> within(type.getPackageName(), name))))
                .should()
                .notBePublic()
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    /**
     * Reason: packages in a cycle cannot be read in order or separated.
     */
    @Test
    void packagesAreFreeOfCycles() {
        slices().matching("io.zookit.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** Reason: if the protocol's components referenced the object that owns them, each could change all state. */
    @Test
    void zabClassesAreFreeOfCycles() {
        SliceAssignment byFile = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return within(type.getPackageName(), "io.zookit.zab")
                        ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the source files of zab";
            }
        };
        slices().assignedFrom(byFile).should().beFreeOfCycles().check(CLASSES);
    }

    /** Reason: the state of a role is discarded with the role only if no other class can reference it. */
    @Test
    void onlyTheNodeDependsOnTheLeaderAndLearnerRoles() {
        for (String role : List.of("io.zookit.zab.leader", "io.zookit.zab.learner")) {
            noClasses()
                    .that()
                    .resideOutsideOfPackages("io.zookit.zab", role)
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(role)
                    .check(CLASSES);
        }
    }

    /** Reason: a rule passes trivially if the scan finds nothing. */
    @Test
    void theScanFindsTheClasses() {
        assertTrue(CLASSES.size() >= 300, () -> "only " + CLASSES.size() + " classes were seen");
    }

    private static boolean within(String inner, String outer) {
        return inner.equals(outer) || inner.startsWith(outer + ".");
    }

    private static DescribedPredicate<JavaClass> named(String... names) {
        Set<String> set = Set.of(names);
        return describe("named " + set, type -> set.contains(type.getName()));
    }

    /** Matches method calls by declaring class and name, regardless of the parameters. */
    private static DescribedPredicate<JavaCall<?>> calls(String... methods) {
        Set<String> set = Set.of(methods);
        return describe(
                "is one of " + set,
                call -> set.contains(
                        call.getTargetOwner().getName() + "." + call.getTarget().getName()));
    }

    /**
     * Matches the classes that own their JVM: the command lines of the server and the tools, and the benchmarks, which
     * no server loads.
     */
    private static DescribedPredicate<JavaClass> aProgram() {
        return describe(
                "a program of its own",
                type -> MAINS.contains(type.getName().replaceFirst("\\$.*", ""))
                        || within(type.getPackageName(), "io.zookit.benchmarks")
                        || within(type.getPackageName(), "org.apache.zookeeper"));
    }

    private static boolean usesDefaultThreads(JavaCall<?> call) {
        boolean takesFactoryOrExecutor = call.getTarget().getRawParameterTypes().stream()
                .anyMatch(type -> type.isAssignableTo(ThreadFactory.class)
                        || type.getName().equals("java.util.concurrent.Executor"));
        String owner = call.getTargetOwner().getName();
        String name = call.getTarget().getName();
        return !takesFactoryOrExecutor
                && (owner.equals("java.util.concurrent.Executors") && name.startsWith("new")
                        || owner.equals("java.util.concurrent.CompletableFuture") && name.endsWith("Async"));
    }

    private static ArchCondition<JavaField> holdAnImmutableValue() {
        List<String> mutableTypes = Arrays.asList(
                "java.util.ArrayList",
                "java.util.ArrayDeque",
                "java.util.HashMap",
                "java.util.HashSet",
                "java.util.LinkedHashMap",
                "java.util.TreeMap",
                "java.util.BitSet",
                "java.util.EnumMap",
                "java.util.Random",
                "java.util.zip.CRC32",
                "java.util.zip.CRC32C",
                "java.lang.StringBuilder",
                "java.lang.ThreadLocal",
                "java.nio.ByteBuffer");
        return new ArchCondition<>("hold an immutable value") {
            @Override
            public void check(JavaField field, ConditionEvents events) {
                JavaClass type = field.getRawType();
                boolean concurrent = type.getPackageName().startsWith("java.util.concurrent")
                        && !type.getName().equals("java.util.concurrent.TimeUnit");
                // A private array can be a constant table, but other classes can modify an accessible one.
                boolean exposedArray = type.isArray() && !field.getModifiers().contains(JavaModifier.PRIVATE);
                if (concurrent || exposedArray || mutableTypes.contains(type.getName())) {
                    events.add(SimpleConditionEvent.violated(field, field.getFullName() + " is a " + type.getName()));
                }
            }
        };
    }
}
