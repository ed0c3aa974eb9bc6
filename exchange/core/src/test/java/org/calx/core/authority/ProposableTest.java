package org.calx.core.authority;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.calx.model.OperatorCommand;
import org.calx.model.OperatorCommand.Proposable;
import org.junit.jupiter.api.Test;

/** No command that takes two people passes with one because it cannot wait for the other. */
class ProposableTest {

    @Test
    void everyCommandWithAPrivilegeOfTwoPeopleCanWait() throws ReflectiveOperationException {
        List<Class<?>> commands = commands(OperatorCommand.class).toList();
        assertThat(commands).hasSizeGreaterThan(20);
        for (Class<?> command : commands) {
            if (empty(command).privilege().people() == 2) {
                assertThat(command).isAssignableTo(Proposable.class);
            }
        }
    }

    private static Stream<Class<?>> commands(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Arrays.stream(type.getPermittedSubclasses()).flatMap(ProposableTest::commands);
    }

    /** One with nothing in it: what it takes does not depend on more. */
    private static OperatorCommand empty(Class<?> command) throws ReflectiveOperationException {
        Constructor<?> constructor = command.getDeclaredConstructors()[0];
        Object[] nothing = Arrays.stream(constructor.getParameterTypes())
                .map(type -> Array.get(Array.newInstance(type, 1), 0))
                .toArray();
        return (OperatorCommand) constructor.newInstance(nothing);
    }
}
