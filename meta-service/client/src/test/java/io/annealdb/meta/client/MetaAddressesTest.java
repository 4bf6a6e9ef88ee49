package io.annealdb.meta.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MetaAddressesTest {
    private static final MetaAddresses.Named M1 = new MetaAddresses.Named("one", "m1:8091");
    private static final MetaAddresses.Named M4 = new MetaAddresses.Named("four", "m4:8091");

    @Test
    void onlyANewerImageTakesAnAddressAway() {
        MetaAddresses addresses = new MetaAddresses(List.of("m1:8091"));
        addresses.learn(8, List.of(M1, M4));
        addresses.learn(7, List.of(M1));
        assertThat(addresses.all()).containsExactly("m1:8091", "m4:8091");
        addresses.learn(9, List.of(M1));
        assertThat(addresses.all()).containsExactly("m1:8091");
    }

    @Test
    void anAddressThatTwoNodesShareHasNoName() {
        MetaAddresses addresses = new MetaAddresses(List.of("any:8091"));
        addresses.learn(8, List.of(M1, M4, new MetaAddresses.Named("five", M4.address())));
        assertThat(addresses.nameAt(M1.address())).contains("one");
        assertThat(addresses.nameAt(M4.address())).isEmpty();
        assertThat(addresses.nameAt("any:8091")).isEmpty();
    }
}
