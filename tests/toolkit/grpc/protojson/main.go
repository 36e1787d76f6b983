// Command protojson is the peer of the tests of ProtoJSON. It uses Go's implementation on dynamic messages.
//
//	protojson write DESCRIPTORS SEED ROUNDS   prints random messages of each type
//	protojson check DESCRIPTORS               reads such lines, and fails if their JSON and their encoding differ
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"os"
	"strconv"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
)

// A line of the input or output has one message in both formats.
type line struct {
	Type    string          `json:"type"`
	Encoded []byte          `json:"encoded"`
	JSON    json.RawMessage `json:"json"`
}

func main() {
	var set descriptorpb.FileDescriptorSet
	must(proto.Unmarshal(value(os.ReadFile(os.Args[2])), &set))
	files := value(protodesc.NewFiles(&set))
	types := dynamicpb.NewTypes(files)
	if os.Args[1] == "check" {
		check(types)
		return
	}
	filler := filler{random: rand.New(rand.NewSource(int64(value(strconv.Atoi(os.Args[3])))))}
	for _, file := range set.File {
		filler.collect(value(files.FindFileByPath(file.GetName())).Messages())
	}
	for range value(strconv.Atoi(os.Args[4])) {
		write(filler, types)
	}
}

func write(filler filler, types *dynamicpb.Types) {
	output := json.NewEncoder(os.Stdout)
	for _, descriptor := range filler.messages {
		message := filler.message(descriptor, 3)
		text := value(protojson.MarshalOptions{Resolver: types, AllowPartial: true}.Marshal(message))
		must(output.Encode(line{string(descriptor.FullName()), encode(message), text}))
	}
}

// check compares messages by their JSON, because the bytes in an Any depend on the order of fields and map entries.
func check(types *dynamicpb.Types) {
	input, count := json.NewDecoder(os.Stdin), 0
	marshal := protojson.MarshalOptions{Resolver: types, AllowPartial: true}
	for ; ; count++ {
		var next line
		if err := input.Decode(&next); errors.Is(err, io.EOF) {
			break
		} else {
			must(err)
		}
		kind := value(types.FindMessageByName(protoreflect.FullName(next.Type)))
		fromJSON, fromBytes := kind.New().Interface(), kind.New().Interface()
		must(protojson.UnmarshalOptions{Resolver: types, AllowPartial: true}.Unmarshal(next.JSON, fromJSON))
		must(proto.UnmarshalOptions{Resolver: types, AllowPartial: true}.Unmarshal(next.Encoded, fromBytes))
		left, right := string(value(marshal.Marshal(fromJSON))), string(value(marshal.Marshal(fromBytes)))
		if left != right {
			must(fmt.Errorf("%s has the JSON\n%s\nbut the encoding of\n%s", next.Type, left, right))
		}
	}
	fmt.Println(count)
}

func encode(message proto.Message) []byte {
	return append([]byte{}, value(proto.MarshalOptions{AllowPartial: true, Deterministic: true}.Marshal(message))...)
}

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func value[T any](result T, err error) T {
	must(err)
	return result
}
