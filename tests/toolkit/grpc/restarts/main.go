// A grpc-go server that records every call it runs, for testing retries across restarts.
//
// Usage: restarts ADDRESS JOURNAL. It shuts down gracefully when stdin closes.
package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

func main() {
	journal, err := os.OpenFile(os.Args[2], os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("tcp", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("listening on http://%s\n", listener.Addr())

	server := grpc.NewServer(grpc.UnknownServiceHandler(echo(journal)))
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		server.GracefulStop()
	}()
	if err := server.Serve(listener); err != nil {
		log.Fatal(err)
	}
}

// echo handles any unary method whose messages have a string as field 1.
func echo(journal io.Writer) grpc.StreamHandler {
	return func(_ any, stream grpc.ServerStream) error {
		var id wrapperspb.StringValue
		if err := stream.RecvMsg(&id); err != nil {
			return err
		}
		if _, err := fmt.Fprintln(journal, id.Value); err != nil {
			return err
		}
		// The pause makes a kill likely to interrupt calls that have already taken effect.
		time.Sleep(10 * time.Millisecond)
		return stream.SendMsg(&id)
	}
}
