package io.zookit.architecture;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the exported types of a compiled module as text: the declaration of each type, followed by its sorted
 * members. The text includes nullness, and the values of constants, which a compiler copies into the calling code.
 * Members that a type inherits from an inaccessible superclass are listed as its own.
 */
final class ContractText {
    private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");
    private static final Set<String> OF_EVERY_ENUM = Set.of("values", "valueOf");

    private ContractText() {}

    /**
     * Returns the types that a module exports to all other modules.
     *
     * @param classes the module's directory of classes
     * @param loader loads those classes and their dependencies
     */
    static List<ContractType> of(Path classes, ClassLoader loader) throws IOException, ReflectiveOperationException {
        ModuleReference module = ModuleFinder.of(classes).findAll().iterator().next();
        Set<String> exported = module.descriptor().exports().stream()
                .filter(exports -> !exports.isQualified() && !exports.source().endsWith(".internal"))
                .map(ModuleDescriptor.Exports::source)
                .collect(Collectors.toSet());
        List<ContractType> types = new ArrayList<>();
        try (ModuleReader reader = module.open();
                Stream<String> files = reader.list()) {
            List<String> names = files.filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
                    .map(file ->
                            file.substring(0, file.length() - ".class".length()).replace('/', '.'))
                    .filter(name -> exported.contains(name.substring(0, name.lastIndexOf('.'))))
                    .toList();
            for (String name : names) {
                Class<?> type = Class.forName(name, false, loader);
                if (isVisible(type)) {
                    types.add(new ContractType(type.getCanonicalName(), head(type), lines(type)));
                }
            }
        }
        return types;
    }

    private static boolean isVisible(Class<?> type) {
        for (Class<?> at = type; at != null; at = at.getDeclaringClass()) {
            if (!isVisible(at.getModifiers())) {
                return false;
            }
        }
        return !type.isAnonymousClass() && !type.isLocalClass();
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String head(Class<?> type) {
        List<String> words = new ArrayList<>();
        boolean closed = type.isEnum() || type.isRecord();
        if (!closed && !type.isInterface() && Modifier.isAbstract(type.getModifiers())) {
            words.add("abstract");
        }
        if (!closed && Modifier.isFinal(type.getModifiers())) {
            words.add("final");
        }
        words.add(type.isInterface() ? "interface" : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class");
        words.add(type.getCanonicalName() + typeParameters(type.getTypeParameters()));
        AnnotatedType parent = withHiddenSuperclasses(type).getLast().getAnnotatedSuperclass();
        if (!closed && parent != null && parent.getType() != Object.class) {
            words.add("extends " + text(parent));
        }
        String interfaces = list(Arrays.stream(type.getAnnotatedInterfaces())
                .filter(each -> !(each.getType() instanceof Class<?> raw) || isVisible(raw))
                .map(ContractText::text)
                .sorted());
        if (!interfaces.isEmpty()) {
            words.add((type.isInterface() ? "extends " : "implements ") + interfaces);
        }
        if (type.isSealed()) {
            words.add("permits "
                    + list(Arrays.stream(type.getPermittedSubclasses())
                            .filter(ContractText::isVisible)
                            .map(Class::getCanonicalName)
                            .sorted()));
        }
        return String.join(" ", words);
    }

    /** Returns a type, followed by its superclasses below the first accessible one. */
    private static Deque<Class<?>> withHiddenSuperclasses(Class<?> type) {
        Deque<Class<?>> chain = new ArrayDeque<>(List.of(type));
        for (Class<?> at = type.getSuperclass(); at != null && !isVisible(at); at = at.getSuperclass()) {
            chain.add(at);
        }
        return chain;
    }

    private static SortedSet<String> lines(Class<?> type) throws IllegalAccessException {
        SortedSet<String> lines = new TreeSet<>();
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isOffered(constructor)) {
                lines.add("new" + parameters(constructor));
            }
        }
        Set<String> overridden = new HashSet<>();
        for (Class<?> declaring : withHiddenSuperclasses(type)) {
            addMembers(declaring, overridden, lines);
        }
        return lines;
    }

