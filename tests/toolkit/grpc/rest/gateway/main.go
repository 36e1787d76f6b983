// Command gateway is grpc-gateway with its default settings, in front of the gRPC server whose address is its argument.
//
// It listens on a free port of loopback, and prints the address. build.sh generates the packages that it imports.
package main

import (
	"context"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"

	"gateway/library"

	"github.com/grpc-ecosystem/grpc-gateway/v2/runtime"
	// The gateway can only print the details of errors whose types it links.
	_ "google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: gateway ADDRESS")
	}
	mux := runtime.NewServeMux()
	options := []grpc.DialOption{grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithNoProxy()}
	if err := library.RegisterLibraryHandlerFromEndpoint(context.Background(), mux, os.Args[1], options); err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("listening on http://%s\n", listener.Addr())
	log.Fatal(http.Serve(listener, mux))
}
