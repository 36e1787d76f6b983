package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"counterpart/plugin/contract"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"
)

const providerID, providerVersion = "go-example", "1.0.0"

// state is what the provider knows about a stack. Hosts store it as opaque bytes.
type state struct {
	Applied  bool   `json:"applied"`
	Revision int    `json:"revision"`
	Password string `json:"password"`
	Padding  string `json:"padding,omitempty"`
}

func (s state) stored() *contract.ProviderState {
	content, _ := json.Marshal(s)
	digest := sha256.Sum256(content)
	return &contract.ProviderState{Content: content, Format: 1, Sha256: digest[:]}
}

// opened checks the plan of a request, and returns the state in it.
func opened(envelope *contract.Envelope, plan *contract.StoredPlan) (state, error) {
	var found state
	content := plan.GetState().GetContent()
	digest := sha256.Sum256(content)
	if !proto.Equal(envelope, plan.GetEnvelope()) || !bytes.Equal(digest[:], plan.GetState().GetSha256()) {
		message := "the plan does not belong to this stack, or its state is damaged"
		return found, failure(contract.ErrorCode_ERROR_CODE_INTEGRITY, codes.DataLoss, message)
	}
	if err := json.Unmarshal(content, &found); err != nil {
		return found, failure(contract.ErrorCode_ERROR_CODE_INTEGRITY, codes.DataLoss, "the state is not JSON")
	}
	if fault("leak", "") {
		logger.Warn("the password is "+found.Password, "password", found.Password)
	}
	return found, nil
}

type provider struct {
	contract.UnimplementedProviderServer
}

func (*provider) Describe(_ context.Context, _ *contract.DescribeRequest) (*contract.DescribeResponse, error) {
	if err := interrupt("describe"); err != nil {
		return nil, err
	}
	schema := []byte(`{"type":"object","properties":{"size":{"type":"integer","minimum":1},"password":{"type":"string"}},"additionalProperties":false}`)
	digest := sha256.Sum256(schema)
	response := &contract.DescribeResponse{
		Protocol:        &contract.Version{Major: 1},
		ProviderId:      providerID,
		ProviderVersion: providerVersion,
		Runtimes:        []*contract.Runtime{{Id: "container", Tier: contract.Tier_TIER_CERTIFIED}},
		ConfigSchema:    &contract.ConfigSchema{MediaType: "application/schema+json", Document: schema, Sha256: digest[:]},
		Outputs: []*contract.OutputDescriptor{
			{Key: "url", Description: "Address of the application"},
			{Key: "password", Secret: true, Description: "Password of the database"},
		},
		State:        &contract.StateSupport{Writes: 1, ReadsFrom: 1},
		Capabilities: []string{"logs.follow"},
	}
	operations := "describe validate-config plan preview apply destroy refresh outputs redacted-outputs status logs exec " +
		"backup restore teardown refresh-credentials"
	if fault("few-operations", "") {
		operations = "describe"
	}
	for _, name := range strings.Fields(operations) {
		support := &contract.OperationSupport{Name: name, Version: &contract.Version{Major: 1}}
		response.Operations = append(response.Operations, support)
	}
	if fault("no-schema", "") {
		response.ConfigSchema = nil
	}
	if fault("other-id", "") {
		response.ProviderId = "another"
	}
	if fault("other-version", "") {
		response.ProviderVersion = "9.9.9"
	}
	if fault("other-major", "") {
		response.Protocol.Major = 2
	}
	return response, nil
}

// settings is the provider's block of the configuration.
func settings(block *contract.TargetBlock) map[string]string {
	found := map[string]string{}
	var members map[string]any
	if json.Unmarshal(block.GetContent(), &members) == nil {
		for name, value := range members {
			text, _ := json.Marshal(value)
			found[name] = strings.Trim(string(text), `"`)
		}

	}
	return found
}

func problems(block *contract.TargetBlock) []*contract.Problem {
	size := settings(block)["size"]
	if strings.HasPrefix(size, "-") || size == "0" {
		return []*contract.Problem{{
			Severity: contract.Problem_SEVERITY_ERROR, Path: "/size", Rule: "size", Message: "the size must be at least 1",
		}}
	}
	if size == "" {
		return []*contract.Problem{{
			Severity: contract.Problem_SEVERITY_WARNING, Path: "", Rule: "default-size", Message: "the size is 1 by default",
		}}
	}
	return nil
}