    private static void addMembers(Class<?> type, Set<String> overridden, Set<String> lines)
            throws IllegalAccessException {
        for (Field field : type.getDeclaredFields()) {
            if (field.isEnumConstant()) {
                lines.add("constant " + field.getName());
            } else if (isOffered(field)) {
                lines.add(field(field));
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            boolean known = OF_EVERY_OBJECT.contains(method.getName())
                    || (type.isEnum() && OF_EVERY_ENUM.contains(method.getName()));
            if (isOffered(method)
                    && !known
                    && overridden.add(method.getName() + Arrays.toString(method.getParameterTypes()))) {
                lines.add(method(method));
            }
        }
    }

    private static boolean isOffered(Member member) {
        return isVisible(member.getModifiers()) && !member.isSynthetic();
    }

    private static String field(Field field) throws IllegalAccessException {
        String line = words(field) + text(field.getAnnotatedType()) + " " + field.getName();
        boolean inlined = Modifier.isStatic(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class);
        if (!inlined) {
            return line;
        }
        field.setAccessible(true);
        return line + " = " + String.valueOf(field.get(null)).replace("\n", "\\n");
    }

    private static String method(Method method) {
        // An annotation element with a default value is optional, like a default method.
        String kind = method.isDefault() || method.getDefaultValue() != null ? "default " : "";
        String words = method.getDefaultValue() == null ? words(method) : "";
        String typeParameters = typeParameters(method.getTypeParameters());
        String spaced = typeParameters.isEmpty() ? "" : typeParameters + " ";
        return words + kind + spaced + text(method.getAnnotatedReturnType()) + " " + method.getName()
                + parameters(method);
    }

    private static String words(Member member) {
        int modifiers = member.getModifiers();
        int relevant = Modifier.PROTECTED | Modifier.ABSTRACT | Modifier.STATIC | Modifier.FINAL;
        boolean finalAnyway = Modifier.isFinal(member.getDeclaringClass().getModifiers()) && member instanceof Method;
        String words = Modifier.toString(modifiers & (finalAnyway ? relevant & ~Modifier.FINAL : relevant));
        return words.isEmpty() ? "" : words + " ";
    }

    private static String parameters(Executable executable) {
        String parameters =
                list(Arrays.stream(executable.getAnnotatedParameterTypes()).map(ContractText::text));
        String thrown = list(Arrays.stream(executable.getAnnotatedExceptionTypes())
                .map(ContractText::text)
                .sorted());
        return "(" + parameters + ")" + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private static String typeParameters(TypeVariable<?>[] variables) {
        if (variables.length == 0) {
            return "";
        }
        return "<"
                + list(Arrays.stream(variables).map(variable -> {
                    String bounds = Arrays.stream(variable.getAnnotatedBounds())
                            .filter(bound -> bound.getType() != Object.class)
                            .map(ContractText::text)
                            .collect(Collectors.joining(" & "));
                    return variable.getName() + (bounds.isEmpty() ? "" : " extends " + bounds);
                }))
                + ">";
    }

    private static String text(AnnotatedType type) {
        String mark = type.isAnnotationPresent(Nullable.class) ? "@Nullable " : "";
        if (type instanceof AnnotatedArrayType array) {
            return text(array.getAnnotatedGenericComponentType()) + (mark.isEmpty() ? "[]" : " " + mark + "[]");
        }
        if (type instanceof AnnotatedParameterizedType parameterized) {
            Type raw = ((ParameterizedType) parameterized.getType()).getRawType();
            String arguments = list(Arrays.stream(parameterized.getAnnotatedActualTypeArguments())
                    .map(ContractText::text));
            return mark + name(raw) + "<" + arguments + ">";
        }
        if (type instanceof AnnotatedWildcardType wildcard) {
            AnnotatedType[] lower = wildcard.getAnnotatedLowerBounds();
            return lower.length > 0
                    ? "? super " + text(lower[0])
                    : "? extends " + text(wildcard.getAnnotatedUpperBounds()[0]);
        }
        return mark + name(type.getType());
    }

    private static String name(Type type) {
        if (type instanceof Class<?> named) {
            String name = named.getCanonicalName();
            return name.startsWith("java.lang.") ? name.substring("java.lang.".length()) : name;
        }
        return type.getTypeName();
    }

    private static String list(Stream<String> words) {
        return words.collect(Collectors.joining(", "));
    }
}
