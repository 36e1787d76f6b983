// The server that ogen generates for contracts/orders.yaml, with the same handlers as the servers in Rust.
//
// `cargo xtask bench` copies this file into a new module, and generates the package api next to it.
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"runtime"
	"syscall"

	"orders/api"
)

type handlers struct{}

func (handlers) PutOrder(context.Context, *api.OrderPut, api.PutOrderParams) (api.PutOrderRes, error) {
	return &api.Order{Sku: "ABC-1234", Quantity: 2, Note: api.OptNilString{Set: true, Null: true}}, nil
}

func (handlers) BulkOrders(context.Context, *api.Bulk) (api.BulkOrdersRes, error) {
	return &api.BulkResult{Count: 100}, nil
}

func main() {
	server, err := api.NewServer(handlers{})
	if err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	go func() { log.Fatal(http.Serve(listener, server)) }()
	fmt.Println(listener.Addr())
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		printUsage()
	}
}

// printUsage prints the CPU time in microseconds, and the number of allocations.
func printUsage() {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		log.Fatal(err)
	}
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	fmt.Println((usage.Utime.Nano()+usage.Stime.Nano())/1000, memory.Mallocs)
}
