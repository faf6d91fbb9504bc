import java.nio.file.Files;
import java.nio.file.Path;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.*;

/** Arguments: the URL of a node, and the peer port of n2. Prints the same as main.go. */
class UseClient {
  public static void main(String[] args) throws Exception {
    var client = new ApiClient().setBasePath(args[0]).setTempFolderPath(".").setReadTimeout(0);
    var keys = new KeysApi(client);
    var locks = new LocksApi(client);
    var value = Files.writeString(Path.of("value"), "hello").toFile();
    long month = java.time.Duration.ofDays(30).toMillis();

    var lease = new LeasesApi(client).grantLease(month, null, null, null);
    System.out.println("ttl " + lease.getTtlMs());
    var token = locks.acquireLock("job", lease.getId(), null, null, null, value).getToken();
    keys.setKey("a/b", month, null, null, "job", token, null, null, null, null, null, value);
    var read = keys.getKey("a/b", null, null, null, null, null, null);
    System.out.println("value " + Files.readString(read.toPath()));
    var removed = keys.removeKey("a/b", "job", token, null, null, null, null, null);
    System.out.println("removed " + removed.getExisted());
    System.out.println("released " + locks.releaseLock("job", lease.getId(), null, null).getExisted());

    var members = new MembersApi(client);
    members.join("n2", Integer.valueOf(args[1]), null, null, null);
    System.out.println("members " + members.listMembers(null).getMembers().size());
  }
}