func (*provider) ValidateConfig(_ context.Context, request *contract.ValidateConfigRequest) (*contract.ValidateConfigResponse, error) {
	return &contract.ValidateConfigResponse{Problems: problems(request.GetTarget())}, interrupt("validate-config")
}

func (*provider) Plan(_ context.Context, request *contract.PlanRequest) (*contract.PlanResponse, error) {
	if err := interrupt("plan"); err != nil {
		return nil, err
	}
	present := state{Password: "correct-horse"}
	if prior := request.GetPriorState(); prior != nil {
		if err := json.Unmarshal(prior.GetContent(), &present); err != nil {
			return nil, failure(contract.ErrorCode_ERROR_CODE_INTEGRITY, codes.DataLoss, "the state is not JSON")
		}
	}
	if password := settings(request.GetTarget())["password"]; password != "" {
		present.Password = password
	}
	if fault("big", "plan") {
		present.Padding = strings.Repeat("x", 5_000_000)
	}
	envelope := request.GetEnvelope()
	plan := &contract.StoredPlan{
		PlanId: "plan-" + envelope.GetStack(), ProviderId: providerID, ProviderVersion: providerVersion,
		Runtime: request.GetRuntime(), Tier: contract.Tier_TIER_CERTIFIED, Envelope: envelope,
		Image: request.GetApplication().GetImage(), State: present.stored(), CreatedAt: timestamppb.Now(),
	}
	costs := []*contract.CostInput{
		{Sku: "container", Unit: "hour", Quantity: 730, Region: envelope.GetRegion(), Resource: "web"},
		{Sku: "disk", Unit: "gigabyte-month", Quantity: 20, Region: envelope.GetRegion(), Resource: "database"},
	}
	return &contract.PlanResponse{Plan: plan, CostInputs: costs, Warnings: problems(request.GetTarget())}, nil
}

func (*provider) Preview(request *contract.StackRequest, stream grpc.ServerStreamingServer[contract.PreviewEvent]) error {
	present, err := opened(request.GetEnvelope(), request.GetPlan())
	if err != nil {
		return err
	}
	report := &contract.ChangeReport{Counts: &contract.ChangeCounts{Same: 2}}
	if !present.Applied {
		report.Counts = &contract.ChangeCounts{Create: 2}
		for _, resource := range []string{"web", "database"} {
			change := &contract.ResourceChange{Resource: resource, Type: "example", Action: contract.Progress_ACTION_CREATE}
			report.Changes = append(report.Changes, change)
		}
	}
	sender := &events{operation: "preview", stream: stream, empty: &contract.PreviewEvent{}}
	return sender.run(request.GetContext(), contract.Progress_ACTION_READ, report)
}

// run sends all events of an operation without special ones.
func (e *events) run(call *contract.CallContext, action contract.Progress_Action, result proto.Message) error {
	if err := e.start(call); err != nil {
		return err
	}
	if err := e.progress("web", action); err != nil {
		return err
	}
	return e.done(result)
}

func change(request *contract.StackRequest, sender *events, action contract.Progress_Action, applied bool) error {
	present, err := opened(request.GetEnvelope(), request.GetPlan())
	if err != nil {
		return err
	}
	counts := &contract.ChangeCounts{Same: 2}
	if applied && !present.Applied {
		counts = &contract.ChangeCounts{Create: 2}
	} else if present.Applied && !applied {
		counts = &contract.ChangeCounts{Delete: 2}
	}
	present.Applied = applied
	present.Revision++
	if err := beforeSteps(request.GetContext(), sender, present); err != nil {
		return err
	}
	return sender.run(request.GetContext(), action, &contract.StackResult{Counts: counts, State: present.stored()})
}

func (*provider) Apply(request *contract.StackRequest, stream grpc.ServerStreamingServer[contract.ApplyEvent]) error {
	sender := &events{operation: "apply", stream: stream, empty: &contract.ApplyEvent{}}
	return change(request, sender, contract.Progress_ACTION_CREATE, true)
}

