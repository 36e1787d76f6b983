package main

import (
	"os"
	"os/exec"
	"time"

	"counterpart/plugin/contract"

	"google.golang.org/grpc/codes"
)

const (
	// A tool that needs until the gate opens.
	slowChild = `until [ -e "$EXAMPLE_GATE" ]; do sleep 0.1; done; echo "child done" >>"$EXAMPLE_RECORD"`
	// A tool that notices SIGTERM and goes on.
	stubbornChild = `trap 'echo "child terminated" >>"$EXAMPLE_RECORD"' TERM; echo "child ready" >>"$EXAMPLE_RECORD"
		while :; do sleep 0.1; done`
)

// beforeSteps sends the checkpoint of a change and waits for its cancellation, if faults demand it.
func beforeSteps(call *contract.CallContext, sender *events, present state) error {
	operation := sender.operation
	if fault("checkpoint", operation) || fault("damaged-checkpoint", operation) {
		present.Revision += 100
		stored := present.stored()
		if fault("damaged-checkpoint", operation) {
			stored.Sha256[0]++
		}
		if err := relay.checkpoint(call.GetOperationId(), stored); err != nil {
			return failure(contract.ErrorCode_ERROR_CODE_INTERNAL, codes.Internal, "no checkpoint: "+err.Error())
		}
	}
	cleanUp := cleanUpOf(operation)
	if cleanUp == nil {
		return nil
	}
	record("waiting")
	<-sender.stream.Context().Done()
	record("cleaning")
	cleanUp()
	present.Revision += 100
	if err := relay.checkpoint(call.GetOperationId(), present.stored()); err != nil {
		return err
	}
	record("cleaned")
	return sender.stream.Context().Err()
}

// cleanUpOf starts what an operation needs, and returns the function that ends it.
func cleanUpOf(operation string) func() {
	child := func(script string) func() {
		command := exec.Command("sh", "-c", script)
		if err := command.Start(); err != nil {
			panic(err)
		}
		return func() { _ = command.Wait() }
	}
	switch {
	case fault("clean-up", operation):
		return func() {
			time.Sleep(300 * time.Millisecond)
			waitAtGate(func() {})
		}
	case fault("clean-up-log", operation):
		return func() { waitAtGate(func() { logger.Debug("the lock is still held") }) }
	case fault("clean-up-child", operation):
		return child(slowChild)
	case fault("stubborn-child", operation):
		return child(stubbornChild)
	}
	return nil
}

func waitAtGate(meanwhile func()) {
	for gate := os.Getenv("EXAMPLE_GATE"); gate != ""; time.Sleep(50 * time.Millisecond) {
		if _, err := os.Stat(gate); err == nil {
			return
		}
		meanwhile()
	}
}

func record(line string) {
	if file, err := os.OpenFile(os.Getenv("EXAMPLE_RECORD"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600); err == nil {
		defer file.Close()
		_, _ = file.WriteString(line + "\n")
	}
}
