package main

import (
	"fmt"

	"counterpart/plugin/contract"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/status"
)

const password = "correct-horse-battery"

func settings(text string) *contract.TargetBlock {
	return &contract.TargetBlock{MediaType: "application/json", Content: []byte(text)}
}

func callAll(provider contract.ProviderClient) {
	description := must(provider.Describe(ctx, &contract.DescribeRequest{HostProtocol: &contract.Version{Major: 1}}))
	fmt.Println("describe:", description.ProviderId, len(description.Operations), "operations")
	invalid := must(provider.ValidateConfig(ctx, &contract.ValidateConfigRequest{Target: settings(`{"port":"x"}`)}))
	fmt.Println("validate:", invalid.Problems[0].Path, invalid.Problems[0].Message)
	target := settings(`{"password":"` + password + `"}`)
	plan := must(provider.Plan(ctx, &contract.PlanRequest{Envelope: envelope, Target: target, Runtime: "process"})).Plan
	// Deferred, so that a failure leaves no application running.
	defer func() {
		done := last(provider.Teardown(ctx, &contract.TeardownRequest{Marker: envelope.Stack, DeleteBackups: true}))
		fmt.Println("teardown:", len(done.GetDone().Deleted), "deleted,", len(done.GetDone().Left), "left")
	}()
	stack := &contract.StackRequest{Envelope: envelope, Plan: plan}
	fmt.Println("preview:", last(provider.Preview(ctx, stack)).GetDone().Counts.Create, "to create")
	fmt.Println("apply:", last(provider.Apply(ctx, stack)).GetDone().Counts.Create, "created")
	fmt.Println("refresh:", last(provider.Refresh(ctx, stack)).GetDone().Counts.Same, "unchanged")
	inspect(provider, plan)
	backUpAndRestore(provider, plan)
	fmt.Println("destroy:", last(provider.Destroy(ctx, stack)).GetDone().Counts.Delete, "deleted")

	_, err := provider.Outputs(ctx, &contract.OutputsRequest{Envelope: envelope, Plan: plan})
	details := status.Convert(err).Details()
	own, info := details[0].(*contract.OperationError), details[1].(*errdetails.ErrorInfo)
	fmt.Println("error:", status.Code(err), own.Code, own.Outcome, info.Reason, info.Domain)
}

func inspect(provider contract.ProviderClient, plan *contract.StoredPlan) {
	fmt.Println("status:", must(provider.Status(ctx, &contract.StatusRequest{Envelope: envelope, Plan: plan})).Overall)
	logs := last(provider.Logs(ctx, &contract.LogsRequest{Envelope: envelope, Plan: plan, Filter: "GET /health"}))
	fmt.Println("logs:", logs.GetDone().Returned)
	outputs := &contract.OutputsRequest{Envelope: envelope, Plan: plan}
	secret := must(provider.Outputs(ctx, outputs)).Outputs["password"].GetSecret()
	fmt.Println("outputs:", secret.Value.GetText() == password)
	fmt.Println("redacted outputs:", must(provider.RedactedOutputs(ctx, outputs)).Outputs["password"].GetRedacted().Present)
	request := &contract.RefreshCredentialsRequest{Envelope: envelope, Plan: plan, Audiences: []string{"application"}}
	fmt.Println("credentials:", must(provider.RefreshCredentials(ctx, request)).Credentials[0].Kind)
}

func backUpAndRestore(provider contract.ProviderClient, plan *contract.StoredPlan) {
	run(provider, plan, "kept", "tee", "notes.txt")
	classes := []contract.DataClass{contract.DataClass_DATA_CLASS_DATABASE}
	backup := last(provider.Backup(ctx, &contract.BackupRequest{Envelope: envelope, Plan: plan, Classes: classes}))
	item := backup.GetDone().Items[0]
	fmt.Println("backup:", item.Bytes, "bytes")
	run(provider, plan, "lost", "tee", "notes.txt")
	request := &contract.RestoreRequest{Envelope: envelope, Plan: plan, BackupIds: []string{item.Id}}
	fmt.Println("restore:", len(last(provider.Restore(ctx, request)).GetDone().Restored))
	run(provider, plan, " again", "cat", "notes.txt", "-")
}

func run(provider contract.ProviderClient, plan *contract.StoredPlan, input string, command ...string) {
	stream := must(provider.Exec(ctx))
	start := &contract.ExecStart{Envelope: envelope, Plan: plan, Command: command}
	check(stream.Send(&contract.ExecInput{Input: &contract.ExecInput_Start{Start: start}}))
	check(stream.Send(&contract.ExecInput{Input: &contract.ExecInput_Stdin{Stdin: []byte(input)}}))
	check(stream.CloseSend())
	output := ""
	for event := must(stream.Recv()); event.GetDone() == nil; event = must(stream.Recv()) {
		output += string(event.GetStdout())
	}
	fmt.Println("exec:", command, output)
}
