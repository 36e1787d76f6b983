// A provider in Go, for tests of hosts: it implements the whole contract on a cloud that exists only in its state.
//
// The environment changes its behavior. PROVIDER_FAULT is a comma-separated list of faults, most of which can be limited to
// an operation, as in "crash:apply":
//
//	exit, banner, long-line, old-interface                 before and in the handshake
//	no-health, no-controller, stay, child                  services of go-plugin, and the end of the process
//	other-id, other-version, other-major, few-operations   the response to Describe
//	no-schema                                              no schema for the settings, which is allowed
//	crash, deaf, error, no-details, unknown-code           the end of an operation; "deaf" ignores that it is cancelled
//	gap, no-done, two-dones                                the events of an operation
//	panic, long-error, enum-reason                         more ends: an error of 100 KB, an enum value's name as reason
//	flood                                                  PROVIDER_EVENTS small events without a pause, then the gate
//	checkpoint, damaged-checkpoint                         a checkpoint before the first step
//	no-checkpoints                                         only the provider contract, as go-plugin serves it by itself
//	clean-up, clean-up-child, clean-up-log, stubborn-child waiting for the cancellation, and what follows it
//	prompt, log-levels                                     a child that reads from the terminal, a log in plain text
//	long-log, big, leak                                    long log lines, replies of 5 MB, secrets in the log
//
// It appends lines about its progress to the file EXAMPLE_RECORD. Waiting at the gate ends when the file EXAMPLE_GATE exists.
package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"

	"counterpart/plugin/contract"
	"counterpart/plugin/contract/checkpoints"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/go-plugin"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const maxMessage = 64 << 20

var logger = hclog.New(&hclog.LoggerOptions{Level: hclog.Trace, Output: os.Stderr, JSONFormat: true})

var faults = strings.Split(os.Getenv("PROVIDER_FAULT"), ",")

// fault returns whether a fault is enabled, for an operation or in general.
func fault(name, operation string) bool {
	for _, enabled := range faults {
		if enabled == name || enabled == name+":"+operation {
			return true
		}
	}
	return false
}

type providerPlugin struct{ plugin.NetRPCUnsupportedPlugin }

func (providerPlugin) GRPCServer(_ *plugin.GRPCBroker, server *grpc.Server) error {
	contract.RegisterProviderServer(server, &provider{})
	if !fault("no-checkpoints", "") {
		checkpoints.RegisterCheckpointsServer(server, relay)
	}
	return nil
}

func (providerPlugin) GRPCClient(context.Context, *plugin.GRPCBroker, *grpc.ClientConn) (any, error) {
	return nil, nil
}

// withFaults replaces go-plugin's own services.
func withFaults(ctx context.Context, request any, info *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
	health := strings.HasPrefix(info.FullMethod, "/grpc.health.")
	controller := strings.HasPrefix(info.FullMethod, "/plugin.GRPCController/")
	switch {
	case health && fault("no-health", ""), controller && fault("no-controller", ""):
		return nil, status.Error(codes.Unimplemented, "unknown service")
	case controller && fault("stay", ""):
		return request, nil
	}
	return next(ctx, request)
}

func beforeHandshake() {
	switch {
	case fault("exit", ""):
		fmt.Fprintln(os.Stderr, "the cloud's settings are missing")
		os.Exit(3)
	case fault("banner", ""):
		fmt.Println("Welcome to the provider!")
	case fault("long-line", ""):
		fmt.Println(strings.Repeat("1", 10<<20))
	case fault("child", ""):
		child := exec.Command("sleep", "3600")
		child.Stdout, child.Stderr = os.Stdout, os.Stderr
		if err := child.Start(); err != nil {
			panic(err)
		}
		logger.Info("started a child", "pid", fmt.Sprint(child.Process.Pid))
	}
}

func main() {
	beforeHandshake()
	version := 1
	if fault("old-interface", "") {
		version = 9
	}
	plugin.Serve(&plugin.ServeConfig{
		HandshakeConfig: plugin.HandshakeConfig{
			MagicCookieKey:   "COUNTERPART_PROVIDER_PLUGIN",
			MagicCookieValue: "5b1f6f0e-4b7c-4f0a-9a53-0c6f3f2f8f6d",
		},
		VersionedPlugins: map[int]plugin.PluginSet{version: {"provider": providerPlugin{}}},
		Logger:           logger,
		GRPCServer: func(options []grpc.ServerOption) *grpc.Server {
			options = append(options, grpc.MaxRecvMsgSize(maxMessage))
			options = append(options, grpc.ChainUnaryInterceptor(withFaults, relay.trackCall), grpc.StreamInterceptor(relay.trackStream))
			return grpc.NewServer(options...)
		},
	})
}
