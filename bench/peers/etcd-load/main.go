// Measures writes or linearizable reads of random keys with etcd's Go client, and prints the result as JSON.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var (
	endpoint = flag.String("endpoint", "", "URL of the leader")
	writes   = flag.Bool("writes", false, "write instead of read")
	callers  = flag.Int("callers", 1, "calls in progress at any time")
	duration = flag.Duration("duration", time.Second, "time in which calls begin")
	keys     = flag.Int("keys", 1, "number of stored keys")
	prefix   = flag.String("prefix", "", "what each key has before its number")
	value    = flag.String("value", "", "value of each key")
)

func main() {
	flag.Parse()
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{*endpoint}})
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	ctx, cancel := context.WithCancel(context.Background())
	// Not a deadline, which gRPC would send with each call.
	time.AfterFunc(*duration+30*time.Second, cancel)
	// The first call connects, and is not counted.
	call(ctx, client)
	json.NewEncoder(os.Stdout).Encode(measure(ctx, client))
}

func measure(ctx context.Context, client *clientv3.Client) map[string]float64 {
	var running sync.WaitGroup
	var failures atomic.Int64
	latencies := make([][]time.Duration, *callers)
	start := time.Now()
	for caller := range latencies {
		running.Go(func() {
			for sent := time.Now(); sent.Sub(start) < *duration; sent = time.Now() {
				if call(ctx, client) {
					latencies[caller] = append(latencies[caller], time.Since(sent))
				} else {
					failures.Add(1)
				}
			}
		})
	}
	running.Wait()
	elapsed := time.Since(start)
	all := slices.Concat(latencies...)
	slices.Sort(all)
	return map[string]float64{
		"rate":    float64(len(all)) / elapsed.Seconds(),
		"p50":     percentileMs(all, 50),
		"p99":     percentileMs(all, 99),
		"longest": percentileMs(all, 100),
		"errors":  float64(failures.Load()),
	}
}

// call reports whether it succeeded. A read has to return the stored value.
func call(ctx context.Context, client *clientv3.Client) bool {
	key := fmt.Sprint(*prefix, rand.IntN(*keys))
	if *writes {
		_, err := client.Put(ctx, key, *value)
		return err == nil
	}
	answer, err := client.Get(ctx, key)
	return err == nil && len(answer.Kvs) == 1 && string(answer.Kvs[0].Value) == *value
}

func percentileMs(sorted []time.Duration, percent int) float64 {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[min(len(sorted)*percent/100, len(sorted)-1)].Seconds() * 1000
}
