// A host that uses go-plugin, for tests of providers.
//
//	host [-plain] [-multiplex] PROVIDER   calls every operation of the local provider, and prints the results
//	host PROVIDER CALLS EVENTS            measures a provider like counterpart-bench-plugin
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strconv"
	"time"

	"counterpart/plugin/contract"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/go-plugin"
	"google.golang.org/grpc"
)

var (
	ctx      = context.Background()
	envelope = &contract.Envelope{Stack: "shop.staging"}
)

type providerPlugin struct{ plugin.NetRPCUnsupportedPlugin }

func (providerPlugin) GRPCServer(*plugin.GRPCBroker, *grpc.Server) error { return nil }

func (providerPlugin) GRPCClient(_ context.Context, _ *plugin.GRPCBroker, connection *grpc.ClientConn) (any, error) {
	return contract.NewProviderClient(connection), nil
}

func main() {
	plain := flag.Bool("plain", false, "do not use AutoMTLS")
	multiplex := flag.Bool("multiplex", false, "require several connections over one socket")
	flag.Parse()
	command := exec.Command(flag.Arg(0))
	client := plugin.NewClient(&plugin.ClientConfig{
		HandshakeConfig: plugin.HandshakeConfig{
			MagicCookieKey:   "COUNTERPART_PROVIDER_PLUGIN",
			MagicCookieValue: "5b1f6f0e-4b7c-4f0a-9a53-0c6f3f2f8f6d",
		},
		VersionedPlugins:    map[int]plugin.PluginSet{1: {"provider": providerPlugin{}}},
		Cmd:                 command,
		AllowedProtocols:    []plugin.Protocol{plugin.ProtocolGRPC},
		AutoMTLS:            !*plain,
		GRPCBrokerMultiplex: *multiplex,
		Logger:              hclog.New(&hclog.LoggerOptions{Level: hclog.Info}),
	})
	defer client.Kill()
	connection := must(client.Client())
	check(connection.Ping())
	provider := must(connection.Dispense("provider")).(contract.ProviderClient)
	if flag.NArg() == 3 {
		measure(provider, must(strconv.Atoi(flag.Arg(1))), must(strconv.Atoi(flag.Arg(2))))
		return
	}
	callAll(provider)
	client.Kill()
	fmt.Println("provider:", command.ProcessState)
}

func measure(provider contract.ProviderClient, calls, events int) {
	plan := must(provider.Plan(ctx, &contract.PlanRequest{Envelope: envelope, Runtime: "container"})).Plan
	latencies := make([]time.Duration, calls)
	for i := range latencies {
		begun := time.Now()
		limited, cancel := context.WithTimeout(ctx, time.Minute)
		must(provider.Status(limited, &contract.StatusRequest{Envelope: envelope, Plan: plan}))
		cancel()
		latencies[i] = time.Since(begun)
	}
	slices.Sort(latencies)
	begun := time.Now()
	done := last(provider.Logs(ctx, &contract.LogsRequest{Envelope: envelope, Plan: plan, Limit: uint32(events)}))
	if int(done.GetDone().Returned) != events {
		panic("events are missing")
	}
	fmt.Println(latencies[calls/2].Seconds(), time.Since(begun).Seconds())
}

// last checks the sequence numbers of a stream, and returns its last event.
func last[T any](stream grpc.ServerStreamingClient[T], err error) (result *T) {
	check(err)
	for sequence := uint64(1); ; sequence++ {
		event, err := stream.Recv()
		if err == io.EOF {
			return result
		}
		result = must(event, err)
		if any(event).(interface{ GetHead() *contract.EventHead }).GetHead().Sequence != sequence {
			panic("an event is out of sequence")
		}
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
