package io.annealdb.image;

import java.util.List;
import java.util.Optional;

/**
 * A database and its retention policies, in the order of their creation.
 *
 * @param id never used again, also when the name is (rules.md D4)
 * @param defaultPolicy the policy of a write that names none; it may have been dropped since
 */
public record DatabaseInfo(
        long id, String name, String defaultPolicy, List<RetentionPolicyInfo> policies) {
    public DatabaseInfo {
        if (id < 1 || name.isEmpty()) {
            throw new IllegalArgumentException("database id=" + id + ", name=" + name);
        }
        policies = List.copyOf(policies);
    }

    /** A policy by name; the default one for null or {@code ""}. */
    public Optional<RetentionPolicyInfo> policy(String nameOrNull) {
        String wanted = nameOrNull == null || nameOrNull.isEmpty() ? defaultPolicy : nameOrNull;
        for (RetentionPolicyInfo policy : policies) {
            if (policy.name().equals(wanted)) {
                return Optional.of(policy);
            }
        }
        return Optional.empty();
    }

    public DatabaseInfo with(List<RetentionPolicyInfo> changed) {
        return new DatabaseInfo(id, name, defaultPolicy, changed);
    }
}
