package io.annealdb.data.account;

import io.annealdb.image.account.Privilege;
import io.annealdb.query.ast.DatabaseStatement;
import io.annealdb.query.ast.DeletingStatement;
import io.annealdb.query.ast.ExplainStatement;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.ServerStatement;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.ast.Source;
import io.annealdb.query.ast.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * What a statement asks of whoever sends it: InfluxDB's rules. Where those let somebody read or
 * write a database on which they have nothing, these do not: by the sources of a SHOW, by a
 * cardinality, and by a continuous query.
 */
final class RequiredRights {
    private static final List<Right> ADMIN = List.of(new Right.Admin());

    private RequiredRights() {}

    /**
     * @param database of the request, which a statement means that names none; may be empty
     */
    static List<Right> of(Statement statement, String database) {
        if (statement instanceof SelectStatement select) {
            return select(select, database);
        }
        if (statement instanceof ExplainStatement explain) {
            return select(explain.select(), database);
        }
        if (statement instanceof ShowStatement show) {
            return show(show, database);
        }
        if (statement instanceof DeletingStatement.Delete
                || statement instanceof DeletingStatement.DropSeries) {
            return on(Privilege.WRITE, database);
        }
        if (statement instanceof DatabaseStatement.DropRetentionPolicy drop) {
            return on(Privilege.WRITE, drop.database());
        }
        if (statement instanceof ServerStatement.DropContinuousQuery drop) {
            return on(Privilege.WRITE, drop.database());
        }
        if (statement instanceof ServerStatement.CreateContinuousQuery create) {
            List<Right> rights = new ArrayList<>(on(Privilege.READ, create.database()));
            rights.addAll(select(create.select(), create.database()));
            return rights;
        }
        return ADMIN;
    }

    private static List<Right> select(SelectStatement select, String database) {
        List<Right> rights = sources(select.sources(), database);
        if (select.into() != null) {
            rights.addAll(on(Privilege.WRITE, or(select.into().database(), database)));
        }
        return rights;
    }

    private static List<Right> sources(List<? extends Source> sources, String database) {
        List<Right> rights = new ArrayList<>();
        for (Source source : sources) {
            rights.addAll(
                    switch (source) {
                        case Source.Measurement measurement ->
                                on(Privilege.READ, or(measurement.database(), database));
                        case Source.Subquery subquery -> select(subquery.select(), database);
                    });
        }
        return rights;
    }

    private static List<Right> show(ShowStatement show, String database) {
        if (show instanceof ShowStatement.Databases) {
            return List.of();
        }
        if (show instanceof ShowStatement.Queries
                || show instanceof ShowStatement.ContinuousQueries) {
            return on(Privilege.READ, database);
        }
        if (show instanceof ShowStatement.RetentionPolicies policies) {
            return on(Privilege.READ, or(policies.database(), database));
        }
        if (show instanceof ShowStatement.Measurements measurements) {
            return schema(
                    measurements.database(),
                    measurements.source() == null ? List.of() : List.of(measurements.source()),
                    database);
        }
        if (show instanceof ShowStatement.TagKeys keys) {
            return schema(keys.database(), keys.sources(), database);
        }
        if (show instanceof ShowStatement.TagValues values) {
            return schema(values.database(), values.sources(), database);
        }
        if (show instanceof ShowStatement.FieldKeys keys) {
            return schema(keys.database(), keys.sources(), database);
        }
        if (show instanceof ShowStatement.Series series) {
            return schema(series.database(), series.sources(), database);
        }
        if (show instanceof ShowStatement.Cardinality cardinality) {
            return schema(cardinality.database(), cardinality.sources(), database);
        }
        return ADMIN;
    }

    private static List<Right> schema(
            String named, List<Source.Measurement> sources, String ofRequest) {
        String database = or(named, ofRequest);
        List<Right> rights = new ArrayList<>(on(Privilege.READ, database));
        rights.addAll(sources(sources, database));
        return rights;
    }

    private static List<Right> on(Privilege privilege, String database) {
        return List.of(new Right.On(privilege, database));
    }

    private static String or(String named, String database) {
        return named == null || named.isEmpty() ? database : named;
    }
}
