package main

import (
	"crypto/sha256"
	"errors"
	"io"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"time"

	"counterpart/plugin/contract"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/protobuf/types/known/timestamppb"
)

func (*provider) Logs(request *contract.LogsRequest, stream grpc.ServerStreamingServer[contract.LogsEvent]) error {
	if _, err := opened(request.GetEnvelope(), request.GetPlan()); err != nil {
		return err
	}
	if workload := request.GetWorkload(); workload != "" && workload != "web" {
		return failure(contract.ErrorCode_ERROR_CODE_NOT_FOUND, codes.NotFound, "there is no workload "+strconv.Quote(workload))
	}
	sender := &events{operation: "logs", stream: stream, empty: &contract.LogsEvent{}}
	if err := sender.start(nil); err != nil {
		return err
	}
	limit := request.GetLimit()
	if limit == 0 {
		limit = 100
	}
	returned := uint32(0)
	for ; returned < limit || request.GetFollow(); returned++ {
		// The benchmark measures this loop, so it avoids the reflection in send.
		entry := &contract.WorkloadLog{
			At: &timestamppb.Timestamp{Seconds: int64(returned)}, Workload: "web",
			Message: "GET /" + strconv.Itoa(int(returned)) + "?key=",
		}
		sender.sequence++
		head := &contract.EventHead{Sequence: sender.sequence, At: timestamppb.Now()}
		if err := stream.Send(&contract.LogsEvent{Head: head, Event: &contract.LogsEvent_Entry{Entry: entry}}); err != nil {
			return err
		}
		if returned >= limit {
			time.Sleep(10 * time.Millisecond)
		}
	}
	if err := interrupt("logs"); err != nil {
		return err
	}
	return sender.done(&contract.LogsDone{Returned: returned, Truncated: true})
}

// Exec runs the command on this machine.
func (*provider) Exec(stream grpc.BidiStreamingServer[contract.ExecInput, contract.ExecEvent]) error {
	first, err := stream.Recv()
	if err != nil {
		return err
	}
	start := first.GetStart()
	if start == nil || len(start.GetCommand()) == 0 {
		return failure(contract.ErrorCode_ERROR_CODE_INVALID, codes.InvalidArgument, "the first message must name a command")
	}
	if _, err := opened(start.GetEnvelope(), start.GetPlan()); err != nil {
		return err
	}
	sender := &events{operation: "exec", stream: stream, empty: &contract.ExecEvent{}}
	if err := sender.start(start.GetContext()); err != nil {
		return err
	}
	command := exec.CommandContext(stream.Context(), start.GetCommand()[0], start.GetCommand()[1:]...)
	input, err := command.StdinPipe()
	if err != nil {
		return err
	}
	command.Stdout, command.Stderr = &execOutput{sender, "stdout"}, &execOutput{sender, "stderr"}
	if err := command.Start(); err != nil {
		return failure(contract.ErrorCode_ERROR_CODE_NOT_FOUND, codes.NotFound, "the command cannot be started")
	}
	go forward(stream, input, command)
	err = command.Wait()
	var ended *exec.ExitError
	if err != nil && !errors.As(err, &ended) {
		return err
	}
	if err := interrupt("exec"); err != nil {
		return err
	}
	done := &contract.ExecDone{ExitCode: int32(command.ProcessState.ExitCode())}
	if status, ok := command.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		signal := int32(status.Signal())
		done.Signal = &signal
	}
	return sender.done(done)
}

func forward(stream grpc.BidiStreamingServer[contract.ExecInput, contract.ExecEvent], input io.WriteCloser, command *exec.Cmd) {
	defer input.Close()
	for {
		message, err := stream.Recv()
		if err != nil || message.GetStdinClosed() {
			return
		}
		if signal := message.GetSignal(); signal != 0 {
			_ = command.Process.Signal(syscall.Signal(signal))
		} else if _, err := input.Write(message.GetStdin()); err != nil {
			return
		}
	}
}

// execOutput sends the output of a command.
type execOutput struct {
	sender *events
	field  string
}

func (o *execOutput) Write(bytes []byte) (int, error) {
	return len(bytes), o.sender.send(o.field, append([]byte(nil), bytes...))
}

func (*provider) Backup(request *contract.BackupRequest, stream grpc.ServerStreamingServer[contract.BackupEvent]) error {
	present, err := opened(request.GetEnvelope(), request.GetPlan())
	if err != nil {
		return err
	}
	result := &contract.BackupResult{}
	for _, class := range request.GetClasses() {
		result.Items = append(result.Items, item("backup-"+strconv.Itoa(present.Revision)+"-"+strconv.Itoa(int(class))))
	}
	sender := &events{operation: "backup", stream: stream, empty: &contract.BackupEvent{}}
	return sender.run(request.GetContext(), contract.Progress_ACTION_READ, result)
}

// item describes a backup, whose id ends with the class of data.
func item(id string) *contract.BackupItem {
	class, _ := strconv.Atoi(id[strings.LastIndex(id, "-")+1:])
	digest := sha256.Sum256([]byte(id))
	return &contract.BackupItem{
		Id: id, DataClass: contract.DataClass(class), Location: "memory:" + id, Bytes: uint64(len(id)), Sha256: digest[:],
		TakenAt: timestamppb.Now(),
	}
}

func (*provider) Restore(request *contract.RestoreRequest, stream grpc.ServerStreamingServer[contract.RestoreEvent]) error {
	present, err := opened(request.GetEnvelope(), request.GetPlan())
	if err != nil {
		return err
	}
	result := &contract.RestoreResult{State: present.stored()}
	for _, id := range request.GetBackupIds() {
		if !strings.HasPrefix(id, "backup-") {
			return failure(contract.ErrorCode_ERROR_CODE_NOT_FOUND, codes.NotFound, "there is no backup "+strconv.Quote(id))
		}
		result.Restored = append(result.Restored, item(id))
	}
	sender := &events{operation: "restore", stream: stream, empty: &contract.RestoreEvent{}}
	return sender.run(request.GetContext(), contract.Progress_ACTION_UPDATE, result)
}

func (*provider) Teardown(request *contract.TeardownRequest, stream grpc.ServerStreamingServer[contract.TeardownEvent]) error {
	address := &contract.OwnedResource{Id: "address-" + request.GetMarker(), Type: "address", Location: request.GetRegion()}
	backup := &contract.OwnedResource{Id: "backup-" + request.GetMarker(), Type: "backup", Protected: true}
	result := &contract.TeardownResult{Deleted: []*contract.OwnedResource{address}, Left: []*contract.OwnedResource{backup}}
	if request.GetDeleteBackups() {
		result = &contract.TeardownResult{Deleted: []*contract.OwnedResource{address, backup}}
	}
	sender := &events{operation: "teardown", stream: stream, empty: &contract.TeardownEvent{}}
	return sender.run(request.GetContext(), contract.Progress_ACTION_DELETE, result)
}
