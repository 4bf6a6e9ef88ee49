package io.annealdb.meta.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MetaAddressesTest {
    @Test
    void onlyANewerImageTakesAnAddressAway() {
        MetaAddresses addresses = new MetaAddresses(List.of("m1:8091"));
        addresses.learn(8, List.of("m1:8091", "m4:8091"));
        addresses.learn(7, List.of("m1:8091"));
        assertThat(addresses.all()).containsExactly("m1:8091", "m4:8091");
        addresses.learn(9, List.of("m1:8091"));
        assertThat(addresses.all()).containsExactly("m1:8091");
    }
}
