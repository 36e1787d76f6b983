package main

import (
	"errors"
	"log"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"time"

	"counterpart/plugin/contract"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/timestamppb"
)

// events numbers and sends the events of a call. All messages for events have the fields "head", "started" and "done".
type events struct {
	lock      sync.Mutex
	operation string
	stream    grpc.ServerStream
	empty     proto.Message
	sequence  uint64
}

func (e *events) send(field string, value any) error {
	e.lock.Lock()
	defer e.lock.Unlock()
	e.sequence++
	if fault("gap", e.operation) && e.sequence == 2 {
		e.sequence++
	}
	event := e.empty.ProtoReflect().New()
	set := func(name string, value protoreflect.Value) {
		event.Set(event.Descriptor().Fields().ByName(protoreflect.Name(name)), value)
	}
	head := &contract.EventHead{Sequence: e.sequence, At: timestamppb.Now()}
	set("head", protoreflect.ValueOfMessage(head.ProtoReflect()))
	if message, ok := value.(proto.Message); ok {
		set(field, protoreflect.ValueOfMessage(message.ProtoReflect()))
	} else {
		set(field, protoreflect.ValueOf(value))
	}
	return e.stream.SendMsg(event.Interface())
}

func (e *events) start(call *contract.CallContext) error {
	started := &contract.Started{At: timestamppb.Now(), OperationId: call.GetOperationId(), ProviderVersion: providerVersion}
	return e.send("started", started)
}

// progress sends the events of an operation that takes a while.
func (e *events) progress(resource string, action contract.Progress_Action) error {
	total := uint32(2)
	if fault("flood", e.operation) {
		count, _ := strconv.Atoi(os.Getenv("PROVIDER_EVENTS"))
		total = uint32(count)
	}
	for done := uint32(1); done <= total; done++ {
		progress := &contract.Progress{
			Phase: contract.Progress_PHASE_RUNNING, Resource: resource, Action: action, Done: done, Total: &total,
			Message: "step " + strconv.Itoa(int(done)),
		}
		if err := e.send("progress", progress); err != nil {
			return err
		}
	}
	text := "the " + resource + " responds"
	if fault("big", e.operation) {
		text = strings.Repeat("x", 5_000_000)
	}
	line := &contract.LogLine{At: timestamppb.Now(), Level: contract.LogLine_LEVEL_INFO, Source: "cloud", Message: text}
	if err := e.send("log", line); err != nil {
		return err
	}
	if fault("flood", e.operation) {
		record("flooded " + strconv.Itoa(os.Getpid()))
		waitAtGate(func() {})
	}
	return interrupt(e.operation)
}

func (e *events) done(result proto.Message) error {
	if fault("no-done", e.operation) {
		return nil
	}
	if fault("two-dones", e.operation) {
		if err := e.send("done", result); err != nil {
			return err
		}
	}
	return e.send("done", result)
}

// interrupt ends an operation in one of the ways that hosts have to survive.
func interrupt(operation string) error {
	switch {
	case fault("crash", operation):
		logger.Error("out of memory", "operation", operation)
		os.Exit(7)
	case fault("deaf", operation):
		time.Sleep(time.Hour)
	case fault("long-log", operation):
		logger.Info(strings.Repeat("x", 1<<20))
	case fault("error", operation):
		return failure(contract.ErrorCode_ERROR_CODE_UPSTREAM, codes.Unavailable, "the cloud is busy")
	case fault("panic", operation):
		panic("quota exceeded")
	case fault("long-error", operation):
		message := "the cloud says " + strings.Repeat("ü ", 33_000) + "and no more"
		return failure(contract.ErrorCode_ERROR_CODE_UPSTREAM, codes.Unavailable, message)
	case fault("enum-reason", operation):
		return failure(contract.ErrorCode_ERROR_CODE_UPSTREAM, codes.Unavailable, "the cloud is busy")
	case fault("prompt", operation):
		output, _ := exec.Command("sh", "-c", "read x </dev/tty").CombinedOutput()
		return failure(contract.ErrorCode_ERROR_CODE_UPSTREAM, codes.Unavailable, string(output))
	case fault("log-levels", operation):
		plain := log.New(log.Writer(), "", 0)
		for _, line := range []string{"[ERROR] disk nearly full", "[INFO] signed in", "no level", "[TRACE] byte 7"} {
			plain.Println(line)
		}
	case fault("unknown-code", operation):
		return failure(contract.ErrorCode(99), codes.Unavailable, "a code of the future")
	case fault("no-details", operation):
		return errors.New("an error without details")
	}
	return nil
}

// failure returns an error as the contract specifies it: a status with exactly two details.
func failure(code contract.ErrorCode, grpcCode codes.Code, message string) error {
	detail := &contract.OperationError{Code: code, Message: message, Outcome: contract.Outcome_OUTCOME_NOTHING_CHANGED}
	reason := strings.TrimPrefix(code.String(), "ERROR_CODE_")
	if fault("enum-reason", "apply") {
		reason = code.String()
	}
	info := &errdetails.ErrorInfo{Reason: reason, Domain: "provider.v1"}
	failed, err := status.New(grpcCode, message).WithDetails(detail, info)
	if err != nil {
		return err
	}
	return failed.Err()
}
