// Arguments: the URL of a node, and the peer port of n2. Prints the same as UseClient.java.
package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"time"

	api "github.com/GIT_USER_ID/GIT_REPO_ID" // The generator's default module name.
)

func must[T any](result T, err error) T {
	if err != nil {
		panic(err)
	}
	return result
}

func ok[T any](result T, _ *http.Response, err error) T {
	return must(result, err)
}

func value() *os.File {
	return must(os.Open(must("value", os.WriteFile("value", []byte("hello"), 0o600))))
}

func main() {
	config := api.NewConfiguration()
	config.Servers[0].URL = os.Args[1]
	client, ctx := api.NewAPIClient(config), context.Background()
	keys, locks := client.KeysAPI, client.LocksAPI
	month := (30 * 24 * time.Hour).Milliseconds()

	lease := ok(client.LeasesAPI.GrantLease(ctx).TtlMs(month).Execute())
	fmt.Println("ttl", lease.TtlMs)
	token := ok(locks.AcquireLock(ctx, "job").Lease(lease.Id).Body(value()).Execute()).Token
	ok(keys.SetKey(ctx, "a/b").TtlMs(month).Lock("job").Token(token).Body(value()).Execute())
	fmt.Println("value", string(must(io.ReadAll(ok(keys.GetKey(ctx, "a/b").Execute())))))
	fmt.Println("removed", ok(keys.RemoveKey(ctx, "a/b").Lock("job").Token(token).Execute()).Existed)
	fmt.Println("released", ok(locks.ReleaseLock(ctx, "job").Lease(lease.Id).Execute()).Existed)

	port := int32(must(strconv.Atoi(os.Args[2])))
	ok(client.MembersAPI.Join(ctx).NodeId("n2").RaftPort(port).Execute())
	fmt.Println("members", len(ok(client.MembersAPI.ListMembers(ctx).Execute()).Members))
}
