/* The native half of SingleSteps, for Linux on x86-64. With the trap flag set, the processor raises SIGTRAP after every instruction. */
#define _GNU_SOURCE
#include <jvmti.h>
#include <jvmticmlr.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <ucontext.h>

#define TRAP_FLAG 0x100
#define NATIVE(name) Java_org_calx_bench_steps_SingleSteps_##name

static jvmtiEnv *jvmti;
static jlong *trace;
static volatile jlong length;
static jlong capacity;
static volatile int is_stepping;
static __thread FILE *code_map;

static void on_trap(int signal, siginfo_t *info, void *context) {
    greg_t *registers = ((ucontext_t *) context)->uc_mcontext.gregs;
    if (!is_stepping || length == capacity) {
        registers[REG_EFL] &= ~TRAP_FLAG;
        return;
    }
    registers[REG_EFL] |= TRAP_FLAG;
    trace[length++] = registers[REG_RIP];
    trace[length++] = registers[REG_RSP];
}

static void write_method(jmethodID method) {
    jclass type;
    char *type_name, *name;
    (*jvmti)->GetMethodDeclaringClass(jvmti, method, &type);
    (*jvmti)->GetClassSignature(jvmti, type, &type_name, NULL);
    (*jvmti)->GetMethodName(jvmti, method, &name, NULL, NULL);
    fprintf(code_map, " %s%s", type_name + 1, name);
    (*jvmti)->Deallocate(jvmti, (unsigned char *) type_name);
    (*jvmti)->Deallocate(jvmti, (unsigned char *) name);
}

/* Writes a line for each run of instructions: its end address, then its inlined methods, outermost first. */
static void JNICALL on_code(jvmtiEnv *env, jmethodID method, jint size, const void *start, jint map_length,
        const jvmtiAddrLocationMap *map, const void *info) {
    if (code_map == NULL) {
        return;
    }
    fprintf(code_map, "%lx\n", (long) start);
    const jvmtiCompiledMethodLoadInlineRecord *inlined = info;
    for (int i = 0; inlined != NULL && i < inlined->numpcs; i++) {
        fprintf(code_map, "%lx", (long) inlined->pcinfo[i].pc);
        for (int frame = inlined->pcinfo[i].numstackframes - 1; frame >= 0; frame--) {
            write_method(inlined->pcinfo[i].methods[frame]);
        }
        fputc('\n', code_map);
    }
    fprintf(code_map, "%lx", (long) start + size);
    write_method(method);
    fputc('\n', code_map);
}

/* While the event is enabled, the compiler records the origin of every instruction and not only of safepoints. */
JNIEXPORT jint JNICALL JNI_OnLoad(JavaVM *vm, void *reserved) {
    jvmtiCapabilities capabilities = {.can_generate_compiled_method_load_events = 1};
    jvmtiEventCallbacks callbacks = {.CompiledMethodLoad = on_code};
    struct sigaction action = {.sa_sigaction = on_trap, .sa_flags = SA_SIGINFO};
    int failed = (*vm)->GetEnv(vm, (void **) &jvmti, JVMTI_VERSION_1_2)
            || (*jvmti)->AddCapabilities(jvmti, &capabilities)
            || (*jvmti)->SetEventCallbacks(jvmti, &callbacks, sizeof callbacks)
            || (*jvmti)->SetEventNotificationMode(jvmti, JVMTI_ENABLE, JVMTI_EVENT_COMPILED_METHOD_LOAD, NULL)
            || sigaction(SIGTRAP, &action, NULL);
    return failed ? JNI_ERR : JNI_VERSION_10;
}

JNIEXPORT void JNICALL NATIVE(start)(JNIEnv *env, jclass type, jobject buffer) {
    trace = (*env)->GetDirectBufferAddress(env, buffer);
    capacity = (*env)->GetDirectBufferCapacity(env, buffer);
    length = 0;
    is_stepping = 1;
    raise(SIGTRAP);
}

JNIEXPORT jint JNICALL NATIVE(stop)(JNIEnv *env, jclass type) {
    is_stepping = 0;
    return length;
}

JNIEXPORT void JNICALL NATIVE(writeCodeMap)(JNIEnv *env, jclass type, jstring file) {
    const char *name = (*env)->GetStringUTFChars(env, file, NULL);
    code_map = fopen(name, "w");
    (*env)->ReleaseStringUTFChars(env, file, name);
    if (code_map != NULL) {
        (*jvmti)->GenerateEvents(jvmti, JVMTI_EVENT_COMPILED_METHOD_LOAD);
        fclose(code_map);
        code_map = NULL;
    }
}