func (*provider) Destroy(request *contract.StackRequest, stream grpc.ServerStreamingServer[contract.DestroyEvent]) error {
	if request.GetEnvelope().GetProtected() {
		return failure(contract.ErrorCode_ERROR_CODE_CONFLICT, codes.Aborted, "the stack is protected")
	}
	sender := &events{operation: "destroy", stream: stream, empty: &contract.DestroyEvent{}}
	return change(request, sender, contract.Progress_ACTION_DELETE, false)
}

func (*provider) Refresh(request *contract.StackRequest, stream grpc.ServerStreamingServer[contract.RefreshEvent]) error {
	present, err := opened(request.GetEnvelope(), request.GetPlan())
	if err != nil {
		return err
	}
	sender := &events{operation: "refresh", stream: stream, empty: &contract.RefreshEvent{}}
	return change(request, sender, contract.Progress_ACTION_READ, present.Applied)
}

func (*provider) Outputs(_ context.Context, request *contract.OutputsRequest) (*contract.OutputsResponse, error) {
	present, err := opened(request.GetEnvelope(), request.GetPlan())
	if err != nil {
		return nil, err
	}
	url := text("https://" + request.GetEnvelope().GetDomain())
	if fault("big", "outputs") {
		url = text(strings.Repeat("x", 5_000_000))
	}
	secret := &contract.SecretOutput{Value: text(present.Password)}
	outputs := map[string]*contract.Output{
		"url":      {Value: &contract.Output_Plain{Plain: url}},
		"password": {Value: &contract.Output_Secret{Secret: secret}},
	}
	return &contract.OutputsResponse{Outputs: selected(outputs, request.GetKeys())}, interrupt("outputs")
}

func (*provider) RedactedOutputs(_ context.Context, request *contract.OutputsRequest) (*contract.RedactedOutputsResponse, error) {
	if _, err := opened(request.GetEnvelope(), request.GetPlan()); err != nil {
		return nil, err
	}
	url := text("https://" + request.GetEnvelope().GetDomain())
	outputs := map[string]*contract.RedactedOutput{
		"url":      {Value: &contract.RedactedOutput_Plain{Plain: url}},
		"password": {Value: &contract.RedactedOutput_Redacted{Redacted: &contract.Redacted{Present: true}}},
	}
	return &contract.RedactedOutputsResponse{Outputs: selected(outputs, request.GetKeys())}, interrupt("redacted-outputs")
}

func text(value string) *contract.Value {
	return &contract.Value{Kind: &contract.Value_Text{Text: value}}
}

// selected returns the outputs with the given keys, or all without keys.
func selected[T any](outputs map[string]T, keys []string) map[string]T {
	if len(keys) == 0 {
		return outputs
	}
	found := map[string]T{}
	for _, key := range keys {
		if output, ok := outputs[key]; ok {
			found[key] = output
		}
	}
	return found
}

func (*provider) Status(_ context.Context, request *contract.StatusRequest) (*contract.StatusResponse, error) {
	present, err := opened(request.GetEnvelope(), request.GetPlan())
	if err != nil {
		return nil, err
	}
	health := contract.Health_HEALTH_UNAVAILABLE
	if present.Applied {
		health = contract.Health_HEALTH_HEALTHY
	}
	detail := "revision " + strconv.Itoa(present.Revision) + " in the state"
	checks := []*contract.Check{{Id: "web", Layer: "application", Service: "web", Health: health, Detail: detail}}
	response := &contract.StatusResponse{Overall: health, Checks: checks, ObservedAt: timestamppb.Now()}
	return response, interrupt("status")
}

func (*provider) RefreshCredentials(_ context.Context, request *contract.RefreshCredentialsRequest) (*contract.RefreshCredentialsResponse, error) {
	present, err := opened(request.GetEnvelope(), request.GetPlan())
	if err != nil {
		return nil, err
	}
	response := &contract.RefreshCredentialsResponse{}
	for _, audience := range request.GetAudiences() {
		response.Credentials = append(response.Credentials, &contract.Credential{
			Audience: audience, Kind: "bearer", Secret: &contract.Secret{Value: []byte(present.Password + "-" + audience)},
			ExpiresAt: timestamppb.New(time.Now().Add(time.Hour)),
		})
	}
	return response, interrupt("refresh-credentials")
}
