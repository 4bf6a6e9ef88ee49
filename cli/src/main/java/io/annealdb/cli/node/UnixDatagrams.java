package io.annealdb.cli.node;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/** Sends datagrams to Unix sockets of 64-bit Linux through the C library: the JDK has none. */
final class UnixDatagrams {
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int PATH_MAX = 108;
    private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO =
            CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));

    private UnixDatagrams() {}

    /**
     * @param to the path of a socket, or {@code @} and its name in the abstract namespace
     */
    static void send(String to, String text) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = address(arena, to);
            MemorySegment message =
                    arena.allocateFrom(JAVA_BYTE, text.getBytes(StandardCharsets.UTF_8));
            MemorySegment state = arena.allocate(CALL_STATE);
            int socket =
                    (int)
                            function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT)
                                    .invokeExact(state, (int) AF_UNIX, SOCK_DGRAM, 0);
            check(socket, state);
            try {
                check(sendTo(socket, message, address, state), state);
            } finally {
                int _ = (int) function("close", JAVA_INT, JAVA_INT).invokeExact(state, socket);
            }
        } catch (Throwable e) { // what a method handle declares
            Throwables.throwIfInstanceOf(e, IOException.class);
            Throwables.throwIfUnchecked(e);
            throw new IOException(e);
        }
    }

    private static long sendTo(
            int socket, MemorySegment message, MemorySegment address, MemorySegment state)
            throws Throwable {
        MethodHandle sendto =
                function(
                        "sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS,
                        JAVA_INT);
        int addressBytes = (int) address.byteSize();
        return (long)
                sendto.invokeExact(
                        state, socket, message, message.byteSize(), 0, address, addressBytes);
    }

    /** A {@code sockaddr_un}, as long as its path. */
    private static MemorySegment address(Arena arena, String to) throws IOException {
        byte[] path = to.getBytes(StandardCharsets.UTF_8);
        if (path.length > PATH_MAX) {
            throw new IOException("the path is too long for a socket");
        }
        if (path[0] == '@') {
            path[0] = 0;
        }
        MemorySegment address = arena.allocate(Short.BYTES + path.length, Short.BYTES);
        address.set(JAVA_SHORT, 0, AF_UNIX);
        MemorySegment.copy(path, 0, address, JAVA_BYTE, Short.BYTES, path.length);
        return address;
    }

    /** A function of the C library, whose first argument receives {@code errno}. */
    @SuppressWarnings("restricted")
    private static MethodHandle function(
            String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(result, arguments),
                Linker.Option.captureCallState("errno"));
    }

    private static void check(long result, MemorySegment state) throws IOException {
        if (result < 0) {
            throw new IOException("errno " + state.get(JAVA_INT, ERRNO));
        }
    }
}
