import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.TableResult;

/** Runs a file of Flink SQL in this process and prints the last result. Arguments: the file, and Kafka's address. */
public final class RunSql {
    private RunSql() {}

    public static void main(String[] arguments) throws IOException {
        TableEnvironment flink = TableEnvironment.create(EnvironmentSettings.inBatchMode());
        flink.getConfig().set("parallelism.default", "1").set("rest.bind-address", "127.0.0.1");
        TableResult last = null;
        String sql = Files.readString(Path.of(arguments[0])).replace("${servers}", arguments[1]);
        for (String statement : sql.split(";\\s*\\n")) {
            last = flink.executeSql(statement);
        }
        last.print();
    }
}
