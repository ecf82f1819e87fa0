package io.zookit.protocol.keeper;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.protocol.ExtendedRead;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.ProtocolExtension;
import io.zookit.spi.protocol.ProtocolExtensionProvider;
import io.zookit.spi.protocol.RequestReader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** Provides ClickHouse Keeper's operations under the id {@code keeper}. */
public final class KeeperProvider implements ProtocolExtensionProvider {

    private static final Setting ENABLED = new Setting(
            "enabled", "true", "Whether to announce and serve ClickHouse Keeper's protocol extensions.", List.of());

    private static final Setting TTL = Setting.standard("announceTtl", "extendedTypesEnabled");

    private static final String FLAGS_PATH = "/keeper/feature_flags";

    /**
     * The bit mask that announces feature flags 0 to 11; flag 0 is the highest bit. Flags above 12 are not announced,
     * because their numbers differ between versions of ClickHouse.
     */
    private static final int FLAGS = 0xFFF0;

    private static final int FLAG_CREATE_TTL = 0x0008;

    /** Creates the provider. Called by the service loader. */
    public KeeperProvider() {}

    @Override
    public String id() {
        return "keeper";
    }

    @Override
    public List<Setting> settings() {
        return List.of(ENABLED, TTL);
    }

    @Override
    public boolean isPublicSetting(String name) {
        return true;
    }

    @Override
    public ProtocolExtension create(PluginContext context) {
        int flags = FLAGS | (context.settings().flag(TTL.name()) ? FLAG_CREATE_TTL : 0);
        if (!context.settings().flag(ENABLED.name())) {
            return new Keeper(Map.of(), Map.of(), Map.of());
        }
        Function<RequestReader, Condition> notExists = counted(context, "check_not_exists", Condition::notExists);
        Function<RequestReader, Condition> stat = counted(context, "check_stat", Condition::stat);
        return new Keeper(
                Map.of(FLAGS_PATH, new byte[] {(byte) (flags >> Byte.SIZE), (byte) flags}),
                Map.of(
                        500, counted(context, "filtered_list", FilteredList::names),
                        501, notExists::apply,
                        504, stat::apply,
                        506, counted(context, "list_with_data", FilteredList::withDetails),
                        507, counted(context, "list_recursive", ListRecursive::decode)),
                Map.of(
                        501, notExists::apply,
                        502, counted(context, "create_if_not_exists", CreateIfNotExists::decode),
                        503, counted(context, "remove_recursive", RemoveRecursive::decode),
                        504, stat::apply,
                        505, counted(context, "try_remove", TryRemove::decode)));
    }

    private static <T> Function<RequestReader, T> counted(
            PluginContext context, String name, Function<RequestReader, T> decoder) {
        LongAdder count = new LongAdder();
        context.measure("keeper_" + name + "_count", count::doubleValue);
        return request -> {
            count.increment();
            return decoder.apply(request);
        };
    }

    private record Keeper(
            Map<String, byte[]> announcements,
            Map<Integer, Function<RequestReader, ExtendedRead>> reads,
            Map<Integer, Function<RequestReader, ExtendedWrite>> writes)
            implements ProtocolExtension {

        @Override
        public String name() {
            return "keeper-1";
        }

        @Override
        public boolean extendsMultiRead() {
            return true;
        }
    }
}
