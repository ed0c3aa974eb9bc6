package org.calx.acceptance.released;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a program compiled against a class can link to, one fact a line. Inherited members count as the class's own, so a method
 * may move to a superclass and a class to another module.
 */
final class JavaSurface {
    private final Map<String, ClassModel> parsed = new HashMap<>();

    /** The facts of a class, such as {@code java org.calx.model.Side static BUY: org.calx.model.Side}; none unless it is public. */
    Stream<String> facts(ClassModel type) {
        if (!isPublic(type)) {
            return Stream.empty();
        }
        Set<String> facts = new LinkedHashSet<>();
        facts.add(type.flags().has(AccessFlag.INTERFACE) ? "is an interface" : "is a class");
        if (!type.flags().has(AccessFlag.FINAL)
                && type.findAttribute(Attributes.permittedSubclasses()).isEmpty()) {
            facts.add("can be extended");
        }
        addMembers(type, true, facts);
        String name = name(type.thisClass().asSymbol());
        return facts.stream().map(fact -> "java " + name + " " + fact);
    }

    private void addMembers(ClassModel type, boolean isOwn, Set<String> facts) {
        type.fields().stream()
                .filter(field -> isVisible(field.flags()))
                .forEach(field ->
                        facts.add(modifiers(field.flags()) + field.fieldName() + ": " + name(field.fieldTypeSymbol())));
        type.methods().stream()
                .filter(method -> isVisible(method.flags()))
                .filter(method -> isOwn || !method.methodName().equalsString("<init>"))
                .filter(method -> !method.methodName().stringValue().matches("equals|hashCode|toString"))
                .forEach(method -> facts.add(modifiers(method.flags())
                        + method.methodName()
                        + method.methodTypeSymbol().parameterList().stream()
                                .map(JavaSurface::name)
                                .collect(Collectors.joining(", ", "(", "): "))
                        + name(method.methodTypeSymbol().returnType())));
        List<ClassEntry> parents = Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .filter(parent -> !parent.name().equalsString("java/lang/Object"))
                .toList();
        for (ClassEntry entry : parents) {
            ClassModel parent = load(entry.asInternalName());
            if (isPublic(parent)) {
                facts.add("is a " + name(entry.asSymbol()));
            }
            if (entry.asInternalName().startsWith("org/calx/")) {
                addMembers(parent, false, facts);
            }
        }
    }

    /** A nested class is reachable only through a public enclosing class. */
    private boolean isPublic(ClassModel type) {
        String name = type.thisClass().asInternalName();
        int nested = name.lastIndexOf('$');
        return type.flags().has(AccessFlag.PUBLIC) && (nested < 0 || isPublic(load(name.substring(0, nested))));
    }

    private static boolean isVisible(AccessFlags flags) {
        return (flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED)) && !flags.has(AccessFlag.SYNTHETIC);
    }

    private static String modifiers(AccessFlags flags) {
        return (flags.has(AccessFlag.PROTECTED) ? "protected " : "") + (flags.has(AccessFlag.STATIC) ? "static " : "");
    }

    private static String name(ClassDesc type) {
        if (type.isArray()) {
            return name(type.componentType()) + "[]";
        }
        return type.packageName().isEmpty() ? type.displayName() : type.packageName() + "." + type.displayName();
    }

    private ClassModel load(String internalName) {
        return parsed.computeIfAbsent(internalName, name -> {
            try (InputStream bytes = ClassLoader.getSystemResourceAsStream(name + ".class")) {
                return ClassFile.of().parse(bytes.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
