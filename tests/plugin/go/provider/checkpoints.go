package main

import (
	"context"
	"errors"
	"strings"
	"sync"

	"counterpart/plugin/contract"
	"counterpart/plugin/contract/checkpoints"

	"google.golang.org/grpc"
)

// checkpointRelay serves provider.checkpoints.v1.Checkpoints. Its two interceptors count the handlers that Drain waits for.
type checkpointRelay struct {
	checkpoints.UnimplementedCheckpointsServer
	// Each running handler holds it for reading.
	handlers sync.RWMutex

	lock    sync.Mutex
	host    checkpoints.Checkpoints_WatchServer
	lastID  uint64
	waiting map[uint64]chan *string
}

var relay = &checkpointRelay{waiting: map[uint64]chan *string{}}

// checkpoint returns when the host has stored the state, or at once if the host takes no checkpoints.
// It does not use the context of the operation, so it also works after a cancellation.
func (r *checkpointRelay) checkpoint(operationID string, state *contract.ProviderState) error {
	r.lock.Lock()
	host := r.host
	if host == nil {
		r.lock.Unlock()
		return nil
	}
	r.lastID++
	acknowledged := make(chan *string, 1)
	r.waiting[r.lastID] = acknowledged
	err := host.Send(&checkpoints.WatchResponse{Checkpoint: &checkpoints.Checkpoint{
		Id: r.lastID, OperationId: operationID, Content: state.Content, Format: state.Format, Sha256: state.Sha256,
	}})
	r.lock.Unlock()
	if err != nil {
		return err
	}
	select {
	case failure := <-acknowledged:
		if failure != nil {
			return errors.New(*failure)
		}
		return nil
	case <-host.Context().Done():
		return errors.New("the host has stopped receiving checkpoints")
	}
}

func (r *checkpointRelay) Watch(_ *checkpoints.WatchRequest, stream checkpoints.Checkpoints_WatchServer) error {
	r.lock.Lock()
	r.host = stream
	err := stream.Send(&checkpoints.WatchResponse{})
	r.lock.Unlock()
	if err == nil {
		<-stream.Context().Done()
	}
	return err
}

func (r *checkpointRelay) Acknowledge(_ context.Context, request *checkpoints.AcknowledgeRequest) (*checkpoints.AcknowledgeResponse, error) {
	r.lock.Lock()
	defer r.lock.Unlock()
	if acknowledged, ok := r.waiting[request.Id]; ok {
		acknowledged <- request.Failure
		delete(r.waiting, request.Id)
	}
	return &checkpoints.AcknowledgeResponse{}, nil
}

func (r *checkpointRelay) Drain(context.Context, *checkpoints.DrainRequest) (*checkpoints.DrainResponse, error) {
	r.handlers.Lock()
	defer r.handlers.Unlock()
	return &checkpoints.DrainResponse{}, nil
}

// track counts a handler of the provider until the result is called.
func (r *checkpointRelay) track(method string) func() {
	if !strings.HasPrefix(method, "/provider.v1.Provider/") {
		return func() {}
	}
	r.handlers.RLock()
	return r.handlers.RUnlock
}

func (r *checkpointRelay) trackCall(ctx context.Context, request any, info *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
	defer r.track(info.FullMethod)()
	return next(ctx, request)
}

func (r *checkpointRelay) trackStream(server any, stream grpc.ServerStream, info *grpc.StreamServerInfo, next grpc.StreamHandler) error {
	defer r.track(info.FullMethod)()
	return next(server, stream)
}
