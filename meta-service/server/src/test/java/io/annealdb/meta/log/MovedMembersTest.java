package io.annealdb.meta.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;

class MovedMembersTest {
    private static final RaftPeer MEMBER =
            RaftPeer.newBuilder().setId("m2").setAddress("meta-2:8089").build();

    private final List<RaftPeer> reconnected = new ArrayList<>();
    private final MovedMembers moved = new MovedMembers(this::resolve, reconnected::add);
    private String[] dns = {};

    private InetAddress[] resolve(String host) throws UnknownHostException {
        if (dns.length == 0 || !host.equals("meta-2")) {
            throw new UnknownHostException(host);
        }
        return Stream.of(dns).map(InetAddresses::forString).toArray(InetAddress[]::new);
    }

    private boolean reconnectsAt(String... addresses) {
        dns = addresses;
        reconnected.clear();
        moved.look(List.of(MEMBER));
        return reconnected.equals(List.of(MEMBER));
    }

    @Test
    void onlyAnotherAddressEndsAConnection() {
        assertThat(reconnectsAt("192.0.2.1")).isFalse();
        assertThat(reconnectsAt()).as("DNS is away").isFalse();
        assertThat(reconnectsAt("192.0.2.1")).isFalse();
        assertThat(reconnectsAt("2001:db8::1", "192.0.2.1")).isFalse();
        assertThat(reconnectsAt()).as("it is down").isFalse();
        assertThat(reconnectsAt("192.0.2.9")).isTrue();
        assertThat(reconnectsAt("192.0.2.9")).isFalse();
    }

    @Test
    void aMemberThatAppearsLaterIsCalledAtOnce() {
        assertThat(reconnectsAt()).isFalse();
        assertThat(reconnectsAt("192.0.2.1")).isTrue();
    }
}
