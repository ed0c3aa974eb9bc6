package org.calx.service.internal.changes;

import static java.lang.constant.ConstantDescs.CD_Double;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_double;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;

/** Reads and compares the stored fields of one class: a record's components, or else the public fields that are not transient. */
final class StoredFields {
    private static final MethodTypeDesc MATCHES =
            MethodTypeDesc.of(CD_boolean, CD_Object, CD_long.arrayType(), CD_Object.arrayType());
    private static final int OBJECT_SLOT = 1;
    private static final int PRIMITIVES_SLOT = 2;
    private static final int REFERENCES_SLOT = 3;
    private static final ClassValue<StoredFields> KNOWN = new ClassValue<>() {
        @Override
        protected StoredFields computeValue(Class<?> type) {
            return new StoredFields(type);
        }
    };

    private final List<Field> primitives = new ArrayList<>();
    private final List<Field> references = new ArrayList<>();
    private final Comparison comparison;

    /** Compares an object with values that were read from it. It is generated, since reflection is too slow for every commit. */
    interface Comparison {
        boolean matches(Object object, long[] primitives, Object[] references);
    }

    private StoredFields(Class<?> type) {
        for (Field field : type.isRecord() ? type.getDeclaredFields() : type.getFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())) {
                field.setAccessible(true);
                (field.getType().isPrimitive() ? primitives : references).add(field);
            }
        }
        boolean isVisible = Modifier.isPublic(type.getModifiers()) && primitives.size() + references.size() > 0;
        if (!type.isRecord() && !isVisible) {
            throw new IllegalArgumentException(type.getTypeName() + " must be a record, or public with public fields");
        }
        comparison = type.isRecord() ? null : generate(describe(type));
    }

    static StoredFields of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Returns the comparison of a class that is not a record. */
    Comparison comparison() {
        return comparison;
    }

    long[] primitives(Object object) {
        return primitives.stream().mapToLong(field -> bits(read(field, object))).toArray();
    }

    Object[] references(Object object) {
        return references.stream().map(field -> read(field, object)).toArray();
    }

    private static long bits(Object primitive) {
        return switch (primitive) {
            case Boolean isSet -> isSet ? 1 : 0;
            case Double number -> Double.doubleToRawLongBits(number);
            default -> ((Number) primitive).longValue();
        };
    }

    private static Object read(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private Comparison generate(ClassDesc type) {
        ClassDesc name = describe(Comparison.class).nested("Generated");
        byte[] bytes = ClassFile.of().build(name, builder -> {
            builder.withInterfaceSymbols(describe(Comparison.class));
            builder.withMethodBody(INIT_NAME, MTD_void, ClassFile.ACC_PUBLIC, StoredFields::emitConstructor);
            builder.withMethodBody("matches", MATCHES, ClassFile.ACC_PUBLIC, code -> emitMatches(code, type));
        });
        try {
            Class<?> generated =
                    MethodHandles.lookup().defineHiddenClass(bytes, true).lookupClass();
            return (Comparison) generated.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void emitConstructor(CodeBuilder code) {
        code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void).return_();
    }

    /** Emits the equivalent of {@code return object.a == primitives[0] && object.b == references[0] && ...}. */
    private void emitMatches(CodeBuilder code, ClassDesc type) {
        Label differs = code.newLabel();
        code.aload(OBJECT_SLOT).checkcast(type).astore(OBJECT_SLOT);
        for (int index = 0; index < primitives.size(); index++) {
            Field field = primitives.get(index);
            code.aload(OBJECT_SLOT).getfield(type, field.getName(), describe(field.getType()));
            if (field.getType() == double.class) {
                code.invokestatic(CD_Double, "doubleToRawLongBits", MethodTypeDesc.of(CD_long, CD_double));
            } else if (field.getType() != long.class) {
                code.i2l();
            }
            code.aload(PRIMITIVES_SLOT).loadConstant(index).laload().lcmp().ifne(differs);
        }
        for (int index = 0; index < references.size(); index++) {
            Field field = references.get(index);
            code.aload(OBJECT_SLOT).getfield(type, field.getName(), describe(field.getType()));
            code.aload(REFERENCES_SLOT).loadConstant(index).aaload().if_acmpne(differs);
        }
        code.iconst_1().ireturn();
        code.labelBinding(differs).iconst_0().ireturn();
    }

    private static ClassDesc describe(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }
}
