package io.annealdb.data.query;

import io.annealdb.proto.AlterRetentionPolicy;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.CreateRetentionPolicy;
import io.annealdb.proto.DropDatabase;
import io.annealdb.proto.DropRetentionPolicy;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RetentionPolicySpec;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.DatabaseStatement;

/** Statements that change databases and retention policies. */
final class ClusterStatements {
    private final ClusterChanges changes;

    ClusterStatements(ClusterChanges changes) {
        this.changes = changes;
    }

    /**
     * @throws QueryException with InfluxDB's text if meta refuses, or if it does not answer
     */
    void execute(DatabaseStatement statement) {
        // Each Telegraf sends that when it starts.
        if (statement instanceof DatabaseStatement.CreateDatabase create
                && create.policy() == null
                && changes.isMade(image -> image.database(create.name()).isPresent())) {
            return;
        }
        changes.make(command(statement));
    }

    private static MetaCommand.Builder command(DatabaseStatement statement) {
        MetaCommand.Builder command = MetaCommand.newBuilder();
        if (statement instanceof DatabaseStatement.CreateDatabase create) {
            CreateDatabase.Builder asked = CreateDatabase.newBuilder().setName(create.name());
            if (create.policy() != null) {
                asked.setPolicy(spec(create.policy()));
            }
            command.setCreateDatabase(asked);
        } else if (statement instanceof DatabaseStatement.DropDatabase drop) {
            command.setDropDatabase(DropDatabase.newBuilder().setName(drop.name()));
        } else if (statement instanceof DatabaseStatement.CreateRetentionPolicy create) {
            RetentionPolicySpec.Builder spec =
                    RetentionPolicySpec.newBuilder()
                            .setName(create.name())
                            .setDuration(create.durationNs())
                            .setReplication(create.replication())
                            .setMakeDefault(create.makeDefault());
            if (create.shardDurationNs() > 0) {
                spec.setGroupDuration(create.shardDurationNs());
            }
            command.setCreateRetentionPolicy(
                    CreateRetentionPolicy.newBuilder()
                            .setDatabase(create.database())
                            .setPolicy(spec));
        } else if (statement instanceof DatabaseStatement.AlterRetentionPolicy alter) {
            DatabaseStatement.PolicySpec changes =
                    new DatabaseStatement.PolicySpec(
                            alter.durationNs(),
                            alter.replication(),
                            alter.shardDurationNs(),
                            alter.name());
            command.setAlterRetentionPolicy(
                    AlterRetentionPolicy.newBuilder()
                            .setDatabase(alter.database())
                            .setPolicy(spec(changes).setMakeDefault(alter.makeDefault())));
        } else if (statement instanceof DatabaseStatement.DropRetentionPolicy drop) {
            command.setDropRetentionPolicy(
                    DropRetentionPolicy.newBuilder()
                            .setDatabase(drop.database())
                            .setName(drop.name()));
        }
        return command;
    }

    private static RetentionPolicySpec.Builder spec(DatabaseStatement.PolicySpec policy) {
        RetentionPolicySpec.Builder spec = RetentionPolicySpec.newBuilder();
        if (policy.name() != null) {
            spec.setName(policy.name());
        }
        if (policy.durationNs() != null) {
            spec.setDuration(policy.durationNs());
        }
        if (policy.shardDurationNs() != null) {
            spec.setGroupDuration(policy.shardDurationNs());
        }
        if (policy.replication() != null) {
            spec.setReplication(policy.replication());
        }
        return spec;
    }
}
