package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class AddressesTest {
    @Test
    void aNodeAdvertisesWhatItIsBoundToInAFormThatOthersCanCall() {
        assertThat(advertised("[::1]")).isEqualTo("[::1]:8088");
        assertThat(advertised("[2001:db8:0:0::7]")).isEqualTo("[2001:db8::7]:8088");
        assertThat(advertised("192.0.2.7")).isEqualTo("192.0.2.7:8088");
        assertThat(advertised("localhost")).isEqualTo("localhost:8088");
    }

    @Test
    void gossipHasTheSameHostWithAnotherPort() {
        assertThat(Addresses.joined(Addresses.host("[::1]:8088"), 8087)).isEqualTo("[::1]:8087");
        assertThat(Addresses.joined(Addresses.host("data_1:8088"), 8087)).isEqualTo("data_1:8087");
    }

    private static String advertised(String host) {
        return Addresses.advertised("", new InetSocketAddress(host, 8088));
    }
}
