package io.annealdb.cli.command;

import io.annealdb.cli.connect.HostPort;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code HOST:PORT} from the command line. */
final class AddressConverter implements ITypeConverter<HostPort> {
    /** An option that takes a list of them. */
    static OptionSpec.Builder option(String name) {
        return OptionSpec.builder(name)
                .type(List.class)
                .auxiliaryTypes(HostPort.class)
                .converters(new AddressConverter())
                .splitRegex(",")
                .paramLabel("HOST:PORT");
    }

    @Override
    public HostPort convert(String text) {
        try {
            return HostPort.parse(text);
        } catch (IllegalArgumentException wrong) {
            throw new TypeConversionException(wrong.getMessage());
        }
    }
}
